/** The progress of backups and restores on this node, and the conditions that tests set for them. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Engine } from '../engine.ts';
import { ScriptError } from '../errors.ts';
import { at } from '../values.ts';

type Kind = 'backup' | 'restore';

/** The file `simulator-backup.json` next to the executable. Partitions are counted from the file's last change. */
interface Conditions {
  /** Waits after this many partitions until the file changes. `simulator-backup.held` exists while it waits. */
  hold?: Partial<Record<Kind, number>>;
  /** Fails as on a full disk after this many partitions. */
  full?: Partial<Record<Kind, number>>;
  partitionMs?: number;
  /** Backups end with an empty `_metaData`. */
  emptyMeta?: boolean;
  /** See doubts.ts. */
  doubts?: string[];
}

/** One table of one call, as getBackupStatus lists it. */
export interface Task {
  alias: string;
  user: string;
  kind: Kind;
  url: string;
  table: string;
  total: number;
  done: number;
  started: number;
  ended?: number;
}

const POLL_MS = 50;

export const tasks: Task[] = [];
/** The directory that the conditions are read from. In-process tests change it. */
export const conditionsAt = { dir: dirname(process.execPath) };
let known = { text: '', backup: 0, restore: 0 };

export function conditions(): Conditions {
  const file = join(conditionsAt.dir, 'simulator-backup.json');
  const text = existsSync(file) ? readFileSync(file, 'utf8').trim() : '';
  if (text !== known.text) known = { text, backup: 0, restore: 0 };
  return JSON.parse(text || '{}') as Conditions;
}

const reached = (what: 'hold' | 'full', kind: Kind): boolean =>
  (conditions()[what]?.[kind] ?? Number.POSITIVE_INFINITY) <= known[kind];

/** Whether the next partition will wait or fail, so that the work before it should be committed now. */
export const stopsNext = (kind: Kind): boolean => reached('hold', kind) || reached('full', kind);

/** Called before each partition. Waits, fails or stops a cancelled job as needed. */
export async function nextPartition(engine: Engine, kind: Kind): Promise<void> {
  await engine.rest();
  if (reached('hold', kind)) {
    const marker = join(conditionsAt.dir, 'simulator-backup.held');
    writeFileSync(marker, '');
    try {
      while (reached('hold', kind)) await delay(POLL_MS).then(() => engine.rest());
    } finally {
      rmSync(marker, { force: true });
    }
  }
  if (reached('full', kind)) throw new ScriptError('Failed to write file: No space left on device');
  const { partitionMs } = conditions();
  if (partitionMs) await delay(partitionMs);
  known[kind]++;
}

/** Calls one of the node's own functions and returns the result as text, or item `i` if it is a tuple. */
export async function askNode(engine: Engine, name: string, i = 0): Promise<string> {
  const answer = await engine.env.call(name, []);
  const item = answer?.form === 'vector' ? at(answer, i) : answer;
  return item?.form === 'scalar' ? String(item.value) : '';
}

export async function startTask(
  engine: Engine,
  about: Pick<Task, 'kind' | 'url' | 'table' | 'total'>,
): Promise<Task> {
  const user = await askNode(engine, 'getCurrentSessionAndUser', 1);
  const task = { ...about, alias: engine.host.alias, user, done: 0, started: Date.now() };
  tasks.push(task);
  return task;
}
