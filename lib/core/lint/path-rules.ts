import { isClusterOnly, parameter } from '@/lib/core/config/catalogue';
import { hasWildcard, matchesAlias } from '@/lib/core/config/expand';
import { WILL_NOT_START } from '@/lib/core/config/value-check';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import type { Role } from '@/lib/core/topology/spec';
import { aboutNode, inFile, locationIn, type SourceLocation } from './finding-parts';
import { locationOf, type Model } from './model';

const MACRO = '<ALIAS>';
const CACHE_DIRS = new Set(['computeNodeCacheDir', 'computeNodeCacheMeta']);
/** Data directories in addition to those that must differ between nodes. */
const DATA_DIRS = new Set(['volumes', 'dfsMetaDir', 'TDEKeyDir']);

/** Checks each path setting by itself and the qualifiers of cluster.cfg: V-PTH-01 to 03 and 05 to 08. */
export function* pathRules(model: Model): Iterable<Finding> {
  for (const setting of model.settings) yield* settingFindings(model, setting);
  yield* qualifiers(model);
  yield* controllerDirs(model);
  yield* installDirs(model);
}

export function isDataDir(name: string): boolean {
  return DATA_DIRS.has(name) || parameter(name)?.mustDifferPerNodeOnHost === true;
}

/** Returns the paths in a comma-separated value, at most 64. */
export function pathsIn(value: string): string[] {
  return value
    .split(',', 64)
    .map((part) => part.trim())
    .filter(Boolean);
}

/** True if nodes of this role use the parameter. */
export function uses(name: string, { role }: { role: Role }): boolean {
  if (isStandaloneNode({ role })) return !isClusterOnly(name);
  // Stream tables are persisted on compute nodes too, although the catalogue does not list that role.
  return name === 'persistenceDir' || parameter(name)?.roles.includes(role) === true;
}

/** Returns the directory that an entry of coldVolumes names, if it is local. `file://mnt/cold` is `/mnt/cold`. */
export function localColdPath(entry: string): string | undefined {
  if (!entry.startsWith('file:/')) return undefined;
  const parts: string[] = [];
  for (const part of normalPath(entry.slice('file:'.length)).split('/')) {
    if (part === '..') parts.pop();
    else if (part) parts.push(part);
  }
  return `/${parts.join('/')}`;
}

/** Returns the directories in a parameter's value. */
export const directoriesIn = (name: string, value: string): string[] =>
  name === 'coldVolumes' ? pathsIn(value).flatMap((entry) => localColdPath(entry) ?? []) : pathsIn(value);

/** Returns the absolute paths in a parameter's value that a node must not share. Empty for other parameters. */
export function dataPaths(node: { role: Role }, name: string, value: string): string[] {
  const isOwn = name === 'coldVolumes' || parameter(name)?.mustDifferPerNodeOnHost === true;
  if (!isOwn || !uses(name, node)) return [];
  return directoriesIn(name, value)
    .filter((path) => path.startsWith('/'))
    .map(normalPath);
}

function isAbsolute(path: string): boolean {
  return path.startsWith('/') || /^[A-Za-z]:[\\/]/.test(path) || /^[a-z0-9]+:\/\//i.test(path);
}

function* settingFindings(
  model: Model,
  { qualifier, name, value, line }: Model['settings'][number],
): Iterable<Finding> {
  const location: SourceLocation = inFile(model.clusterFile, line);
  const exact = qualifier !== undefined && !hasWildcard(qualifier);
  if (exact && value.includes(MACRO)) {
    yield finding.error('V-PTH-01', {
      ...locationIn(location),
      en: `This setting applies only to node ${show(qualifier)}, so its value cannot contain the <ALIAS> placeholder${WILL_NOT_START.en}`,
      zh: `此配置仅针对节点 ${show(qualifier)}，取值中却使用了 <ALIAS> 占位符${WILL_NOT_START.zh}`,
      stopsStart: true,
      remedy: {
        en: `Change to ${show(value.replaceAll(MACRO, qualifier))}`,
        zh: `改为 ${show(value.replaceAll(MACRO, qualifier))}`,
      },
      alias: qualifier,
    });
  }
  const known = parameter(name);
  if (!known || value === '') return;
  if (CACHE_DIRS.has(known.name)) yield* cacheDir(location, name, value, exact);
  if (!isDataDir(known.name)) return;
  yield* pathFindings(location, known.name, value);
}

function cacheDir(location: SourceLocation, name: string, value: string, exact: boolean): Finding[] {
  if (exact !== value.includes(MACRO)) return [];
  const [en, zh] = exact
    ? [
        `${name} must not contain <ALIAS> (the placeholder for a node’s name) when the parameter is set for a single node`,
        `为单个节点设置 ${name} 时不能包含 <ALIAS>`,
      ]
    : [
        `When set for several nodes, ${name} must contain <ALIAS>, which DolphinDB replaces with each node’s name. Otherwise the nodes share one cache`,
        `为多个节点设置 ${name} 时必须包含 <ALIAS>，否则会共用同一缓存目录`,
      ];
  return [finding.error('V-PTH-06', { ...locationIn(location), en, zh })];
}

