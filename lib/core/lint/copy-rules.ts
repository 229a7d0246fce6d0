import { entriesOf } from '@/lib/core/config/cfg';
import { siteOf } from '@/lib/core/config/site';
import { besideIn, type ConfigFile, filesOfKind } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { aboutNode, inFile, locationIn, shown } from './finding-parts';
import { flagOf, type Model, type Process } from './model';

/** Checks that a cluster's files are consistent: V-FIL-06, 11, 13, 14. */
export function copyRules(model: Model): Finding[] {
  return [
    ...differing(model.nodesCopies, model.nodesFile),
    ...differing(model.clusterCopies, model.clusterFile),
    ...ownedByRaft(model),
    ...missingFiles(model),
    ...recommendations(model),
  ];
}

function* differing(copies: readonly ConfigFile[], reference: ConfigFile | undefined): Iterable<Finding> {
  if (!reference) return;
  const content = meaning(reference);
  for (const copy of copies) {
    if (copy.text === reference.text) continue;
    const same = meaning(copy) === content;
    const en = same
      ? `has the same content as ${reference.path} but different formatting`
      : `differs from ${reference.path}. The file must be the same on all controllers`;
    const zh = same
      ? `与 ${reference.path} 内容相同但格式不同`
      : `与 ${reference.path} 内容不一致，所有控制节点上必须相同`;
    const line = firstDifference(copy.text, reference.text);
    yield finding[same ? 'warning' : 'error']('V-FIL-06', {
      ...inFile(copy, line),
      en: `${copy.path} ${en}`,
      zh: `${copy.path} ${zh}`,
    });
  }
}

/** Returns a file's content, ignoring order, comments and whitespace. */
function meaning(file: ConfigFile): string {
  const lines = file.nodes
    ? [
        (file.nodes.header?.columns ?? []).join(','),
        ...file.nodes.rows.map((row) =>
          [row.localSite, row.mode, row.computeGroup ?? '', row.zone ?? ''].join(','),
        ),
      ]
    : file.cfg
      ? entriesOf(file.cfg).map((entry) => `${entry.key}=${entry.value}`)
      : [];
  return lines.sort().join('\n');
}

function firstDifference(a: string, b: string): number {
  let line = 1;
  for (let index = 0; index < a.length && a[index] === b[index]; index++) if (a[index] === '\n') line++;
  return line;
}

function* ownedByRaft({ ha, nodesFile, input }: Model): Iterable<Finding> {
  if (!ha || !nodesFile || !input.files) return;
  yield finding.info('V-FIL-11', {
    ...inFile(nodesFile),
    en: 'A high-availability cluster reads cluster.nodes and cluster.cfg only at its first start. After that, editing the files on the hosts has no effect. Make changes in Deck, which saves them through the leader controller',
    zh: '高可用集群仅在首次启动时读取 cluster.nodes 和 cluster.cfg，之后直接修改主机上的文件不会生效。请在 Deck 中修改，Deck 会通过 leader 保存',
  });
}

function* missingFiles({ tree, rows, controllers, agents }: Model): Iterable<Finding> {
  if (controllers.length === 0 && agents.length === 0) return;
  const beside = besideIn(tree);
  yield* rows
    .filter(({ role, own: file }) => (role === 'controller' || role === 'agent') && !file)
    .map(withoutFile);
  for (const file of filesOfKind(tree, 'controller'))
    for (const kind of ['nodes', 'cluster'] as const) {
      if (beside(file, kind)) continue;
      const name = kind === 'nodes' ? 'cluster.nodes' : 'cluster.cfg';
      yield finding.info('V-FIL-13', {
        ...inFile(file),
        en: `The controller cannot start: there is no ${name} in the directory of ${file.path}`,
        zh: `${file.path} 所在目录中没有 ${name}，该控制节点无法启动`,
      });
    }
}

function withoutFile(node: Process): Finding {
  const name = node.role === 'controller' ? 'controller.cfg' : 'agent.cfg';
  const site = siteOf(node);
  return finding.info('V-FIL-13', {
    ...locationIn(node),
    en: `cluster.nodes lists ${site}, but Deck found no ${name} file that sets localSite to this address`,
    zh: `cluster.nodes 列出了 ${site}，但未找到 localSite 为该值的 ${name}`,
    ...aboutNode(node),
  });
}

const isOn = (value: string) => flagOf({ value }) === true;

/** Values recommended by DolphinDB's deployment tutorial, by file and key. */
const ADVISED: {
  kind: 'controller' | 'cluster';
  key: string;
  good: (value: string) => boolean;
  advice: string;
}[] = [
  { kind: 'controller', key: 'dataSync', good: isOn, advice: '1' },
  { kind: 'cluster', key: 'newValuePartitionPolicy', good: (value) => value === 'add', advice: 'add' },
  { kind: 'cluster', key: 'enableChunkGranularityConfig', good: isOn, advice: 'true' },
  { kind: 'cluster', key: 'maxConnections', good: (value) => Number(value) >= 512, advice: '512' },
];

function* recommendations({ controllers, clusterFile }: Model): Iterable<Finding> {
  const files = [...controllers.map(({ file }) => file), ...(clusterFile ? [clusterFile] : [])];
  for (const file of files) {
    const entries = file.cfg ? entriesOf(file.cfg) : [];
    for (const { kind, key, good, advice } of ADVISED) {
      const entry =
        file.kind === kind || file.kind === 'single'
          ? entries.findLast((item) => item.key === key)
          : undefined;
      if (!entry || entry.value === '' || good(entry.value)) continue;
      yield finding.info('V-FIL-14', {
        ...inFile(file, entry.line),
        en: `${key} is ${shown(key, entry.value)}. DolphinDB's deployment guide recommends ${advice}`,
        zh: `${key} 为 ${shown(key, entry.value)}，部署教程建议为 ${advice}`,
      });
    }
  }
}
