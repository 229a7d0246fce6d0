// Applies the config checks to the files that nodes will start with.
import 'server-only';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { documentOf } from '@/lib/cluster/revisions/documents';
import { findingsOf, newErrors, unseenErrors } from '@/lib/cluster/revisions/findings';
import { lastApplied, revisionAt } from '@/lib/cluster/revisions/store';
import type { ConfigDocument } from '@/lib/core/config/document';
import { parseNodes } from '@/lib/core/config/nodes-file';
import { hideSecrets } from '@/lib/core/config/secret-values';
import { parseOwnSite, siteOf } from '@/lib/core/config/site';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { isWorker } from '@/lib/core/topology/nodes';
import { isLaunched } from '@/lib/core/topology/roles';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { isSameNode, nodesThat } from './affected-nodes';
import type { NextStart } from './next-start';
import type { ConfigSource, Sources } from './sources';

/** DolphinDB documents that a node does not start with these errors. */
const FATAL = ['V-FIL-01', 'V-PTH-01', 'V-RES-15', 'V-RES-19', 'V-RES-20'];
/** These may keep it from starting, unless it has started with them before. */
const SUSPECT = [
  'V-FIL-02',
  'V-FIL-03',
  'V-FIL-07',
  'V-FIL-12',
  'V-FIL-15',
  'V-FIL-17',
  'V-FIL-18',
  'V-VAL-01',
  'V-PTH-02',
  'V-PTH-04',
  'V-PTH-08',
  'V-PTH-14',
  'V-PTH-18',
  'V-PTH-19',
  'V-PTH-20',
  'V-TOP-01',
  'V-TOP-02',
  'V-TOP-03',
  'V-TOP-04',
  'V-TOP-05',
  'V-TOP-06',
  'V-TOP-07',
  'V-RES-03',
  'V-RES-04',
  'V-RES-07',
  'V-STR-01',
  'V-STR-02',
  'V-STR-03',
  'V-STR-04',
];
/** These compare several nodes' files, which disagree while controllers are being changed. */
const ACROSS = [
  'V-AGT-01',
  'V-AGT-02',
  'V-AGT-03',
  'V-AGT-04',
  'V-AGT-05',
  'V-AGT-06',
  'V-TOP-15',
  'V-REP-01',
  'V-REP-02',
  'V-REP-03',
];

/** Deck could neither verify nor stop a node that starts under another alias or port than it has, or than the plan gives it. Pure. */
export function identityFindings({ node, settings, config: [file] }: NextStart, plan?: Plan): Finding[] {
  const site = isLaunched(node) ? parseOwnSite(settings.localSite ?? '') : undefined;
  const planned = (plan ? planSteps(plan) : []).flatMap((step) => nodesThat(step, 'starts'));
  const { port } = planned.findLast((each) => isSameNode(each, node)) ?? node;
  if (!site || (site.alias === node.alias && [node.port, port].includes(site.port))) return [];
  return [
    finding.error('CONFIG-IDENTITY', {
      en: `${node.alias} would start under another alias or port. It might not find its data, and Deck would lose track of it.`,
      zh: `${node.alias} 将以其他别名或端口启动，可能找不到原有数据，Deck 也将无法识别该节点。`,
      ...about(node),
      seen: `${file?.path}: localSite=${siteOf(site)}`,
      remedy: {
        en: `Set localSite back to port ${node.port} and alias ${node.alias}, in the listed file or the node’s start command. If the file is in a backup, choose another backup.`,
        zh: `请在所列文件或节点的启动命令中，将 localSite 的端口改回 ${node.port}、别名改回 ${node.alias}。若该文件位于备份中，请选择其他备份。`,
      },
    }),
  ];
}

/** The server empties this directory at every start. Pure. */
export function spillFindings({ node, faults }: NextStart): Finding[] {
  const wiped = faults.filter(({ fault }) => fault === 'wiped').map(({ subject }) => subject);
  if (wiped.length === 0) return [];
  return [
    finding.error('V-PTH-14', {
      en: `${node.alias} empties tempResultsSpillDir at every start, and its data is in that directory.`,
      zh: `${node.alias} 每次启动都会清空 tempResultsSpillDir，而其数据就在该目录中。`,
      ...about(node),
      seen: wiped.join('\n'),
    }),
  ];
}

export interface ConfigCheck {
  version: string | undefined;
  /** The cluster's nodes are those that Deck has stored, and stay so. */
  isSettled: boolean;
}

