/** A `catch` handler for a file that may not exist. Other failures, such as a denied directory, stay errors. */
export function ifMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
}
