// Keeps the Raft group of a halted rehearsal or switch, with everything that was written to it.
import 'server-only';
import { askLeader } from '@/lib/cluster/installations/sessions/leader';
import { controllersOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { losesMajority, majorityLost } from '@/lib/core/topology/change-nodes-gone';
import { inheritedOptions } from '@/lib/operations/deploy/options/deployed';
import { ASK_MS } from './findings';
import type { SetupFacts } from './gather-facts';
import { outdatedServices } from './outdated-services';
import { goneForGood, peerFindings, presenceOf } from './presence';
import { changedCluster } from './target-cluster';
import { findUnfinishedChange } from './unfinished-change';

const cannotFinish = (): AppError =>
  new AppError('SETUP-NOT-FINISHABLE', {
    en: 'There is no high availability to keep. Either the new controllers were never complete, or the return to the single controller has begun, or the change is over.',
    zh: '没有可保留的高可用：新控制节点尚未就绪，或已开始回退到单控制节点，或该变更已结束。',
    remedy: {
      en: 'If the Maintenance → Scaling page shows an unfinished change, resume or revert it there.',
      zh: '如果“运维 → 扩缩容”页显示有未完成的变更，请在该页继续执行或撤回。',
      targets: ['page scaling'],
    },
  });

const staysDown = (host: string): Finding =>
  finding.warning('SETUP-WITHOUT-HOST', {
    en: `Deck finishes the switch without ${host}, whose nodes stay down.`,
    zh: `Deck 将在没有 ${host} 的情况下完成切换，该主机的节点保持停止。`,
    host,
    accept: 'read',
    remedy: { en: 'Afterwards, bring the host back or replace it.', zh: '完成后，请恢复或替换该主机。' },
  });

/** Throws SETUP-NOT-FINISHABLE. */
export async function gatherFinish(cluster: ResolvedCluster, origin: string): Promise<SetupFacts> {
  const half = await findUnfinishedChange(cluster.id);
  if (!half?.canFinish || ![half.origin, half.runId].includes(origin)) throw cannotFinish();
  const { nodeChange } = half;
  const joining = half.hosts.filter(({ id }) => !cluster.hosts.some((host) => host.id === id));
  const after = changedCluster(cluster, nodeChange, half.hosts);
  // A joining host cannot be declared lost, because it is not in the cluster yet.
  const [declared, presences, { leader }] = await Promise.all([
    goneForGood(cluster),
    Promise.all(joining.map(({ address }) => presenceOf(after, address))),
    askLeader(controllersOf(after), ASK_MS),
  ]);
  const silent = [
    ...declared,
    ...joining.flatMap(({ address }, at) => (presences[at] === 'there' ? [] : address)),
  ];
  const arriving = nodeChange.add.filter(({ host }) => !silent.includes(host));
  return {
    cluster,
    nodeChange,
    joining,
    silent,
    documents: (await lastApplied(cluster.id)).documents,
    moves: [],
    leader: leader?.alias,
    finish: { of: half.origin, isCompared: half.isCompared },
    prepared: await inheritedOptions(cluster, after, arriving),
    outdatedServices: await outdatedServices(cluster, after, silent),
    findings: losesMajority(after.spec, silent)
      ? [majorityLost(after.spec, silent)]
      : [...(await peerFindings(after, silent)), ...silent.map(staysDown)],
  };
}
