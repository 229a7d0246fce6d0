/** Data nodes keep a copy of the database metadata, so that it can be restored to controllers that have none. */
import { mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DatabaseMeta, NodeHost } from '../host.ts';
import { chunkFolder } from './definition.ts';

const FILE = 'domain';

async function read(path: string): Promise<DatabaseMeta | undefined> {
  const text = await readFile(path, 'utf8').catch(() => undefined);
  return text === undefined ? undefined : (JSON.parse(text) as DatabaseMeta);
}

/** Saves a database's scheme, tables and chunk list next to its chunks. An older revision never replaces a newer one. */
export async function keepDomain(host: NodeHost, meta: DatabaseMeta): Promise<void> {
  const folder = join(host.storageDir, chunkFolder(meta.url));
  const path = join(folder, FILE);
  if (((await read(path))?.revision ?? 0) > (meta.revision ?? 0)) return;
  await mkdir(folder, { recursive: true });
  await writeFile(`${path}.tmp`, JSON.stringify(meta));
  await rename(`${path}.tmp`, path);
}

/** Returns all databases that this data node knows. */
export async function keptDomains(host: NodeHost): Promise<DatabaseMeta[]> {
  const found: (DatabaseMeta | undefined)[] = [];
  for (const all of host.chunks.directories.volumes.map((volume) => join(volume, 'CHUNKS')))
    for (const name of await readdir(all).catch(() => [])) found.push(await read(join(all, name, FILE)));
  return found.filter((meta) => meta !== undefined);
}
