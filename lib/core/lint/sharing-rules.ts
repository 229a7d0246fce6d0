import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { aboutNode, locationIn, some } from './finding-parts';
import type { Given, Model, Process } from './model';
import { directoriesIn, normalPath, pathsIn, uses } from './path-rules';

/** Directories that two nodes on a host must not share (V-PTH-04), and the roles that use them. */
const SEPARATE = [
  'volumes',
  'redoLogDir',
  'TSDBRedoLogDir',
  'chunkMetaDir',
  'persistenceDir',
  'streamingHADir',
  'streamingHALogDir',
  'mvccTableHADir',
  'computeNodeCacheDir',
  'computeNodeCacheMeta',
];
const FAST = ['redoLogDir', 'TSDBRedoLogDir', 'chunkMetaDir'];
const DIRECTORIES = [
  ...SEPARATE,
  'coldVolumes',
  'dfsMetaDir',
  'batchJobDir',
  'tempResultsSpillDir',
  'persistenceOffsetDir',
];

/** Checks the paths of nodes against each other: V-PTH-03, 04, 09 and 14. */
export function* sharingRules(model: Model): Iterable<Finding> {
  for (const name of SEPARATE) yield* shared(model, name);
  yield* model.workers.flatMap((node) => [...ofNode(model, node)]).filter(once());
}

/** Reports a cluster.cfg line once, even if it affects many nodes. */
function once(): (item: Finding) => boolean {
  const told = new Set<string>();
  return ({ rule, file, line }) => {
    const key = `${rule}\n${file}\n${line}`;
    return !told.has(key) && Boolean(told.add(key));
  };
}

function* shared(model: Model, name: string): Iterable<Finding> {
  const users = model.workers.flatMap((node) => {
    const given = uses(name, node) ? model.given(node, name) : undefined;
    return given && given.value !== '' ? [{ node, given }] : [];
  });
  const byHost = groupBy(users, ({ node }) => node.host.toLowerCase());
  const clashing = new Set<number | undefined>();
  for (const list of byHost.values()) {
    const owner = new Map<string, { node: Process; given: Given }>();
    for (const { node, given } of list) {
      // A relative path is inside each node's own home directory.
      for (const path of pathsIn(given.value).filter((each) => each.startsWith('/'))) {
        const before = owner.get(normalPath(path));
        if (!before) owner.set(normalPath(path), { node, given });
        else if (before.node !== node && !clashing.has(given.line)) {
          clashing.add(given.line);
          const who = some([before.node.alias, node.alias]);
          yield finding.error('V-PTH-04', {
            ...locationIn(given),
            en: `Nodes ${who.en} on ${node.host} both use the directory ${show(path)} in their ${name} parameter. Each node on a host needs its own directory`,
            zh: `${name}：${node.host} 上的 ${who.zh} 共用 ${show(path)}，同一主机上的节点必须使用不同目录`,
            ...aboutNode(node),
            remedy: {
              en: 'Give each node its own path. If one setting applies to several nodes, put <ALIAS> in the path. DolphinDB replaces <ALIAS> with each node’s name',
              zh: '请为各节点指定不同路径。适用于多个节点的配置行可使用 <ALIAS>，DolphinDB 会将其替换为节点别名',
            },
          });
        }
      }
    }
  }
  yield* fixedPaths(name, users, clashing);
}

function* fixedPaths(
  name: string,
  users: { node: Process; given: Given }[],
  clashing: Set<number | undefined>,
): Iterable<Finding> {
  const lines = groupBy(
    users.filter(({ given }) => given.match !== 'alias' && !clashing.has(given.line)),
    ({ given }) => String(given.line),
  );
  for (const [first, second] of lines.values()) {
    // The same text for two nodes means that no <ALIAS> made it different.
    if (!second || first.given.value !== second.given.value) continue;
    yield finding.info('V-PTH-03', {
      ...locationIn(first.given),
      en: `${name} does not contain the <ALIAS> placeholder, so several nodes use the same path. This is safe only if those nodes are on different hosts`,
      zh: `${name} 未使用 <ALIAS>（节点别名占位符），多个节点的路径相同：仅当这些节点位于不同主机时才安全`,
    });
  }
}

function* ofNode(model: Model, node: Process): Iterable<Finding> {
  const data = volumesOf(model, node);
  for (const name of FAST) {
    const given = uses(name, node) ? model.given(node, name) : undefined;
    if (!given || given.value === '' || !data.some((volume) => inside(normalPath(given.value), volume)))
      continue;
    yield finding.warning('V-PTH-09', {
      ...locationIn(given),
      en: `${name} (${show(given.value)}) is inside a data volume. A separate SSD is recommended for metadata and redo logs`,
      zh: `${name} 位于数据卷内（${show(given.value)}），建议将元数据和 redo log 放在独立的 SSD 上`,
      alias: node.alias,
    });
  }
  yield* spill(model, node);
}

function volumesOf(model: Model, node: Process): string[] {
  const given = uses('volumes', node) ? model.given(node, 'volumes') : undefined;
  return given ? pathsIn(given.value).map(normalPath) : [];
}

function* spill(model: Model, node: Process): Iterable<Finding> {
  const given = model.given(node, 'tempResultsSpillDir');
  if (!given || given.value === '') return;
  const own = normalPath(given.value);
  for (const name of DIRECTORIES) {
    const other = name === 'tempResultsSpillDir' ? undefined : model.given(node, name);
    const hit = other && directoriesIn(name, other.value).find((path) => inside(normalPath(path), own));
    if (hit !== undefined) {
      yield finding.error('V-PTH-14', {
        ...locationIn(given),
        en: `The directory ${show(hit)} (${name}) is inside tempResultsSpillDir (${show(given.value)}). The node empties tempResultsSpillDir at every start, which would delete the files in ${show(hit)}`,
        zh: `目录 ${show(hit)}（${name}）位于 tempResultsSpillDir（${show(given.value)}）之内。节点每次启动都会清空 tempResultsSpillDir，上述目录中的文件也会被删除`,
        parameters: [name],
        alias: node.alias,
      });
      return;
    }
  }
  if (own !== '/') return;
  yield finding.error('V-PTH-14', {
    ...locationIn(given),
    en: 'tempResultsSpillDir is emptied at every start, so it must not be the root directory',
    zh: 'tempResultsSpillDir 不能是根目录：节点每次启动都会清空该目录',
    alias: node.alias,
  });
}

function inside(path: string, directory: string): boolean {
  return path === directory || directory === '/' || path.startsWith(`${directory}/`);
}
