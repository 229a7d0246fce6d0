// What Deck remembers of the directories that hold restore points or off-site copies.
import 'server-only';
import { dequal } from 'dequal';
import { announce } from '@/lib/platform/db/changes/announce';
import { db } from '@/lib/platform/db/client';
import { type SettingKey, writeSetting } from '@/lib/platform/db/write-setting';
import { storedSetting } from '@/lib/platform/settings/store';
import { json } from '@/lib/runs/store';
import { Directory, directoryKey, type Trouble } from './directory';

const IDENTITY = 'backup-directory:';
const TROUBLE = 'backup-directory-trouble:';

export interface Identity {
  /** The content of its identity file. Empty if unknown. */
  id: string;
  /** The policy or target that wrote to it last. */
  writerId?: string | undefined;
}

/** Returns the directories of the off-site targets on hosts, by target id. */
export async function hostTargets(): Promise<Map<string, Directory>> {
  const rows = await db().offsiteTarget.findMany({
    select: { id: true, location: true },
    orderBy: { id: 'asc' },
  });
  return new Map(
    rows.flatMap(({ id, location }) => {
      const { data } = Directory.safeParse(location);
      return data ? [[id, data] as const] : [];
    }),
  );
}

/** Returns the ids of the targets on a cluster's own hosts. A copy there is not off site. */
export async function sameHostTargets(clusterId: string): Promise<string[]> {
  const targets = [...(await hostTargets())];
  if (targets.length === 0) return [];
  const own = await db().clusterHost.findMany({ where: { clusterId }, select: { hostId: true } });
  return targets.flatMap(([id, { hostId }]) => (own.some((each) => each.hostId === hostId) ? id : []));
}

async function store(key: SettingKey, next: object | undefined): Promise<void> {
  const value = next && json(next);
  if (dequal(await storedSetting(key), value)) return;
  if (value) await writeSetting(db(), key, value);
  else await db().setting.deleteMany({ where: { key } });
  if (key.startsWith(TROUBLE)) announce(['backups']);
}

export const identityOf = async (at: Directory): Promise<Identity | undefined> =>
  (await storedSetting(IDENTITY + directoryKey(at))) as Identity | undefined;

export const setIdentity = (at: Directory, identity: Identity | undefined): Promise<void> =>
  store(`${IDENTITY}${directoryKey(at)}`, identity);

export const setTrouble = (at: Directory, trouble: Trouble | undefined): Promise<void> =>
  store(`${TROUBLE}${directoryKey(at)}`, trouble);

export async function troublesOf(directories: Directory[]): Promise<Trouble[]> {
  const keys = [...new Set(directories.map((at) => TROUBLE + directoryKey(at)))];
  if (keys.length === 0) return [];
  const rows = await db().setting.findMany({ where: { key: { in: keys } }, orderBy: { key: 'asc' } });
  return rows.map(({ value }) => value as unknown as Trouble);
}

/** Stands for an off-site target as a whole, which may be a bucket. */
export const storageOf = (targetId: string): Directory => ({ hostId: `target ${targetId}`, directory: '/' });

/** Returns the off-site targets that are not in order, by id. A fault of the directory comes before a failed listing. */
export async function troubledTargets(): Promise<Map<string, Trouble>> {
  const rows = await db().offsiteTarget.findMany({ select: { id: true }, orderBy: { id: 'asc' } });
  const targets = [...rows.map(({ id }) => [id, storageOf(id)] as const), ...(await hostTargets())];
  const troubles = await troublesOf(targets.map(([, at]) => at));
  return new Map(
    targets.flatMap(([id, at]) =>
      troubles.filter((each) => directoryKey(each) === directoryKey(at)).map((each) => [id, each] as const),
    ),
  );
}
