import { hostInstallation } from '@/lib/cluster/installations/args';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { type ClusterContext, nodesIn, type ResolvedInstallation } from '@/lib/cluster/records/layout';
import { installedAt, type NodeArgs } from '@/lib/cluster/records/node';
import { allNodes, nodeStep } from '@/lib/cluster/rollout/steps';
import { counted } from '@/lib/core/text';
import type { LicenceTerms } from '@/lib/inventory/licences/terms';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stageOf, stepOn } from '@/lib/runs/steps';
import type * as Args from './args';
import { inspectLicence } from './inspect-licence';
import type { LicenceEffect } from './predict';
import { recordLicence, replaceLicence } from './replace-licence';
import { updateLicences } from './update-licences';
import { verifyLicences } from './verify-licences';

export interface LicencePlanInput {
  context: ClusterContext;
  licence: { id: string; sha256: string };
  terms: LicenceTerms;
  /** How the licence takes effect on each node, by alias. */
  ways: Map<string, LicenceEffect>;
  /** ISO time of the plan; names the kept files. */
  at: string;
  /** Stages that restart the nodes which need it; empty when none does. */
  restart: PlanStage[];
}

/** Returns the name under which a replaced licence is kept, from an ISO time. */
export function keptName(at: string): string {
  return `dolphindb.lic.${at.slice(0, 19).replaceAll(/[-:]/g, '')}Z`;
}

function inspectStage({ context, licence, terms, ways }: LicencePlanInput): PlanStage[] {
  const answers = ({ alias }: NodeArgs) => !['start', 'refused'].includes(ways.get(alias) ?? 'start');
  const online = [...ways.values()].includes('online');
  const steps = context.installations.flatMap((at) => {
    const node = nodesIn(at).find(answers);
    if (!node) return [];
    const args: Args.InspectLicenceArgs = {
      clusterId: context.owner.clusterId,
      terms,
      licenceId: licence.id,
      sha256: licence.sha256,
      node,
      online,
    };
    const title = {
      en: `Have ${node.alias} read the new licence`,
      zh: `由 ${node.alias} 读取新的授权许可`,
    };
    return [nodeStep(inspectLicence, node, title, args, MINUTE)];
  });
  const title = {
    en: 'Validate the new licence before replacing anything',
    zh: '替换前由服务端读取新的授权许可',
  };
  return stageOf('inspect-licence', title, steps);
}

function replaceStep(at: ResolvedInstallation, { licence, at: time }: LicencePlanInput) {
  const args: Args.ReplaceLicenceArgs = {
    ...installedAt(at),
    licenceId: licence.id,
    sha256: licence.sha256,
    kept: keptName(time),
  };
  const title = {
    en: `Replace ${pathsOf(at).licence} on ${at.address}`,
    zh: `替换 ${at.address} 上的 ${pathsOf(at).licence}`,
  };
  return stepOn(at, replaceLicence, title, args, 2 * MINUTE);
}

function updateStage({ context, terms, ways }: LicencePlanInput): PlanStage[] {
  const all = allNodes(context);
  const nodes = all.filter(({ alias }) => ways.get(alias) === 'online');
  if (nodes.length === 0) return [];
  const args: Args.UpdateLicenceArgs = { clusterId: context.owner.clusterId, terms, nodes, all };
  const title = {
    en: `Load the new licence on ${counted(nodes.length, 'running node')} without a restart`,
    zh: `${nodes.length} 个运行中的节点在线加载，无需重启`,
  };
  return [clusterStage(updateLicences, title, args, 5 * MINUTE)];
}

function lastStages({ context, licence, terms, ways }: LicencePlanInput): PlanStage[] {
  const { clusterId } = context.owner;
  const verify: Args.VerifyLicenceArgs = {
    clusterId,
    terms,
    sha256: licence.sha256,
    nodes: allNodes(context),
    asleep: [...ways].flatMap(([alias, way]) => (way === 'start' ? [alias] : [])),
    installations: context.installations.map(hostInstallation),
  };
  const record: Args.RecordLicenceArgs = { clusterId, licenceId: licence.id };
  const read = { en: 'Verify the licence on every node and host', zh: '从各节点和主机读回授权许可' };
  const keep = { en: 'Save the new licence in Deck’s record of the cluster', zh: '登记为集群的授权许可' };
  return [
    clusterStage(verifyLicences, read, verify, 3 * MINUTE),
    clusterStage(recordLicence, keep, record, MINUTE),
  ];
}

/** Returns the stages that replace a licence: validate on one node per installation, replace the files, update online, restart where needed, verify, record. The restart is checked before the first write. */
export function licenceStages(input: LicencePlanInput): PlanStage[] {
  const { context, restart } = input;
  const files = { en: 'Back up the old licence files and install the new ones', zh: '替换文件并保留旧文件' };
  return [
    ...inspectStage(input),
    ...restart.filter(({ key }) => key === 'check'),
    stage(
      'replace-licence',
      files,
      context.installations.map((at) => replaceStep(at, input)),
    ),
    ...updateStage(input),
    ...restart.filter(({ key }) => key !== 'check'),
    ...lastStages(input),
  ];
}
