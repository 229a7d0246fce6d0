import { isAppError } from '@/lib/core/errors/errors';
import { type CannotTell, unclearReply } from '@/lib/core/findings/cannot-tell';
import type { ActionContext } from '@/lib/runs/action';
import { readWhole } from '@/lib/table-backups/restore-points/files';
import { workDir } from '@/lib/table-backups/restore-points/layout';
import type { ManifestTable } from '@/lib/table-backups/restore-points/manifest';
import type { DatabaseArgs } from './args';
import type { Definition } from './definition';
import { writeOnBackupHost } from './disk';

/** With `untold`, only the name is known. */
export type TableShape = Omit<ManifestTable, 'partitions'> & { untold?: CannotTell };

/** A chunk that the backup must have. `rows` is absent if the chunk changed during the final call. */
export interface ExpectedChunk {
  table: string;
  chunkId: string;
  dfsPath: string;
  rows?: number;
  /** Its rows after that call, if it changed. */
  laterRows?: number;
  /** A backup may omit it, if it has no rows. */
  mayBeEmpty?: boolean;
}

/** The tables' row counts, which stand in for a list of chunks that could not be read. */
export interface Counted {
  untold: CannotTell;
  rows: Record<string, number | undefined>;
  /** The other list has every chunk. */
  hasAllChunks: boolean;
}

/** What the working copy of one database holds. It is stored beside it, so that any Deck can resume. */
export interface WorkState {
  /** The backup that wrote to it last. */
  pointId: string;
  /** Chunk versions at the time of copying, by table and chunk id. They only decide what is copied in batches: the final call finds the rest. */
  copied: Record<string, Record<string, number>>;
  /** Present once the final call has succeeded. No tables means that all were dropped. */
  final?: {
    takenAt: string;
    lockMs: number;
    whole: boolean;
    tables: TableShape[];
    chunks: ExpectedChunk[];
    definition?: Definition;
    /** From before and after the final call, if a list of chunks could not be read. */
    counted?: (Counted | undefined)[];
  };
}

const fileOf = ({ root, database }: DatabaseArgs) => `${workDir(root, database)}.json`;

/** Files of earlier releases have only the call and its reply. */
const withReasons = (key: string, value: { call: string; reply?: string }): unknown =>
  key === 'untold' && value.reply !== undefined ? unclearReply(value.call, value.reply) : value;

/** Returns an empty state if the file is missing or unreadable. */
export async function readWorkState(ctx: ActionContext, args: DatabaseArgs): Promise<WorkState> {
  const conn = await ctx.connect(args.node.hostId);
  try {
    const content = await readWhole(conn, fileOf(args), {
      timeoutMs: ctx.step.timeoutMs,
      signal: ctx.signal,
    });
    return JSON.parse(content.toString('utf8'), withReasons) as WorkState;
  } catch (error) {
    if (isAppError(error) && error.code !== 'RESTORE-POINT-DAMAGED') throw error;
    return { pointId: '', copied: {} };
  }
}

export function writeWorkState(ctx: ActionContext, args: DatabaseArgs, state: WorkState): Promise<void> {
  return writeOnBackupHost(ctx, args, fileOf(args), JSON.stringify(state));
}
