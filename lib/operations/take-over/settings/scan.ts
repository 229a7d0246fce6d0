import { findingOf } from '@/lib/core/errors/errors';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { FoundInstallation } from '../installations';
import { disksLeft } from './disks';
import { otherFiles } from './other-files';
import { type OldContainer, readOldContainer } from './read';

const SCAN_MS = 120_000;

export type SeenContainer = (OldContainer & { files: string[]; disks: string[] }) | { error: string };

/** Returns the containers that a take-over would replace, by the pids of their controllers and agents. Read-only. */
export async function scanContainers(
  conn: HostConnection,
  installations: FoundInstallation[],
  services: Record<number, { container?: string }>,
): Promise<Record<number, SeenContainer>> {
  const ctx = { conn, signal: AbortSignal.timeout(SCAN_MS) };
  const scan = async (pid: number, inside: string, dir: string): Promise<SeenContainer> => {
    const id = services[pid]?.container;
    if (!id) return { error: `PID ${pid}: no Compose service` };
    try {
      const old = await readOldContainer(ctx, id);
      return {
        ...old,
        files: await otherFiles(ctx, old, { inside, outside: [] }),
        disks: await disksLeft(ctx, old.mounts, inside, dir),
      };
    } catch (error) {
      const { seen, message } = findingOf(error);
      return { error: seen ?? message.en };
    }
  };
  const found = installations.flatMap(({ apart, programs, started, spare = [] }) =>
    apart ? [...started, ...spare].map(async ({ pid }) => [pid, await scan(pid, apart, programs)]) : [],
  );
  return Object.fromEntries(await Promise.all(found));
}
