import { AppError, isAppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { capabilities } from '@/lib/protocols/dolphindb/capabilities';
import { hasCatalogs } from '@/lib/protocols/dolphindb/catalogs';
import { hasArrived } from '@/lib/protocols/dolphindb/releases';
import { targetArgs } from '@/lib/table-backups/offsite/shared';
import { evidenceOf } from '@/lib/table-backups/offsite-storage/damage';
import { HostStore } from '@/lib/table-backups/offsite-storage/host-store';
import { filesDir, objectPath, pointsDir } from '@/lib/table-backups/offsite-storage/layout';
import type { Connector } from '@/lib/table-backups/offsite-storage/open-store';
import { withStore } from '@/lib/table-backups/offsite-storage/open-store';
import {
  describeCopy,
  type Point,
  readCopy,
  readLocalPoint,
} from '@/lib/table-backups/offsite-storage/read-copy';
import { targetById } from '@/lib/table-backups/offsite-storage/targets';
import { objectOf } from '@/lib/table-backups/restore/facts';
import { namesOf, type WantedName } from '@/lib/table-backups/restore/surroundings/wanted';
import { damageOf } from '@/lib/table-backups/restore-points/damaged-files';
import type { Damage } from '@/lib/table-backups/restore-points/evidence';
import { readManifest } from '@/lib/table-backups/restore-points/files';
import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { whyUnusable } from './metadata-copy';
import type { Recovery, RecoveryInput, TableSource } from './types';

const READ_MS = 60_000;

export interface Candidate {
  id: string;
  policyId: string | null;
  takenAt: Date;
  place: string;
  damage: Damage | undefined;
  read(): Promise<Omit<TableSource, 'tables' | 'place'>>;
  /** Returns the damage that a list of its files shows now. */
  findMissing?(): Promise<Damage | undefined>;
}

function missingFrom(
  { manifest, files }: Point,
  isPresent: (file: PointFile) => boolean,
): Damage | undefined {
  const missing = files.flatMap((file) => (isPresent(file) ? [] : file.path));
  return missing.length > 0
    ? damageOf(manifest.databases, { files: missing, seen: `${missing[0]}: missing` })
    : undefined;
}

/** Returns a cluster's restore points and off-site copies, newest first. A restore point comes before its copy. */
async function candidatesFor(
  connector: Connector,
  { clusterId, pointId }: RecoveryInput,
): Promise<Candidate[]> {
  const hosts = await db().host.findMany({ select: { id: true, address: true } });
  const points = (await pointsOf({ clusterId })).filter(({ status }) => status !== 'deleting');
  const copies = await db().offsiteCopy.findMany({
    where: { sourceClusterId: clusterId },
    include: { target: { select: { name: true } } },
    orderBy: { id: 'asc' },
  });
  const local = points.flatMap(({ id, hostId, path, manifestSha256, ...row }): Candidate[] => {
    const address = hosts.find((host) => host.id === hostId)?.address;
    if (!address) return [];
    const point = { id, hostId, address, path, manifestSha256 };
    const options = { timeoutMs: READ_MS, signal: connector.signal };
    const read = async () => ({
      point,
      manifest: await readManifest(await connector.connect(hostId), point, options),
    });
    const findMissing = async (): Promise<Damage | undefined> => {
      const store = new HostStore(await connector.connect(hostId), path, connector.signal);
      const present = await store.list('.');
      return missingFrom(await readLocalPoint(store, manifestSha256), (file) => present.has(file.path));
    };
    return [{ ...row, id, place: address, read, findMissing }];
  });
  const remote = copies.map(
    (copy): Candidate => ({
      ...copy,
      id: copy.pointId,
      place: copy.target.name,
      damage: evidenceOf(copy).damage,
      async read() {
        const target = await targetById(copy.targetId, clusterId);
        const { manifest } = await withStore(target, { ...connector, retryMs: [] }, async (store) =>
          describeCopy(store, await store.list(pointsDir(copy.policyId)), copy, copy.manifestSha256),
        );
        return { manifest, offsite: { copy, target: targetArgs(target) } };
      },
      async findMissing() {
        const target = await targetById(copy.targetId, clusterId);
        return withStore(target, { ...connector, retryMs: [] }, async (store) => {
          const point = await readCopy(
            store,
            await store.list(pointsDir(copy.policyId)),
            copy,
            copy.manifestSha256,
          );
          const present = await store.list(filesDir(copy.policyId));
          return missingFrom(point, ({ sha256 }) => present.has(objectPath(copy.policyId, sha256)));
        });
      },
    }),
  );
  const all = [...local, ...remote].sort((a, b) => b.takenAt.getTime() - a.takenAt.getTime());
  if (!pointId) return all;
  const last = all.find(({ id }) => id === pointId);
  if (!last) throw new AppError('NOT-FOUND', { en: 'There is no such restore point.', zh: '恢复点不存在。' });
  return all.filter(({ takenAt }) => takenAt <= last.takenAt);
}

/**
 * Takes each table from its newest readable backup. A policy's older backups supply only the databases that are
 * damaged or left out in its newest, or dropped tables would return.
 */
export async function chooseSources(candidates: Candidate[], unusable: string[]): Promise<TableSource[]> {
  const sources: TableSource[] = [];
  const taken = new Set<string>();
  const lacking = new Map<string | null, string[]>();
  for (const { id, policyId, place, damage, read, findMissing } of candidates) {
    const wanted = lacking.get(policyId);
    if (wanted?.length === 0) continue;
    const found = damage?.databases === null ? 'RESTORE-POINT-DAMAGED' : await read().catch(whyUnusable);
    if (typeof found === 'string') {
      unusable.push(`${id}: ${place} ${found}`);
      continue;
    }
    const { databases, leftOut = [] } = found.manifest;
    // If the list fails, the run still finds out.
    const missing = await findMissing?.().catch(() => undefined);
    if (missing?.databases?.length)
      unusable.push(`${id}: ${place} ${missing.databases.join(', ')} (${missing.seen})`);
    const bad = [
      ...(damage?.databases ?? []),
      ...(missing?.databases ?? []),
      ...leftOut.map(({ path }) => path),
    ];
    const good = databases.filter(({ path }) => !bad.includes(path) && (wanted?.includes(path) ?? true));
    if (policyId)
      lacking.set(
        policyId,
        (wanted ?? bad).filter((path) => !good.some((each) => each.path === path)),
      );
    const tables = good
      .flatMap(({ path, tables }) =>
        tables.map((table) => ({
          from: path,
          table,
          to: { database: path, name: table.name },
          exists: false,
        })),
      )
      .filter(({ to }) => !taken.has(objectOf(to)));
    for (const { to } of tables) taken.add(objectOf(to));
    if (tables.length > 0) sources.push({ ...found, place, tables });
  }
  return sources;
}

/** Returns the catalog names that each policy's newest readable backup records for the databases of these tables. */
export async function recordedNames(candidates: Candidate[], tables: string[]): Promise<WantedName[]> {
  const found = new Map<string, WantedName[]>();
  const policies = new Set<string | null>();
  const failed = new Set<string>();
  for (const { policyId, place, read } of candidates) {
    if (policies.has(policyId) || failed.has(`${policyId} ${place}`)) continue;
    const source = await read().catch((error: unknown) => {
      if (!isAppError(error)) throw error;
      // A place that is gone would make every older backup wait too.
      if (error.code !== 'RESTORE-POINT-DAMAGED') failed.add(`${policyId} ${place}`);
    });
    if (!source) continue;
    policies.add(policyId);
    const { manifest } = source;
    for (const { path, catalogNames } of manifest.databases)
      if (catalogNames && !found.has(path)) found.set(path, namesOf({ manifest, from: path, to: path }));
  }
  const known = new Set(tables.map((name) => name.slice(0, name.lastIndexOf('/'))));
  return [...found].flatMap(([path, names]) => (known.size === 0 || known.has(path) ? names : []));
}

/** A recovery from the metadata takes only catalog names from table backups. */
export async function fromTableBackups(
  connector: Connector,
  input: RecoveryInput,
  { known, version, unusable }: Pick<Recovery, 'known' | 'version' | 'unusable'>,
): Promise<Pick<Recovery, 'sources' | 'catalogNames'>> {
  if (input.from === 'tables')
    return {
      sources: await chooseSources(await candidatesFor(connector, input), unusable),
      catalogNames: [],
    };
  const candidates = hasCatalogs(version)
    ? await candidatesFor(connector, { ...input, pointId: undefined })
    : [];
  return { sources: [], catalogNames: await recordedNames(candidates, known.tables) };
}

/** Returns the source whose accounts are restored. */
export const accountSource = ({ sources, version }: Recovery): TableSource | undefined =>
  sources.find(
    ({ manifest }) => manifest.settingsFile && hasArrived(version, capabilities.restoreSettings.since),
  );
