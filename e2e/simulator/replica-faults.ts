/**
 * Simulates damage to individual replicas. It is stored with the chunk in the catalogue, so it survives restarts
 * and repairs really undo it.
 */
import { readdir, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { ServerError } from './errors.ts';
import type { ChunkMeta, NodeHost } from './script/host.ts';
import { chunkFolder, findDatabase } from './script/store/definition.ts';
import { exclusively } from './script/store/lock.ts';
import { pack, unpack } from './script/store/wire.ts';

/** The README describes each of them. */
export const faults = [
  'corrupted',
  'stale',
  'short',
  'ahead',
  'unreported',
  'absent',
  'waiting',
  'diverged',
] as const;
export type Fault = (typeof faults)[number];

export type Chunk = ChunkMeta & { faults?: Record<string, Fault> };

export const faultOf = (chunk: Chunk, alias: string): Fault | undefined => chunk.faults?.[alias];

/** Returns the version of one replica. */
export const versionOn = (chunk: Chunk, alias: string): number =>
  chunk.behind?.[alias]?.version ?? chunk.version + Number(faultOf(chunk, alias) === 'ahead');

/** Changes one chunk in the catalogue while its database has no writer. An unknown id is an error. */
export async function changeChunk(
  host: NodeHost,
  id: string,
  change: (chunk: Chunk, folder: string) => unknown,
): Promise<void> {
  const unknown = new ServerError(`The chunk ${id} doesn't exist.`);
  const url = (await host.listDatabases()).find(({ chunks }) => chunks.some((each) => each.id === id))?.url;
  if (!url) throw unknown;
  await exclusively(host, url, async () => {
    const database = await findDatabase(host, url);
    const chunk = database?.chunks.find((each) => each.id === id);
    if (!database || !chunk) throw unknown;
    if ((await change(chunk, chunkFolder(url, chunk.partition, chunk.table))) === 'forget')
      database.chunks = database.chunks.filter((each) => each !== chunk);
    await host.putDatabase(database);
  });
}

/** Removes a replica from the chunk's record. */
export function unlist(chunk: Chunk, alias: string): void {
  chunk.replicas = chunk.replicas.filter((each) => each !== alias);
  delete chunk.behind?.[alias];
  delete chunk.faults?.[alias];
}

/** Makes one replica's version and rows authoritative for the chunk. Replicas that differ from it are recovered from scratch. */
export function follow(chunk: Chunk, alias: string): void {
  const rowsOn = (node: string) => chunk.behind?.[node]?.rows ?? chunk.rows;
  const version = versionOn(chunk, alias);
  const rows = rowsOn(alias);
  const others = chunk.replicas.filter(
    (node) =>
      versionOn(chunk, node) !== version || rowsOn(node) !== rows || faultOf(chunk, node) === 'corrupted',
  );
  const behind = Object.fromEntries(others.map((node) => [node, { version: 0, rows: 0 }]));
  Object.assign(chunk, { version, rows, behind, faults: {} });
}

/** Damages one replica. DolphinDB's recovery leaves it alone until it is repaired. */
export function damage(host: NodeHost, id: string, alias: string, fault: Fault): Promise<void> {
  return changeChunk(host, id, async (chunk, folder) => {
    if (!chunk.replicas.includes(alias)) throw new ServerError(`The node ${alias} has no replica of ${id}.`);
    const { version, rows } = chunk;
    const own = {
      stale: { version: version - 1, rows: rows - 1 },
      short: { version, rows: rows - 1 },
      absent: { version, rows: 0 },
    }[fault as string];
    if (own) chunk.behind = { ...chunk.behind, [alias]: own };
    chunk.faults = { ...chunk.faults, [alias]: fault };
    if (fault === 'corrupted') await host.rpc(alias, 'chunk.corrupt', pack({ folder }));
    if (fault === 'absent') await host.rpc(alias, 'chunk.drop', pack({ folders: [folder] }));
  });
}

/** Registers the handler that makes a data node damage its own files, by truncating every column file to one byte. */
export function registerFaults(host: NodeHost): void {
  host.onRpc('chunk.corrupt', async (body) => {
    const folder = host.chunks.folder(unpack<{ folder: string }>(body).request.folder);
    for (const name of await readdir(folder))
      if (name.endsWith('.col')) await truncate(join(folder, name), 1);
    return pack({});
  });
}
