import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { doubted } from '../backup/doubts.ts';
import { like } from '../compare.ts';
import { badArgument } from '../errors.ts';
import type { ChunkMeta } from '../host.ts';
import { withFixed } from '../partial.ts';
import { builtin, findBuiltin, isGiven, numberArg, textArg } from '../registry.ts';
import { chunkFolder, dfsPath } from '../store/definition.ts';
import { intVector, longVector, string, stringVector, table } from '../values.ts';

const fits = (text: string, pattern: string): boolean =>
  (like(stringVector([text]), stringVector([pattern])).data[0] as number) === 1;

function bytesIn(folder: string): number {
  try {
    return readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
  } catch {
    return 0;
  }
}

/** Lists the tablets stored on this node. Chunks without rows are omitted, as on the server. */
builtin('getTabletsMeta chunkPath tableName diskUsage top', async (args, site) => {
  const { host } = site.engine;
  const path = isGiven(args[0]) ? textArg(args, 0, site) : '%';
  const name = isGiven(args[1]) ? textArg(args, 1, site) : undefined;
  const top = isGiven(args[3]) ? numberArg(args, 3, site) : 1024;
  const hidesRenamed = doubted('hidesRenamed');
  const keepsOldName = doubted('keepsOldName');
  const nameOf = (chunk: ChunkMeta) => (keepsOldName && chunk.formerTable) || chunk.table;
  const rowsHere = (chunk: ChunkMeta) => chunk.behind?.[host.alias]?.rows ?? chunk.rows;
  const all = (await host.listDatabases()).flatMap(({ url, chunks }) =>
    chunks
      .filter((chunk) => !(hidesRenamed && chunk.formerTable))
      .filter(
        (chunk) =>
          chunk.replicas.includes(host.alias) &&
          host.chunks.has(chunkFolder(url, chunk.partition, chunk.table)) &&
          rowsHere(chunk) > 0 &&
          nameOf(chunk) === (name ?? nameOf(chunk)),
      )
      .map((chunk) => ({
        ...chunk,
        dfs: dfsPath(url, chunk),
        folder: host.chunks.folder(chunkFolder(url, chunk.partition, chunk.table)),
      })),
  );
  const here = all.filter(({ dfs }) => fits(dfs, path)).slice(0, top < 0 ? undefined : top);
  const usage = isGiven(args[2]) ? here.map(({ folder }) => bytesIn(folder)) : [];
  return table({
    chunkId: stringVector(here.map(({ id }) => id)),
    path: stringVector(here.map(({ folder }) => folder)),
    dfsPath: stringVector(here.map(({ dfs }) => dfs)),
    tableName: stringVector(here.map(nameOf)),
    version: intVector(here.map(({ version }) => version)),
    rowNum: longVector(here.map(rowsHere)),
    createCids: stringVector(here.map(() => '[]')),
    latestPhysicalDir: stringVector(here.map(() => '')),
    diskUsage: longVector(here.map((_, i) => usage[i] ?? 0)),
  });
});

builtin('getTablesByTabletChunk chunkId', async (args, site) => {
  const { host } = site.engine;
  const chunks = (await host.listDatabases()).flatMap(({ url, chunks }) =>
    chunks.filter((chunk) => host.chunks.has(chunkFolder(url, chunk.partition, chunk.table))),
  );
  const here = chunks.filter(
    ({ id, replicas }) => id === textArg(args, 0, site) && replicas.includes(host.alias),
  );
  return stringVector(here.map((chunk) => chunk.table));
});

builtin('partial func args', ([fn, ...args], site) => {
  if (fn?.form !== 'functiondef') throw badArgument(site.name, 'Argument 1 must be a function');
  return { ...fn, fixed: withFixed(fn, args) };
});

builtin('syntax X', ([fn], site) => {
  const found = fn?.form === 'functiondef' && findBuiltin(fn.name);
  if (!found) throw badArgument(site.name, 'Argument 1 must be a built-in function');
  return string(`${fn.name}(${found.params.join(', ')})`);
});
