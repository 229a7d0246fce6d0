// Asks in every round whether a cluster's backups are still where Deck put them.
import 'server-only';
import { dequal } from 'dequal';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { singleton } from '@/lib/core/singleton';
import { db } from '@/lib/platform/db/client';
import { within } from '@/lib/protocols/dolphindb/deadline';
import {
  hostTargets,
  identityOf,
  setTrouble,
  troublesOf,
} from '@/lib/table-backups/restore-points/directories';
import {
  type Directory,
  directoryKey,
  directoryOf,
  isGone,
  type Trouble,
} from '@/lib/table-backups/restore-points/directory';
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
  unanswered(): Promise<void>;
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

/** What an earlier round saw of the disk still stands. */
async function noteNoResponse(trouble: Trouble): Promise<void> {
  const [before] = await troublesOf([trouble]);
  if (!isGone(before)) await setTrouble(trouble, trouble);
}

async function watchOf(at: Directory, points: Watched[]): Promise<DirectoryWatch[]> {
  const host = await db().host.findUnique({ where: { id: at.hostId }, select: { address: true } });
  if (!host) {
    await setTrouble(at, { ...at, address: '', state: 'unreachable' });
    return [];
  }
  const expected = await expectedIn(at);
  if (!expected) {
    await setTrouble(at, undefined);
    return [];
  }
  const checks = points
    .slice(0, POINTS)
    .map(({ path }) => shell`[ -r ${`${path}/${MANIFEST_FILE}`} ]; printf %s $?`);
  const folders = [...new Set(points.map((point) => quote(`${placeOf(point).dir}/.`)))];
  const entered = folders.map((word) => `[ -e ${word} ] || ${absentTest(word)} || echo denied`);
  const script = [identifyCommand(at, expected), ...entered, ...checks, 'echo .'].join('\n');
  const read = async (output: string): Promise<void> => {
    // A run has claimed the directory since the question.
    if (!dequal(await identityOf(at), expected.identity)) return;
    const missing = /^([01]*)\.$/m.exec(output)?.[1];
    if (missing === undefined) return noteNoResponse({ ...at, ...host, state: 'silent' });
    const state = /^denied$/m.test(output) ? 'closed' : matchOf(output, expected);
    const [before] = await troublesOf([at]);
    await setTrouble(at, state === 'same' ? undefined : { ...at, ...host, state });
    if (state === 'closed') return;
    const changed = points.filter(({ damage }, index) => {
      const seen = missing[index];
      return seen
        ? (seen === '1') !== isAbsent(damage as Damage | null)
        : missing && state !== (before?.state ?? 'same');
    });
    await within(Promise.all(changed.map(examineOnce)), WAIT_MS);
  };
  const unanswered = (): Promise<void> => noteNoResponse({ ...at, ...host, state: 'unreachable' });
  // A hung network disk must not hold up the round's other questions.
  return [{ hostId: at.hostId, command: shell`timeout -s KILL 10 sh -c ${script}`, read, unanswered }];
}

/** Returns the off-site targets on hosts that a cluster copies to, or that still hold its copies. */
async function targetsOf(clusterId: string): Promise<Directory[]> {
  const used: Directory[] = [];
  for (const [targetId, at] of await hostTargets()) {
    const uses =
      (await db().backupPolicy.count({ where: { clusterId, offsiteTargetId: targetId } })) ||
      (await db().offsiteCopy.count({ where: { targetId, sourceClusterId: clusterId } }));
    if (uses > 0) used.push(at);
  }
  return used;
}

export async function watchBackupDirectories({ id: clusterId }: { id: string }): Promise<DirectoryWatch[]> {
  const points = await db().restorePoint.findMany({
    where: { clusterId, status: { not: 'deleting' } },
    select: { clusterId: true, hostId: true, path: true, damage: true },
    orderBy: { id: 'desc' },
  });
  const all = [...points.map(directoryOf), ...(await targetsOf(clusterId))];
  const watches: DirectoryWatch[] = [];
  for (const [key, at] of new Map(all.map((each) => [directoryKey(each), each]))) {
    const own = points.filter((point) => directoryKey(directoryOf(point)) === key);
    watches.push(...(await watchOf(at, own)));
  }
  return watches;
}
