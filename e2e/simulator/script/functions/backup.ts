/** File-copy backups and the functions that read them. Backups by SQL statement are not simulated. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { directoryArg, flagArg, listArg, matches } from '../backup/arguments.ts';
import { doubted } from '../backup/doubts.ts';
import {
  checksumOf,
  databaseFolder,
  partitionPath,
  readChunks,
  readScheme,
  type SavedChunk,
  savedTables,
  tableFolder,
} from '../backup/files.ts';
import { type BackupRequest, backUp } from '../backup/save.ts';
import { tasks } from '../backup/task.ts';
import { ScriptError } from '../errors.ts';
import { builtin, type CallSite, textArg } from '../registry.ts';
import {
  boolVector,
  doubleVector,
  int,
  intVector,
  long,
  longVector,
  record,
  string,
  stringVector,
  T,
  table,
  type Value,
  VOID,
  vectorOf,
} from '../values.ts';
import { columnDefinitions } from './meta.ts';

const times = (all: number[]) =>
  vectorOf(
    T.TIMESTAMP,
    all.map((ms) => ms - new Date(ms).getTimezoneOffset() * 60_000),
  );

async function run(args: Value[], site: CallSite, options: Partial<BackupRequest>): Promise<Value> {
  const dir = directoryArg(args, site);
  const url = textArg(args, 1, site);
  try {
    return int(await backUp(site.engine, { dir, url, force: false, snapshot: true, ...options }));
  } catch (error) {
    const { code, path = dir } = error as NodeJS.ErrnoException;
    const reason = { ENOSPC: 'No space left on device', EACCES: 'Permission denied' }[code ?? ''];
    throw reason ? new ScriptError(`Failed to write file [${path}]: ${reason}`) : error;
  }
}

builtin('backup backupDir dbPath force parallel snapshot tableName partition keyPath', (args, site) =>
  run(args, site, {
    force: flagArg(args, 2, site, false),
    snapshot: flagArg(args, 4, site, true),
    tables: listArg(args[5]),
    partitions: listArg(args[6]),
  }),
);
builtin('backupDB backupDir dbPath keyPath', (args, site) => run(args, site, {}));
builtin('backupTable backupDir dbPath tableName keyPath', (args, site) =>
  run(args, site, { tables: [textArg(args, 2, site)] }),
);

builtin('getBackupList backupDir dbPath tableName', async (args, site) => {
  const folder = tableFolder(directoryArg(args, site), textArg(args, 1, site), textArg(args, 2, site));
  const chunks = await readChunks(folder);
  const surplus = Number(doubted('listsDuplicates')) - Number(doubted('listsMergedRows'));
  const off = surplus !== 0 && (await readScheme(folder)).engine !== 'OLAP' ? surplus : 0;
  return table({
    chunkID: stringVector(chunks.map((c) => c.id)),
    chunkPath: stringVector(chunks.map((c) => `dfs:/${c.path}`)),
    cid: longVector(chunks.map((c) => c.cid)),
    rows: longVector(chunks.map((c) => Math.max(c.rows + off, Math.min(c.rows, 1)))),
    updateTime: times(chunks.map((c) => c.updatedAt)),
  });
});

builtin('getBackupMeta backupDir dbPath partition tableName', async (args, site) => {
  const url = textArg(args, 1, site);
  const partition = textArg(args, 2, site);
  const folder = tableFolder(directoryArg(args, site), url, textArg(args, 3, site));
  const chunk = (await readChunks(folder)).find((c) => partitionPath(c.path, url) === partition);
  if (!chunk) throw new ScriptError(`The partition [${partition}] doesn't exist in the backup. RefId:S01056`);
  return record({
    schema: columnDefinitions((await readScheme(folder)).table.columns),
    dfsPath: string(`dfs:/${chunk.path}`),
    rows: long(chunk.rows),
    chunkID: string(chunk.id),
    cid: long(chunk.cid),
  });
});

builtin('loadBackup backupDir dbPath partition tableName', () => {
  throw new ScriptError('loadBackup only supports backups made with SQL statements. RefId:S01021');
});

/** Goes by the mode, because the node may run as root. */
async function requireWritable(folder: string): Promise<void> {
  for (const name of await readdir(folder, { recursive: true }))
    if (((await stat(join(folder, name))).mode & 0o200) === 0)
      throw new ScriptError(
        `Failed to lock the file [${join(folder, name)}]: Permission denied. RefId:S01068`,
      );
}

builtin('checkBackup backupDir dbPath tableName partition', async (args, site) => {
  const dir = directoryArg(args, site);
  const url = textArg(args, 1, site);
  const [pattern = '%'] = listArg(args[3]) ?? [];
  const bad: (SavedChunk & { name: string })[] = [];
  for (const name of listArg(args[2]) ?? (await savedTables(databaseFolder(dir, url)))) {
    const folder = tableFolder(dir, url, name);
    if (doubted('locksEveryFile')) await requireWritable(folder);
    for (const chunk of (await readChunks(folder)).filter((c) => matches(c.path, pattern)))
      if ((await checksumOf(join(folder, chunk.id))) !== chunk.checksum) bad.push({ ...chunk, name });
  }
  return table({
    dbName: stringVector(bad.map(() => url)),
    tableName: stringVector(bad.map((c) => c.name)),
    chunkPath: stringVector(bad.map((c) => `dfs:/${c.path}`)),
    chunkID: stringVector(bad.map((c) => c.id)),
    partitionPath: stringVector(bad.map((c) => partitionPath(c.path, url))),
  });
});

builtin('getBackupStatus userName', (args, site) => {
  const users = listArg(args[0]);
  const all = tasks
    .filter(({ alias, user }) => alias === site.engine.host.alias && (!users || users.includes(user)))
    .reverse();
  return table({
    userName: stringVector(all.map((t) => t.user)),
    type: stringVector(all.map((t) => `${t.kind.toUpperCase()}_BY_COPY_FILE`)),
    startTime: times(all.map((t) => t.started)),
    dbName: stringVector(all.map((t) => t.url)),
    tableName: stringVector(all.map((t) => t.table)),
    totalPartitions: intVector(all.map((t) => t.total)),
    completedPartitions: intVector(all.map((t) => t.done)),
    percentComplete: doubleVector(all.map((t) => (t.total ? (100 * t.done) / t.total : 100))),
    endTime: times(all.map((t) => t.ended ?? Date.now() + 1000)),
    completed: boolVector(all.map((t) => t.ended !== undefined)),
  });
});

// Rows go straight to disk here.
builtin('flushOLAPCache', () => VOID);
builtin('flushTSDBCache', () => VOID);
builtin('flushPKEYCache', () => VOID);
