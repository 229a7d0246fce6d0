import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { isLastingRefusal } from './sudo-errors';
import type { HostConnection } from './types';

/** What sudo has refused on one connection: root, or the DolphinDB user. It logs every attempt. */
export type Refusals = Map<'root' | 'user', AppError>;

/** Returns one use of a shared connection. It repeats what sudo has refused only with `retrySudo`. */
export function lease(
  connection: HostConnection,
  { refusals, retrySudo }: { refusals: Refusals; retrySudo?: boolean },
  giveBack: () => void,
): HostConnection {
  let returned = false;
  async function unlessRefused<T>({ root }: { root?: boolean }, call: () => Promise<T>): Promise<T> {
    const as = root ? 'root' : 'user';
    if (retrySudo) refusals.delete(as);
    const refusal = refusals.get(as);
    if (refusal) throw refusal;
    try {
      return await call();
    } catch (error) {
      if (isAppError(error) && isLastingRefusal(error)) refusals.set(as, error);
      throw error;
    }
  }
  return {
    ...connection,
    get alive() {
      return !returned && connection.alive;
    },
    exec: (command, how) => unlessRefused(how, () => connection.exec(command, how)),
    readFile: (path, how) => unlessRefused(how, () => connection.readFile(path, how)),
    writeFile: (path, content, how) => unlessRefused(how, () => connection.writeFile(path, content, how)),
    close() {
      if (returned) return;
      returned = true;
      giveBack();
    },
  };
}
