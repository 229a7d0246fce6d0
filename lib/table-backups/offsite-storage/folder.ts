import { singleton } from '@/lib/core/singleton';

/** One policy's copies in one target. They share files, so they are checked together. */
export interface Folder {
  targetId: string;
  policyId: string;
}

/** Returns the key of a folder's `ScrubCursor`. */
export const cursorOf = ({ targetId, policyId }: Folder): { place: string } => ({
  place: `offsite:${targetId}:${policyId}`,
});

interface Usage {
  runs: number;
  scrub?: { stop: AbortController; ended: Promise<unknown> } | undefined;
}

const usageOf = (folder: Folder): Usage => singleton(cursorOf(folder).place, (): Usage => ({ runs: 0 }));

/** Runs a step that uses a folder. A scrub of it stops first: it would take files that the step changes for damaged. */
export async function withFolder<T>(folder: Folder, work: () => Promise<T>): Promise<T> {
  const usage = usageOf(folder);
  usage.runs++;
  try {
    usage.scrub?.stop.abort();
    await usage.scrub?.ended;
    return await work();
  } finally {
    usage.runs--;
  }
}

/** Runs a scrub unless the folder is in use. `stop` is aborted when a step needs the folder. */
export async function whileIdle(
  folder: Folder,
  work: (stop: AbortController) => Promise<void>,
): Promise<void> {
  const usage = usageOf(folder);
  if (usage.runs > 0 || usage.scrub) return;
  const stop = new AbortController();
  const running = work(stop);
  usage.scrub = { stop, ended: running.catch(() => {}) };
  try {
    await running;
  } catch (error) {
    if (!stop.signal.aborted) throw error;
  } finally {
    usage.scrub = undefined;
  }
}
