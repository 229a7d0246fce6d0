import { readdir } from 'node:fs/promises';
import { directoryArg, flagArg, listArg, matches } from '../backup/arguments.ts';
import { doubted } from '../backup/doubts.ts';
import { databaseFolder, savedTables, tableFolder } from '../backup/files.ts';
import { restoreFrom } from '../backup/load.ts';
import { ScriptError } from '../errors.ts';
import { builtin, type CallSite, textArg } from '../registry.ts';
import { checkUrl, findDatabase } from '../store/definition.ts';
import { boolVector, string, stringVector, table, type Value } from '../values.ts';

const optional = (value: Value | undefined): string | undefined => listArg(value)?.[0];

/** Restores a table to match its backup exactly. */
function mirror(site: CallSite, folder: string, url: string, name: string): Promise<unknown> {
  checkUrl(url);
  return restoreFrom(site.engine, { folder, url, table: name, create: true, force: false, snapshot: true });
}

async function dropAllBut(site: CallSite, url: string, names: string[]): Promise<void> {
  const present = Object.keys((await findDatabase(site.engine.host, url))?.definition.tables ?? {});
  for (const name of present.filter((each) => !names.includes(each)))
    await site.engine.apply({ form: 'functiondef', name: 'dropTable' }, [string(url), string(name)]);
}

const restored = (url: string, names: string[]): Value =>
  table({ dbName: stringVector(names.map(() => url)), tableName: stringVector(names) });

builtin(
  'restore backupDir dbPath tableName partition force outputTable parallel snapshot keyPath',
  async (args, site) => {
    const url = textArg(args, 1, site);
    const name = textArg(args, 2, site);
    const pattern = textArg(args, 3, site);
    const target = args[5]?.form === 'ptable' ? args[5] : { url, name };
    const chunks = await restoreFrom(site.engine, {
      folder: tableFolder(directoryArg(args, site), url, name),
      url: target.url,
      table: target.name,
      create: false,
      force: flagArg(args, 4, site, false),
      // Uses the default of older servers, to catch callers that rely on the default.
      snapshot: pattern === '%' && flagArg(args, 7, site, true),
      wanted: (chunk) => matches(chunk.path, pattern),
    });
    return stringVector(chunks.map((chunk) => `dfs:/${chunk.path}`));
  },
);

builtin('restoreTable backupDir dbPath tableName newDBPath newTableName keyPath', async (args, site) => {
  const url = textArg(args, 1, site);
  const name = textArg(args, 2, site);
  const newUrl = optional(args[3]) ?? url;
  const newName = optional(args[4]) ?? name;
  await mirror(site, tableFolder(directoryArg(args, site), url, name), newUrl, newName);
  if (doubted('dropsOtherTables'))
    await dropAllBut(site, newUrl, [
      newName,
      ...(await savedTables(databaseFolder(directoryArg(args, site), url))),
    ]);
  return restored(newUrl, [newName]);
});

builtin('restoreDB backupDir dbPath newDBPath keyPath', async (args, site) => {
  const dir = directoryArg(args, site);
  const url = textArg(args, 1, site);
  const newUrl = optional(args[2]) ?? url;
  const names = await savedTables(databaseFolder(dir, url));
  if (names.length === 0) throw new ScriptError(`The directory [${dir}] holds no backup of [${url}].`);
  for (const name of names) await mirror(site, tableFolder(dir, url, name), newUrl, name);
  await dropAllBut(site, newUrl, names);
  return restored(newUrl, names);
});

/** Reports a failure as a row, not as an error. */
builtin(
  'migrate backupDir backupDBPath backupTableName newDBPath newTableName keyPath',
  async (args, site) => {
    const dir = directoryArg(args, site);
    const rows: { url: string; name: string; error: string }[] = [];
    for (const source of listArg(args[1]) ?? (await readdir(dir)).map((name) => `dfs://${name}`)) {
      for (const saved of listArg(args[2]) ?? (await savedTables(databaseFolder(dir, source)))) {
        const url = optional(args[3]) ?? source;
        const name = optional(args[4]) ?? saved;
        const error = (await findDatabase(site.engine.host, url))?.definition.tables[name]
          ? `The table [${name}] already exists.`
          : await mirror(site, tableFolder(dir, source, saved), url, name).then(
              () => '',
              (failure: Error) => failure.message,
            );
        rows.push({ url, name, error });
      }
    }
    return table({
      dbName: stringVector(rows.map((row) => row.url)),
      tableName: stringVector(rows.map((row) => row.name)),
      success: boolVector(rows.map((row) => !row.error)),
      errorMsg: stringVector(rows.map((row) => row.error)),
    });
  },
);
