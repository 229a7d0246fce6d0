import { Clients, PARTITIONS } from '../lifecycle-model/clients';
import type { Period } from './verdicts';

/** Chosen: a write that takes longer was held up by more than its own transaction, such as by an election. */
const STALL_MS = 5000;
/** A backup has locked the table, which is no outage. */
const LOCKED = 'S00002';

interface Reply {
  sessionID: string;
  resultCode: string;
  msg: string;
  object: { value: unknown }[];
}

/** Uses the JSON API, which the profile does not delay, so that it knows to the second whether the cluster serves. */
export class Writer extends Clients {
  /** When writes failed on every node, or stalled. */
  readonly outages: Period[] = [];
  private readonly sessions = new Map<string, string>();
  protected readonly answerMs: number = 60_000;

  private async call(site: string, functionName: string, ...args: string[]): Promise<unknown> {
    const params = args.map((value) => ({ value }));
    const response = await fetch(`http://${site}`, {
      method: 'POST',
      body: JSON.stringify({ sessionID: this.sessions.get(site), functionName, params, length: 100_000 }),
      signal: AbortSignal.timeout(this.answerMs),
    });
    const { sessionID, resultCode, msg, object } = (await response.json()) as Reply;
    if (resultCode !== '0') throw new Error(msg);
    this.sessions.set(site, sessionID);
    return object[0]?.value;
  }

  protected override async run<T>(script: string): Promise<T> {
    const errors: string[] = [];
    for (const site of [...this.sites]) {
      try {
        if (!this.sessions.has(site)) await this.call(site, 'login', 'admin', '123456');
        return (await this.call(site, 'executeCode', encodeURIComponent(script))) as T;
      } catch (error) {
        if (String(error).includes(LOCKED)) throw error;
        errors.push(`${site}: ${error}`);
        this.sessions.clear();
        // This node is tried last from now on.
        this.sites.delete(site);
        this.sites.add(site);
      }
    }
    throw new Error(errors.join('; '));
  }

  /** Each write touches every partition, so it also refutes "some writes fail". */
  override async tryWriting(): Promise<void> {
    for (const table of this.model.tables()) {
      const from = Date.now();
      const failed = await this.write(table, PARTITIONS).catch((error) => !String(error).includes(LOCKED));
      if (failed || Date.now() - from > STALL_MS) this.outages.push({ from, to: Date.now() });
    }
  }
}
