// Prisma's schema engine as WebAssembly: what the CLI's downloaded engine does, without a download.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { PrismaLibSql } from '@prisma/adapter-libsql';
import { bindMigrationAwareSqlAdapterFactory } from '@prisma/driver-adapter-utils';
import * as bindings from '@prisma/schema-engine-wasm/schema_engine_bg';

const here = path.dirname(fileURLToPath(import.meta.url));
export const schemaFile = path.join(here, '../../prisma/schema.prisma');
const migrationsDir = path.join(here, '../../prisma/migrations');
/** How long migrations wait for a lock held by another process, such as a backup or a shell. */
const foreignLockMs = 15_000;
const filters = { externalTables: [], externalEnums: [] };

const readSchema = () => readFileSync(schemaFile, 'utf8');
const sqlite = (url) => new PrismaLibSql({ url, timeout: foreignLockMs });

async function loadEngine(adapter, schema = readSchema()) {
  const wasm = fileURLToPath(
    new URL('schema_engine_bg.wasm', import.meta.resolve('@prisma/schema-engine-wasm/schema_engine_bg')),
  );
  const { instance } = await WebAssembly.instantiate(readFileSync(wasm), {
    './schema_engine_bg.js': bindings,
  });
  bindings.__wbg_set_wasm(instance.exports);
  instance.exports.__wbindgen_start?.();
  const datamodels = [['schema.prisma', schema]];
  return bindings.SchemaEngine.new({ datamodels }, () => {}, bindMigrationAwareSqlAdapterFactory(adapter));
}

/** Returns the names of this version's migrations, in their order. */
export function migrationNames() {
  return readdirSync(migrationsDir, { withFileTypes: true })
    .filter((d) => d.isDirectory())
    .map((d) => d.name)
    .sort();
}

function migrationsList() {
  return {
    baseDir: 'migrations',
    lockfile: { path: 'migration_lock.toml', content: 'provider = "sqlite"\n' },
    migrationDirectories: migrationNames().map((name) => ({
      path: name,
      migrationFile: {
        path: 'migration.sql',
        content: { tag: 'ok', value: readFileSync(path.join(migrationsDir, name, 'migration.sql'), 'utf8') },
      },
    })),
    shadowDbInitScript: '',
  };
}

/** Applies the migrations that the database does not have yet; returns their names. */
export async function applyMigrations(databaseUrl) {
  const engine = await loadEngine(sqlite(databaseUrl));
  const { appliedMigrationNames } = await engine.applyMigrations({
    migrationsList: migrationsList(),
    filters,
  });
  return appliedMigrationNames;
}

/** Returns the SQL that creates schema.prisma's schema in an empty database. `convert` adapts the schema to the adapter's provider. */
export async function sqlFromSchema(adapter = sqlite('file::memory:'), convert = (schema) => schema) {
  const content = convert(readSchema());
  const engine = await loadEngine(adapter, content);
  const to = { tag: 'schemaDatamodel', files: [{ path: 'schema.prisma', content }], configDir: '.' };
  const result = await engine.diff({
    from: { tag: 'empty' },
    to,
    script: true,
    exitCode: true,
    shadowDatabaseUrl: null,
    filters,
  });
  return result.stdout;
}
