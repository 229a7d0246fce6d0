import { isClusterOnly, parameter } from '@/lib/core/config/catalogue';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { isLoopback } from './addresses';
import { inFile, locationIn } from './finding-parts';
import type { Model, Process } from './model';
import { ownSite } from './node-row-rules';
import { isDataDir, normalPath } from './path-rules';

/** Checks what is special to dolphindb.cfg: V-FIL-08 and 12, V-PTH-01 and 14, and the form of `localSite`. */
export function* standaloneRules(model: Model): Iterable<Finding> {
  for (const node of model.processes) {
    if (node.own?.entries.has('localSite')) yield* ownSite(node.own);
    yield* entryFindings(node);
    yield* spillOverHome(model, node);
  }
}

function* entryFindings({ own, alias }: Process): Iterable<Finding> {
  for (const { key, qualifier, name, value, line } of own?.entries.values() ?? []) {
    const location = inFile(own?.file, line);
    if (qualifier !== undefined)
      yield finding.warning('V-FIL-08', {
        ...location,
        en: `${show(key)} has a node alias as a prefix, which dolphindb.cfg does not use`,
        zh: `${show(key)} 带有节点别名前缀，dolphindb.cfg 不使用这种写法`,
        remedy: { en: `Change to ${show(name)}`, zh: `改为 ${show(name)}` },
      });
    else if (isClusterOnly(name))
      yield finding.warning('V-FIL-08', {
        ...location,
        en: `${name} is for clusters, not for a standalone server`,
        zh: `${name} 用于集群，不适用于单节点`,
        remedy: { en: 'Remove the line from dolphindb.cfg', zh: '请从 dolphindb.cfg 中删除该行' },
      });
    else if (name === 'mode' && value !== 'single')
      yield finding.error('V-FIL-12', {
        ...location,
        en: `mode must be single in dolphindb.cfg, not ${show(value)}`,
        zh: `dolphindb.cfg 中 mode 应为 single，当前为 ${show(value)}`,
        remedy: { en: 'Change to mode=single', zh: '改为 mode=single' },
      });
    else if (value.includes('<ALIAS>') && (isDataDir(name) || parameter(name)?.type === 'path'))
      // DolphinDB documents the error only for volumes.
      yield finding[name === 'volumes' ? 'error' : 'warning']('V-PTH-01', {
        ...location,
        en: `${name} contains the <ALIAS> placeholder, which is for clusters, not for dolphindb.cfg`,
        zh: `${name} 含有 <ALIAS> 占位符，该占位符用于集群，不适用于 dolphindb.cfg`,
        remedy: {
          en: `Write the path in full. The server’s alias is ${show(alias)}`,
          zh: `请写出完整路径，该节点的别名为 ${show(alias)}`,
        },
      });
  }
}

/** By default the data is stored among the binaries, where no setting names it. */
function* spillOverHome(model: Model, node: Process): Iterable<Finding> {
  const given = model.given(node, 'tempResultsSpillDir');
  if (!given?.value) return;
  const spill = normalPath(given.value);
  const inHome = ['storage', 'dfsMeta', 'log', 'sysmgmt'].flatMap((name) => [name, `${node.alias}/${name}`]);
  const installed = (model.input.installDirs ?? []).flatMap((dir) =>
    inHome.map((name) => normalPath(`${dir}/server/${name}`)),
  );
  const isHomeOrAbove = /^(\.\.(\/|$))*$/.test(spill);
  if (!isHomeOrAbove && ![...inHome, ...installed].some((path) => `${path}/`.startsWith(`${spill}/`))) return;
  yield finding.error('V-PTH-14', {
    ...locationIn(given),
    en: `tempResultsSpillDir is emptied at every start, but ${show(given.value)} holds the server’s own files`,
    zh: `tempResultsSpillDir 在每次启动时都会被清空，但 ${show(given.value)} 中存放着节点自身的文件`,
  });
}

/** Checks the servers of one tree against each other: V-TOP-03. `localhost` does not tell which host is meant. */
export function* sharedAddresses(servers: readonly Model[]): Iterable<Finding> {
  const nodes = servers.flatMap(({ processes }) => processes).filter(({ host }) => !isLoopback(host));
  for (const [address, [first, ...others]] of groupBy(
    nodes,
    ({ host, port }) => `${host.toLowerCase()}:${port}`,
  ))
    for (const node of others)
      yield finding.error('V-TOP-03', {
        ...locationIn(node),
        en: `The address ${show(address)} is already used in ${first.file}`,
        zh: `${show(address)} 已在 ${first.file} 中使用`,
      });
}
