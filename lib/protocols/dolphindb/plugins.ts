import { ifSupported, isTrue, type Row, rowsOf, textOf, whole } from './listing';
import type { CallOptions, DdbSession } from './session';
import type { DdbValue } from './value';
import { texts } from './values';

/** Servers before 3.00.2 report only the name. */
export interface LoadedPlugin {
  /** Its namespace, which can differ from its directory: `aws` is in `awss3`. */
  name: string;
  version?: string | undefined;
}

const namespaceOf = (name: string): string => name.split('::').slice(0, -1).join('::');

/** A plugin's functions have a namespace, like those of a module, but are not user-defined. */
async function fromDefinitions(
  session: DdbSession,
  options: CallOptions,
): Promise<LoadedPlugin[] | undefined> {
  const value = await ifSupported(session.call('defs', ['%::%'], whole(options)));
  if (!value) return undefined;
  const names = rowsOf(value, 'defs', ['name', 'userDefined'])
    .filter((row: Row) => !isTrue(row.userDefined))
    .flatMap((row: Row) => namespaceOf(textOf(row.name)) || []);
  return [...new Set(names)].map((name) => ({ name }));
}

export async function loadedPlugins(
  session: DdbSession,
  options: CallOptions,
): Promise<LoadedPlugin[] | undefined> {
  const value = await ifSupported(session.call('getLoadedPlugins', [], whole(options)));
  if (!value) return fromDefinitions(session, options);
  return rowsOf(value, 'getLoadedPlugins', ['plugin']).map((row: Row) => ({
    name: textOf(row.plugin),
    version: textOf(row.version) || undefined,
  }));
}

const absolute = (value: DdbValue | undefined): string | undefined =>
  value &&
  texts(value)
    .find((path) => path.startsWith('/'))
    ?.replace(/(.)\/+$/, '$1');

/** Returns the directories for which the node reports an absolute path. */
export async function pluginDirectories(
  session: DdbSession,
  options: CallOptions,
): Promise<{ pluginDir: string | undefined; moduleDir: string | undefined }> {
  const configured = async (name: string) =>
    absolute(await ifSupported(session.call('getConfig', [name], whole(options))));
  const resolved = absolute(await ifSupported(session.call('getPluginDir', [], whole(options))));
  return { pluginDir: resolved ?? (await configured('pluginDir')), moduleDir: await configured('moduleDir') };
}

export interface FunctionView {
  name: string;
  /** The plugins and modules that its body names. Functions that it calls may use more. */
  namespaces: string[];
}

const STRING_OR_COMMENT = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\/\/[^\n]*|\/\*.*?\*\//gs;

/** Returns the cluster's function views without their bodies, which can hold passwords. Needs an administrator. */
export async function functionViews(
  session: DdbSession,
  options: CallOptions,
): Promise<FunctionView[] | undefined> {
  const value = await ifSupported(session.call('getFunctionViews', [], whole(options)));
  if (!value) return undefined;
  return rowsOf(value, 'getFunctionViews', ['name', 'body']).map((row: Row) => {
    const name = textOf(row.name);
    const code = textOf(row.body).replace(STRING_OR_COMMENT, ' ');
    const used = (code.match(/\b[A-Za-z]\w*(?:::\w+)+/g) ?? []).filter((each) => each !== name);
    return { name, namespaces: [...new Set(used.map(namespaceOf))] };
  });
}
