import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import { databaseFolder, pointId } from '@/lib/table-backups/restore-points/layout';
import type { Manifest } from '@/lib/table-backups/restore-points/manifest';

/** Writes a restore point of January 2020 with these files to a local directory. */
export function writePoint(
  dir: string,
  day: number,
  contents: Record<string, Buffer | string>,
  policyId = 'p1',
  databases: string[] = [],
) {
  const files = Object.entries(contents).map(([name, content]) => ({ name, data: Buffer.from(content) }));
  for (const { name, data } of files) {
    mkdirSync(path.dirname(path.join(dir, name)), { recursive: true });
    writeFileSync(path.join(dir, name), data);
  }
  const list = files.map(({ name, data }) => `${sha256(data)}\t${data.length}\t${name}\n`).join('');
  const dd = String(day).padStart(2, '0');
  const manifest: Manifest = {
    format: 'dolphindb-deck-restore-point',
    version: 1,
    createdBy: 'anna',
    serverVersion: '3.00.2',
    id: `202001${dd}T000000Z-0000abcd`,
    takenAt: `2020-01-${dd}T00:00:00.000Z`,
    cluster: { id: 'lost-cluster', name: 'prod' },
    policy: { id: policyId, name: 'nightly' },
    databases: databases.map((path) => ({
      path,
      dir: `data/${databaseFolder(path)}`,
      whole: true,
      takenAt: `2020-01-${dd}T00:00:00.000Z`,
      tables: [],
    })),
    settingsFile: null,
    files: {
      count: files.length,
      bytes: files.reduce((sum, { data }) => sum + data.length, 0),
      sha256: sha256(list),
    },
  };
  const text = JSON.stringify(manifest);
  writeFileSync(path.join(dir, 'files.tsv'), list);
  writeFileSync(path.join(dir, 'manifest.json'), text);
  return { dir, manifest, manifestSha256: sha256(text), policyId, pointId: manifest.id };
}

/** Stores a verified restore point of `dfs://a` that has no files, and returns its id. */
export async function newPoint(clusterId: string, policyId: string | null, takenAt: Date): Promise<string> {
  const databases = [
    { path: 'dfs://a', whole: true, tables: [{ name: 't', partitions: 1, rows: 1, bytes: 1 }] },
  ];
  const { id } = await db().restorePoint.create({
    data: {
      id: pointId(takenAt.toISOString(), policyId ?? clusterId),
      clusterId,
      policyId,
      takenAt,
      databases,
      hostId: 'none',
      nodeAlias: 'datanode1',
      path: '/none',
      serverVersion: '3.00.2',
      createdBy: 'anna',
      hasSettings: false,
      manifestSha256: '',
      sizeBytes: 1,
      newBytes: 1,
    },
  });
  return id;
}