function* pathFindings(location: SourceLocation, name: string, value: string): Iterable<Finding> {
  const paths = pathsIn(value);
  const relative = paths.find((path) => !isAbsolute(path));
  if (relative !== undefined) {
    const must = name === 'volumes';
    yield finding[must ? 'error' : 'warning']('V-PTH-02', {
      ...locationIn(location),
      en: `${name} ${must ? 'must' : 'should'} be an absolute path, not ${show(relative)}`,
      zh: `${name} ${must ? '必须' : '应'}使用绝对路径，当前为 ${show(relative)}`,
    });
  }
  if (wrongSeparator(name, value)) return;
  const odd = paths.find((path) => /[\s\u0080-\uFFFF]/.test(path));
  if (odd !== undefined) {
    yield finding.warning('V-PTH-07', {
      ...locationIn(location),
      en: `The path ${show(odd)} in ${name} contains spaces or non-ASCII characters, which break the node’s command line`,
      zh: `${name} 中的路径 ${show(odd)} 含有空格或非 ASCII 字符，会导致节点的启动命令出错`,
    });
  }
}

/** Lists of paths. Every other path parameter takes one. */
const PATH_LISTS = new Set(['volumes', 'coldVolumes', 'computeNodeCacheDir', 'dolphinModulePath']);
/** A colon is normal after a scheme or a drive letter, and before a port. */
const USUAL_COLONS = /^(file:|[a-z0-9]+:(?=\/\/)|[a-z]:(?=[\\/]))|:\d+(?=\/|$)/gi;
const SEPARATORS: [RegExp, Text][] = [
  [/;/, { en: 'a semicolon (;)', zh: '分号（;）' }],
  [/\|/, { en: 'a vertical bar (|)', zh: '竖线（|）' }],
  [/\s(\/|file:|s3:)/, { en: 'a space', zh: '空格' }],
  [/:/, { en: 'a colon (:)', zh: '冒号（:）' }],
];

function wrongSeparator(name: string, value: string): Text | undefined {
  if (!PATH_LISTS.has(name) && parameter(name)?.type !== 'path') return undefined;
  const paths = pathsIn(value).map((path) => path.replace(USUAL_COLONS, ''));
  return SEPARATORS.find(([pattern]) => paths.some((path) => pattern.test(path)))?.[1];
}

/** Checks that the paths in a value of any file are joined only by commas: V-PTH-07. */
export function* separatorFindings(location: SourceLocation, name: string, value: string): Iterable<Finding> {
  const separator = wrongSeparator(name, value);
  if (!separator) return;
  const advice = PATH_LISTS.has(name)
    ? { en: 'Separate paths with commas', zh: '多个路径请用逗号分隔' }
    : { en: 'This parameter takes only one path', zh: '该参数只能指定一个路径' };
  yield finding.warning('V-PTH-07', {
    ...locationIn(location),
    en: `${name} has ${separator.en}, which becomes part of the path. ${advice.en}`,
    zh: `${name} 含有${separator.zh}，它会成为路径的一部分；${advice.zh}`,
  });
}

function* qualifiers({ settings, workers, processes, nodesFile, clusterFile }: Model): Iterable<Finding> {
  if (!nodesFile || workers.length === 0) return;
  const aliases = new Set(workers.map(({ alias }) => alias));
  const others = new Map(processes.map((node) => [node.alias, node.role]));
  const evaluated = new Set<string>();
  for (const { qualifier, line } of settings) {
    if (qualifier === undefined || aliases.has(qualifier) || evaluated.has(qualifier)) continue;
    evaluated.add(qualifier);
    if (hasWildcard(qualifier) && workers.some(({ alias }) => matchesAlias(qualifier, alias))) continue;
    const role = others.get(qualifier);
    const en = role
      ? `${show(qualifier)} has the role ${role}, but cluster.cfg applies only to data and compute nodes`
      : `No data or compute node matches ${show(qualifier)}`;
    const zh = role
      ? `${show(qualifier)} 是 ${role}，cluster.cfg 仅用于数据节点和计算节点`
      : `没有数据节点或计算节点与 ${show(qualifier)} 匹配`;
    yield finding.warning('V-PTH-05', { ...inFile(clusterFile, line), en, zh });
  }
}

function* controllerDirs({ controllers }: Model): Iterable<Finding> {
  const first = new Map<string, string>();
  for (const own of controllers) {
    const entry = own.entries.get('dfsMetaDir');
    if (!entry || entry.value === '') continue;
    const location = locationOf(own, 'dfsMetaDir');
    yield* pathFindings(location, 'dfsMetaDir', entry.value);
    // `<ALIAS>` is documented for cluster.cfg. Where it works, it gives each controller its own path.
    if (!own.site || entry.value.includes(MACRO)) continue;
    const key = `${own.site.host.toLowerCase()}\n${normalPath(entry.value)}`;
    const other = first.get(key);
    if (other === undefined) first.set(key, own.site.alias);
    else if (other !== own.site.alias && isAbsolute(entry.value)) {
      yield finding.error('V-PTH-08', {
        ...locationIn(location),
        en: `${show(other)} and ${show(own.site.alias)} on ${own.site.host} have the same dfsMetaDir ${show(entry.value)}`,
        zh: `${own.site.host} 上的 ${show(other)} 与 ${show(own.site.alias)} 使用相同的 dfsMetaDir ${show(entry.value)}`,
        ...aboutNode(own.site),
      });
    }
  }
}

/** Returns a path without repeated or trailing slashes. */
export function normalPath(path: string): string {
  const parts = path
    .trim()
    .split('/')
    .filter((part) => part !== '' && part !== '.');
  return (path.trim().startsWith('/') ? '/' : '') + parts.join('/');
}

function* installDirs({ input }: Model): Iterable<Finding> {
  for (const dir of input.installDirs ?? []) {
    if (!/[^\x21-\x7e]/.test(dir)) continue;
    yield finding.error('V-PTH-07', {
      en: `The installation directory ${show(dir)} has spaces or non-ASCII characters. Nodes will not start`,
      zh: `安装目录 ${show(dir)} 含有空格或非 ASCII 字符，节点将无法启动`,
    });
  }
}
