import 'server-only';
import { z } from 'zod';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { versionName } from '@/lib/inventory/packages/name';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import type { Case, Operation } from '../operation';
import { replaces } from '../take-over/owner';
import { ownershipStages } from '../take-over/plan';
import { type Comparison, compareWithHosts, type Update } from './compare';
import { recordScan } from './record-scan';
import { changeText } from './words';

const Input = z.object({ clusterId: z.string().max(64) });
type Input = z.infer<typeof Input>;

const nothing = finding.error('RESCAN-NOTHING', {
  en: 'The cluster matches Deck’s records.',
  zh: '集群与 Deck 的记录一致。',
  remedy: {
    en: 'There is nothing to do. If you have changed a node’s start command, restart the node first.',
    zh: '无需操作。若修改过节点的启动命令，请先重启该节点。',
  },
});

const olderBackups = finding.warning('RESCAN-BACKUPS', {
  en: 'Earlier metadata backups hold the old paths or the Raft group’s old node list, so Deck may not be able to restore them. Table backups are not affected.',
  zh: '此前的元数据备份记录的是旧路径或 Raft 组的旧节点列表，Deck 可能无法恢复。库表备份不受影响。',
  remedy: { en: 'Take a metadata backup after this run.', zh: '请在本任务完成后备份元数据。' },
});

function dataFindings({ changes }: Update): Finding[] {
  const aliases = changes
    .filter(({ what, after }) => what === 'home' || (what === 'site' && !after))
    .map(({ subject }) => subject);
  if (aliases.length === 0) return [];
  return [
    finding.warning('RESCAN-DATA', {
      en: `These nodes have left the cluster or have another home directory: ${aliases.join(', ')}. Deck will no longer look after their old files.`,
      zh: `以下节点已离开集群或更换了主目录：${aliases.join('、')}。Deck 将不再管理其原有文件。`,
      accept: 'read',
      covers: aliases,
      remedy: { en: 'Check that the cluster still has all its data.', zh: '请确认集群的数据仍然完整。' },
    }),
  ];
}

const neighbour = ({ name }: { name: string }): Finding =>
  finding.warning('RESCAN-SHARED', {
    en: `${name} shares a host whose address changes, so Deck will look for its nodes at the new address too.`,
    zh: `${name} 也使用地址变更的主机，Deck 将同样在新地址查找其节点。`,
    remedy: {
      en: `If ${name} is deployed, scan it next, so that Deck can sign in to it there.`,
      zh: `若 ${name} 已部署，请随后重新扫描它，以便 Deck 在新地址登录。`,
    },
  });

function validate({ cluster, facts: { findings, update } }: Case<Input, Comparison>): Finding[] {
  if (!update) return findings;
  const { changes, diffs, unmarked, neighbours } = update;
  if (changes.length + diffs.length === 0) return [nothing, ...findings];
  const owners = unmarked.flatMap(({ marker }) =>
    marker && marker.cluster.id !== cluster.id ? marker.cluster.name : [],
  );
  const outdates = changes.some(
    ({ what }) => ['home', 'config', 'binaries'].includes(what) || (what === 'site' && cluster.spec.ha),
  );
  return [
    ...(owners.length > 0 ? [replaces(owners)] : []),
    ...dataFindings(update),
    ...(outdates ? [olderBackups] : []),
    ...neighbours.map(neighbour),
    ...findings,
  ];
}

/** Brings Deck's records in line with a cluster that was changed by hand. It changes no node. */
export const rescan: Operation<Input, Comparison, { diffs: DocumentDiff[] }> = {
  kind: 'rescan',
  // For administrators, because it decides where DolphinDB's password may go.
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop'], role: 'administrator' },
  checksLogins: true,
  help: {
    summary: { en: 'Update Deck’s records after changes made by hand', zh: '手工变更后更新 Deck 的记录' },
    notes:
      'Follows node addresses, ports, paths, hosts and the version, and changes no node. If a host’s SSH address has changed, call `updateHost` first. For administrators only.',
  },
  example: {},
  outcome: {
    changes: {
      en: 'Deck’s records follow what runs on the hosts.',
      zh: '按主机上的实际情况更新 Deck 的记录。',
    },
    back: { en: 'Undo your changes on the hosts, and scan again.', zh: '在主机上撤销改动后重新扫描。' },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'Deck’s records now match the hosts.', zh: 'Deck 的记录已与主机一致。' },
    links: [to.overview],
  },
  family: 'none',
  actions: [recordScan],
  input: Input,
  title: ({ cluster: { name } }) => ({ en: `Scan ${name} again`, zh: `重新扫描 ${name}` }),
  gatherFacts: compareWithHosts,
  validate,
  show: ({ facts }) => ({ diffs: facts.update?.diffs ?? [] }),
  summary({ facts: { update } }) {
    const files = update?.diffs.map(({ key }) => key) ?? [];
    const adopted = { en: `Deck adopts ${files.join(', ')}`, zh: `Deck 采纳 ${files.join('、')}` };
    const lines = [...(update?.changes.map(changeText) ?? []), ...(files.length > 0 ? [adopted] : [])];
    return {
      changes: {
        en: lines.map(({ en }) => `${en}.`).join(' '),
        zh: lines.map(({ zh }) => `${zh}。`).join(''),
      },
    };
  },
  plan({ facts: { update } }) {
    if (!update) return [];
    const { digest, version, variant, after, unmarked } = update;
    const pkg = { id: '', fileName: versionName(update), version, variant };
    return [
      clusterStage(
        recordScan,
        { en: 'Update Deck’s records', zh: '更新 Deck 的记录' },
        { digest },
        10 * MINUTE,
      ),
      ...ownershipStages(
        contextOf(after),
        pkg,
        unmarked.map(({ at }) => at),
      ),
    ];
  },
};
