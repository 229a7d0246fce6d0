// Prisma's schema engine as WebAssembly: what the CLI's downloaded engine does, without a download.
// Only the comparisons of the migrations with schema.prisma use it.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { PrismaLibSql } from '@prisma/adapter-libsql';
import { bindMigrationAwareSqlAdapterFactory } from '@prisma/driver-adapter-utils';
import * as bindings from '@prisma/schema-engine-wasm/schema_engine_bg';

const schemaFile = new URL('../prisma/schema.prisma', import.meta.url);
const filters = { externalTables: [], externalEnums: [] };

async function loadEngine(adapter, schema) {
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

/** Returns the SQL that creates schema.prisma's schema in an empty database. `convert` adapts the schema to the adapter's provider. */
export async function sqlFromSchema(
  adapter = new PrismaLibSql({ url: 'file::memory:' }),
  convert = (schema) => schema,
) {
  const content = convert(readFileSync(schemaFile, 'utf8'));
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
