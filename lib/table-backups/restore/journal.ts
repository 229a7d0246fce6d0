import { z } from 'zod';
import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { REPLACED_TABLE } from '@/lib/core/names/restore-names';
import type { ActionContext } from '@/lib/runs/action';
import { readWhole } from '@/lib/table-backups/restore-points/files';
import type { WorkspaceArgs } from './args';

const Kept = z.string().regex(REPLACED_TABLE);

/** A partition as it was saved. `table` is absent if it had no data. */
const Saved = z.object({ version: z.string(), table: Kept.optional(), rows: z.number() });
export type Saved = z.infer<typeof Saved>;

const Entry = z.object({
  /** A kept table that is being filled. Nothing has been overwritten on the strength of it. */
  filling: Kept.optional(),
  /** By partition. It completes the table that was being filled. */
  saved: z.record(z.string(), Saved).optional(),
  /** A partition that has been overwritten and verified. */
  restored: z.string().optional(),
  /** The live table's version before the run's slow steps. Null once it has been compared. */
  watched: z.string().nullish(),
});
type Entry = z.infer<typeof Entry>;

function parse(line: string): Entry {
  try {
    return Entry.parse(JSON.parse(line));
  } catch {
    return {};
  }
}

/** What a partition restore has saved and overwritten. It is a file in the workspace, so a resumed run finds it. */
export class Journal {
  filling: string | undefined;
  watched: string | undefined;
  readonly saved = new Map<string, Saved>();
  readonly restored = new Set<string>();

  private constructor(
    private readonly ctx: ActionContext,
    private readonly hostId: string,
    private readonly file: string,
  ) {}

  static async open(ctx: ActionContext, { node, workspace }: WorkspaceArgs): Promise<Journal> {
    const journal = new Journal(ctx, node.hostId, `${workspace}/journal.jsonl`);
    await journal.add({});
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
    const content = await readWhole(await ctx.connect(node.hostId), journal.file, options);
    for (const line of content.toString('utf8').split('\n').filter(Boolean)) journal.apply(parse(line));
    return journal;
  }

  async add(entry: Entry): Promise<void> {
    // The leading newline ends a line that a full disk cut short.
    const stdin = `\n${JSON.stringify(entry)}\n`;
    const options = { timeoutMs: CHECK_MS, signal: this.ctx.signal, stdin, label: `write ${this.file}` };
    await (await this.ctx.connect(this.hostId)).exec(shell`cat >> ${this.file}`, options);
    this.apply(entry);
  }

  private apply({ filling, saved, restored, watched }: Entry): void {
    if (watched !== undefined) this.watched = watched ?? undefined;
    if (filling || saved) this.filling = filling;
    for (const [path, each] of Object.entries(saved ?? {})) this.saved.set(path, each);
    if (restored) this.restored.add(restored);
  }
}
