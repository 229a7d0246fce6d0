import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { settingLines } from './config-files.ts';
import { ServerError } from './errors.ts';
import { type Node, RELEASE } from './node.ts';
import { findFile } from './runtime-files.ts';
import { parseScript } from './script/parser.ts';
import type { FunctionDef } from './script/values.ts';

interface Plugin {
  name: string;
  version: string;
  user: string;
  loadedAt: number;
  /** With their namespace. */
  functions: string[];
}

export const loadedPlugins: Plugin[] = [];

export const pluginFunctionNames = (): string[] => loadedPlugins.flatMap((plugin) => plugin.functions);

/** No library is ever run. A plugin's functions return its version, which shows which files were loaded. */
export function pluginFunction(name: string): (() => string) | undefined {
  const plugin = loadedPlugins.find(({ functions }) => functions.includes(name));
  return plugin && (() => plugin.version);
}

function directory(node: Node, setting: string, fallback: string): string {
  const name = node.config.get(setting) || fallback;
  return findFile(node, name) ?? resolve(node.homeDir, name);
}

export const pluginDir = (node: Node): string => directory(node, 'pluginDir', 'plugins');

/** Returns the path of the file that describes the plugin in this folder. */
export function descriptionOf(node: Node, folder: string): string {
  const dir = join(pluginDir(node), folder);
  const wanted = `Plugin${folder}.txt`;
  const names = existsSync(dir) ? readdirSync(dir) : [];
  return join(dir, names.find((name) => name.toLowerCase() === wanted.toLowerCase()) ?? wanted);
}

const threeNumbers = (version: string): string => version.split('.').slice(0, 3).join('.');

/** Returns the names of the plugin's functions. */
export function loadPlugin(path: string, user: string): string[] {
  if (!existsSync(path)) throw new ServerError(`The plugin file [${path}] doesn't exist.`);
  const [[name, library, version = ''] = [], ...rows] = settingLines(readFileSync(path, 'utf8')).map((line) =>
    line.split(',').map((field) => field.trim()),
  );
  if (!name || !library) throw new ServerError(`Invalid plugin file [${path}].`);
  if (loadedPlugins.some((plugin) => plugin.name === name))
    throw new ServerError(`The module [${name}] is already in use.`);
  const file = resolve(dirname(path), library);
  const failure = `Couldn't load the dynamic library [${file}]: ${file}`;
  if (!existsSync(file))
    throw new ServerError(`${failure}: cannot open shared object file: No such file or directory`);
  if (version && threeNumbers(version) !== threeNumbers(RELEASE) && !existsSync(`${file}.compatible`))
    throw new ServerError(`${failure}: undefined symbol (built for ${version}, not for ${RELEASE})`);
  const functions = rows.map((fields) => `${name}::${fields[1]}`);
  loadedPlugins.push({ name, version, user, loadedAt: Date.now(), functions });
  return functions;
}

/** Returns the functions in a module's file. Those of `ops` and of loaded plugins exist already. */
export function moduleFunctions(node: Node, module: string): FunctionDef[] {
  if (module === 'ops' || loadedPlugins.some(({ name }) => name === module)) return [];
  const path = `${join(directory(node, 'moduleDir', 'modules'), ...module.split('::'))}.dos`;
  if (!existsSync(path)) throw new ServerError(`Can't find module [${module}]`);
  return parseScript(readFileSync(path, 'utf8')).flatMap((statement): FunctionDef[] =>
    statement.s === 'def' ? [{ form: 'functiondef', name: statement.def.name, impl: statement.def }] : [],
  );
}
