/** A stored table. */
export interface NamedTable {
  database: string;
  name: string;
}

const handles = /(\w+)\s*=\s*database\(\s*["'`]([^"'`]+)["'`]?/g;
const loads = /\bloadTable\(\s*(?:["']([^"']+)["']|(\w+))\s*,\s*["'`]([^"'`\s,)]+)/g;

/** Returns the stored tables that a script loads, whether it names their database by path or through a variable. */
export function namedTables(script: string): NamedTable[] {
  const databases = new Map([...script.matchAll(handles)].map(([, variable, path]) => [variable, path]));
  const found = [...script.matchAll(loads)].flatMap(([, path, variable, name]) => {
    const database = path ?? databases.get(variable);
    return database && name ? [{ database, name }] : [];
  });
  return [...new Map(found.map((table) => [`${table.database} ${table.name}`, table])).values()];
}
