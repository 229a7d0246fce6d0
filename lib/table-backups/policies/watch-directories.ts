// Asks in every round whether a cluster's backups are still where Deck put them.
import 'server-only';
import { dequal } from 'dequal';
import { shell } from '@/lib/core/commands/quote';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { within } from '@/lib/protocols/dolphindb/deadline';
import {
  type Directory,
  directoryKey,
  directoryOf,
  hostTargets,
  identityOf,
  setTrouble,
  troublesOf,
} from '@/lib/table-backups/restore-points/directories';
import type { Damage } from '@/lib/table-backups/restore-points/evidence';
import { examineAlone, isAbsent, placeKey, placeOf } from '@/lib/table-backups/restore-points/examine';
import { expectedIn, identifyCommand, matchOf } from '@/lib/table-backups/restore-points/identity';
import { MANIFEST_FILE } from '@/lib/table-backups/restore-points/layout';

/** Per directory. Older ones are examined along with these, and by the scrub. */
const POINTS = 100;
const WAIT_MS = 10_000;

interface Watched {
  clusterId: string;
  hostId: string;
  path: string;
  damage: unknown;
}

interface DirectoryWatch {
  hostId: string;
  command: string;
  read(output: string): Promise<void>;
}

/** An examination can wait hours for a scrub, and later rounds must not queue behind it. */
async function examineOnce(point: Watched): Promise<void> {
  const running = singleton('watch-examinations', () => new Set<string>());
  const key = `${point.clusterId} ${placeKey(placeOf(point))}`;
  if (running.has(key)) return;
  running.add(key);
  await examineAlone(placeOf(point));
  running.delete(key);
}

async function watchOf(at: Directory, points: Watched[]): Promise<DirectoryWatch[]> {
  const host = await db().host.findUnique({ where: { id: at.hostId }, select: { address: true } });
  const expected = host && (await expectedIn(at));
  if (!host || !expected) {
    await setTrouble(at, undefined);
    return [];
  }
  const checks = points
    .slice(0, POINTS)
    .map(({ path }) => shell`[ -e ${`${path}/${MANIFEST_FILE}`} ]; printf $?`);
  const script = [identifyCommand(at, expected), ...checks, 'echo .'].join('\n');
  const read = async (output: string): Promise<void> => {
    // A run has claimed the directory since the question.
    if (!dequal(await identityOf(at), expected.identity)) return;
    const missing = /^([01]*)\.$/m.exec(output)?.[1];
    const state = missing === undefined ? 'silent' : matchOf(output, expected);
    const [before] = await troublesOf([at]);
    if (state === 'silent' && before) return;
    await setTrouble(at, state === 'same' ? undefined : { ...at, ...host, state });
    const changed = points.filter(({ damage }, index) => {
      const seen = missing?.[index];
      return seen
        ? (seen === '1') !== isAbsent(damage as Damage | null)
        : missing && state !== (before?.state ?? 'same');
    });
    await within(Promise.all(changed.map(examineOnce)), WAIT_MS);
  };
  // A hung network disk must not hold up the round's other questions.
  return [{ hostId: at.hostId, command: shell`timeout -s KILL 10 sh -c ${script}`, read }];
}

export async function watchBackupDirectories({ id: clusterId }: { id: string }): Promise<DirectoryWatch[]> {
  const points = await db().restorePoint.findMany({
    where: { clusterId, status: { not: 'deleting' } },
    select: { clusterId: true, hostId: true, path: true, damage: true },
    orderBy: { id: 'desc' },
  });
  const policies = await db().backupPolicy.findMany({
    where: { clusterId, offsiteTargetId: { not: null } },
    select: { offsiteTargetId: true },
    orderBy: { id: 'asc' },
  });
  const targets = policies.length > 0 ? await hostTargets() : undefined;
  const all = [
    ...points.map(directoryOf),
    ...policies.flatMap(({ offsiteTargetId }) => targets?.get(offsiteTargetId ?? '') ?? []),
  ];
  const watches: DirectoryWatch[] = [];
  for (const [key, at] of new Map(all.map((each) => [directoryKey(each), each]))) {
    const own = points.filter((point) => directoryKey(directoryOf(point)) === key);
    watches.push(...(await watchOf(at, own)));
  }
  return watches;
}
