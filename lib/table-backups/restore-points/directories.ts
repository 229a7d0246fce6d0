// What Deck remembers of the directories that hold restore points or off-site copies.
import 'server-only';
import { posix } from 'node:path';
import { dequal } from 'dequal';
import { z } from 'zod';
import type { Text } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import { type SettingKey, writeSetting } from '@/lib/platform/db/write-setting';
import { storedSetting } from '@/lib/platform/settings/store';
import { json } from '@/lib/runs/store';

const IDENTITY = 'backup-directory:';
const TROUBLE = 'backup-directory-trouble:';

/** As a user chose it. Several policies and clusters may share it. */
const Directory = z.object({ hostId: z.string(), directory: z.string() });
export type Directory = z.infer<typeof Directory>;

export interface Identity {
  /** The content of its identity file. Empty if unknown. */
  id: string;
  /** The policy or target that wrote to it last. */
  writerId?: string | undefined;
}

/** A directory that was not in order at the last round. A `closed` one cannot be read, a `silent` one hangs, and `unreachable` refers to its host. */
export interface Trouble extends Directory {
  address: string;
  state: 'empty' | 'other' | 'closed' | 'silent' | 'unreachable';
}

export const directoryKey = ({ hostId, directory }: Directory): string =>
  `${hostId}:${posix.resolve('/', directory)}`;

/** Returns the directory of a restore point. */
export const directoryOf = ({ hostId, path }: { hostId: string; path: string }): Directory => ({
  hostId,
  directory: posix.resolve(path, '../../..'),
});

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

/** Returns the off-site targets that are not in order, by id. */
export async function troubledTargets(): Promise<Map<string, Trouble>> {
  const targets = await hostTargets();
  const found = new Map<string, Trouble>();
  for (const trouble of await troublesOf([...targets.values()]))
    for (const [id, at] of targets) if (directoryKey(at) === directoryKey(trouble)) found.set(id, trouble);
  return found;
}

export const isGone = (trouble: Trouble | undefined): boolean =>
  trouble?.state === 'empty' || trouble?.state === 'other';

export function lostDirectory({ directory, address, state }: Trouble): Text {
  const what = {
    empty: {
      en: 'no longer holds Deck’s backups. Its disk may not be mounted',
      zh: '中已没有 Deck 的备份，其磁盘可能未挂载',
    },
    other: {
      en: 'is not the one that Deck last wrote to. Another disk may be mounted there',
      zh: '不是 Deck 上次写入的目录，该位置可能挂载了另一块磁盘',
    },
    closed: {
      en: 'cannot be read by Deck’s user. Search it for restore points to see why',
      zh: '无法被 Deck 所用的用户读取。可在其中查找恢复点以查看原因',
    },
    silent: { en: 'does not respond', zh: '无响应' },
    unreachable: { en: 'cannot be reached', zh: '无法访问' },
  }[state];
  return {
    en: `The backup directory ${directory} on ${address} ${what.en}.`,
    zh: `${address} 上的备份目录 ${directory} ${what.zh}。`,
  };
}

export const mountRemedy: Text = {
  en: 'Mount the backup disk. If it has moved, search its new location for restore points, and edit the policy or off-site target. If you replaced or emptied it on purpose, start a backup or off-site copy yourself and confirm the change.',
  zh: '请挂载备份磁盘。若磁盘已移至别处，请在新位置查找恢复点，并修改策略或异地存储目标。若是有意更换或清空了磁盘，请手动发起一次备份或异地复制，并确认此变化。',
};
