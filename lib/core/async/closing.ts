interface Closable {
  close(): void;
}

/** Returns the result of `work` and closes the resource, even if `work` throws. */
export async function closeAfter<C extends Closable, T>(open: C, work: (open: C) => Promise<T>): Promise<T> {
  try {
    return await work(open);
  } finally {
    open.close();
  }
}

/** Closes the resource only if `work` throws. For a resource that is passed on. */
export async function closeOnError<T>(open: Closable, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    open.close();
    throw error;
  }
}
