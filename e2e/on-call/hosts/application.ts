import { setTimeout as sleep } from 'node:timers/promises';
import { Writer } from '../../busy/writer';
import { PARTITIONS } from '../../lifecycle-model/clients';
import type { Access, Log } from '../record';

export const TABLE = 'olap';
const PAUSE_MS = 2000;

/** A client that touches every partition. A request that takes over eight seconds counts as failed. */
export class Application extends Writer {
  protected override readonly answerMs = 8000;

  async keepTrying(access: Access, log: Log, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const from = Date.now();
      const request: Promise<unknown> =
        access === 'writes'
          ? this.write(TABLE, PARTITIONS)
          : this.run(`exec count(*) from loadTable("dfs://${TABLE}", "t")`);
      const error = await request.then(
        () => undefined,
        (failure) => String(failure).slice(0, 200),
      );
      const to = Date.now();
      log({ type: 'client', access, from, to, ok: !error && to - from < this.answerMs, error });
      await sleep(PAUSE_MS);
    }
  }
}