async function errorsIn(
  sources: Sources,
  start: NextStart,
  file: ConfigSource,
  check: ConfigCheck,
): Promise<Finding[]> {
  const { id, spec } = sources.cluster;
  const { key, text = '', from, path } = file;
  const startedAt = start.record.ran?.startedAt;
  const changed =
    from === 'host' && isLaunched(start.node) && (await sources.scan(start.node)).changed.get(path);
  if (from === 'stored' || (changed && startedAt && changed < startedAt)) return [];
  const lint = (documents: ConfigDocument[]): Finding[] =>
    findingsOf(spec, documents, check.version ? { version: check.version } : {});
  const errors = await sources.once(`lint ${key} ${text}`, async () => {
    const { documents } = await sources.once('applied', () => lastApplied(id));
    return lint([...documents.filter((each) => each.key !== key), documentOf(key, text)]).filter(
      (each) => each.file === key && each.severity === 'error',
    );
  });
  const own = errors.filter(
    ({ alias }) => isLaunched(start.node) || (alias ?? start.node.alias) === start.node.alias,
  );
  const suspect = own.filter(
    ({ rule }) => SUSPECT.includes(rule) || (check.isSettled && ACROSS.includes(rule)),
  );
  const then =
    suspect.length > 0 && (await revisionAt(id, startedAt ? new Date(startedAt * 1000) : new Date()));
  const fatal = own.filter(({ rule }) => FATAL.includes(rule));
  if (!then) return fatal;
  const untried = then.documents.some((each) => each.key === key) ? newErrors : unseenErrors;
  return [...fatal, ...untried(lint(then.documents), suspect)];
}

type Fault = Text & { id: string };

/** Finds files that are valid, but no longer describe the nodes that Deck starts. */
async function strangers(sources: Sources, { node, config, settings, last }: NextStart): Promise<Fault[]> {
  const { id, spec } = sources.cluster;
  const list = config.find(({ key }) => key === 'cluster.nodes')?.text ?? config[0]?.members;
  const listed = list && parseNodes(list).rows.map(({ site }) => site?.alias);
  const faults = (isLaunched(node) ? spec.nodes.filter(isWorker) : [node])
    .filter(({ alias }) => listed && !listed.includes(alias))
    .map(({ alias }) => ({
      id: alias,
      en: `cluster.nodes does not list ${alias}`,
      zh: `cluster.nodes 中没有 ${alias}`,
    }));
  const host = isLaunched(node) && parseOwnSite(settings.localSite ?? '')?.host;
  if (!host || host === node.address || host === 'localhost') return faults;
  const { documents } = await sources.once('applied', () => lastApplied(id));
  const known = [documents.find(({ key }) => key === config[0]?.key)?.text, ...last.command];
  if (known.some((text) => text?.includes(`${host}:${node.port}`))) return faults;
  return [
    ...faults,
    { id: host, en: `localSite has another address, ${host}`, zh: `localSite 的地址已变为 ${host}` },
  ];
}

export async function configFindings(
  sources: Sources,
  start: NextStart,
  check: ConfigCheck,
): Promise<Finding[]> {
  const { node, config } = start;
  const faults = check.isSettled ? await strangers(sources, start) : [];
  for (const file of config) {
    const { key, path, text } = file;
    if (text === undefined) {
      const { documents } = await sources.once('applied', () => lastApplied(sources.cluster.id));
      // A standalone server can run without a file.
      if (documents.some((each) => each.key === key && each.text.trim()))
        faults.push({ id: key, en: `${path} does not exist`, zh: `${path} 不存在` });
      continue;
    }
    for (const { rule, message } of hideSecrets(await errorsIn(sources, start, file, check)))
      faults.push({
        id: `${key} ${rule}`,
        en: `${path}: ${message.en} (${rule})`,
        zh: `${path}：${message.zh}（${rule}）`,
      });
  }
  if (faults.length === 0) return [];
  const listed = faults.slice(0, 3);
  return [
    finding.error('START-CONFIG', {
      en: `${node.alias} may not start or work with its configuration. ${listed.map(({ en }) => en).join('. ')}.`,
      zh: `${node.alias} 可能因配置有误而无法启动或正常工作。${listed.map(({ zh }) => zh).join('。')}。`,
      ...about(node),
      accept: 'word',
      covers: faults.map(({ id }) => id),
      remedy: config.every(({ from }) => from !== 'backup')
        ? { en: 'Correct the file, on its host or in Deck.', zh: '请在主机上或在 Deck 中更正该文件。' }
        : {
            en: 'Correct the file, on its host or in Deck. Do not edit a file in a backup: choose another backup, or confirm, correct the restored file when the start has failed, and resume the run.',
            zh: '请在主机上或在 Deck 中更正该文件。请勿修改备份中的文件：可选择其他备份；或先确认，待启动失败后更正已恢复的文件，再继续执行任务。',
          },
    }),
  ];
}
