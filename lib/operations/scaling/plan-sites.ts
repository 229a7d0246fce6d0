import { RestoreBackupArgs, TakeBackupArgs } from '@/lib/cluster/backup-files/args';
import { hostInstallation } from '@/lib/cluster/installations/args';
import {
  type ClusterContext,
  controllersOf,
  dataHoldersOf,
  type ResolvedInstallation,
} from '@/lib/cluster/records/layout';
import { installedAt, type NodeArgs } from '@/lib/cluster/records/node';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { fileLocations } from '@/lib/cluster/revisions/file-locations';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { agentFor, allNodes, controllersArgs } from '@/lib/cluster/rollout/steps';
import { heldStopStages, releaseStage, stopAgainStages, stopStages } from '@/lib/cluster/rollout/stop-stages';
import { entriesIn } from '@/lib/core/config/edit';
import { removedNodes } from '@/lib/core/topology/change-nodes';
import { oppositeSites } from '@/lib/core/topology/change-sites';
import { documentsWithSites } from '@/lib/core/topology/change-sites-files';
import { hasMajority } from '@/lib/core/topology/majority';
import { isWorker } from '@/lib/core/topology/nodes';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { restoreBackup } from '@/lib/operations/metadata-backup/restore-backup';
import { backupStages } from '@/lib/operations/metadata-backup/stages';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stageOf, stepOn } from '@/lib/runs/steps';
import { awaitGroup } from './await-group';
import type { SiteFacts } from './gather-facts';
import { compareStage, noteStage } from './plan-controllers';
import { like } from './plan-revert-move';
import { unseenStages } from './presence';
import { checkSites, leaveSites, openNewPorts } from './site-actions';
import { type Change, filesStep, keyed, living, livingAfter, recordStep, saveRowsStage } from './steps';

/** Returns the new text of each config file that names a changed node. In a revert, a file may have either form. */
function changedTexts({ documents, nodeChange, after }: Change, { from }: SiteFacts) {
  const was = documentsWithSites(
    documents,
    after.spec,
    oppositeSites(nodeChange, removedNodes(from, nodeChange)),
  );
  return documentsWithSites(documents, from, nodeChange).flatMap((each, at) =>
    each.text === documents[at]?.text && each.text === was[at]?.text
      ? []
      : [{ ...each, was: was[at]?.text ?? '' }],
  );
}

function checkStages({ silent }: Change, { sites }: SiteFacts): PlanStage[] {
  const open = { en: 'Open the new ports in the firewall', zh: '在防火墙中开放新端口' };
  const check = { en: 'Check the new ports and addresses', zh: '检查新端口和地址' };
  const openings = sites.flatMap(({ opens = [], ...at }) =>
    opens.length > 0 ? stepOn(at, openNewPorts, open, { ...at, ports: opens }, 5 * MINUTE) : [],
  );
  const args = { sites: sites.map(({ opens: _, ...at }) => at), silent };
  return [
    ...unseenStages(silent),
    ...stageOf('firewall', open, openings),
    clusterStage(checkSites, check, args, 5 * MINUTE),
  ];
}

export function leaveStep(at: ResolvedInstallation): PlanStep {
  const ports = [at.controller, at.agent].flatMap((node) =>
    node?.start?.service ? [[node.start.service, node.port]] : [],
  );
  const title = { en: `Check that no node runs on ${at.address}`, zh: `确认 ${at.address} 上没有节点在运行` };
  return stepOn(at, leaveSites, title, { ...installedAt(at), ports: Object.fromEntries(ports) }, MINUTE);
}

const RESTORE = { en: 'Restore the controllers’ metadata', zh: '恢复控制节点的元数据' };

/** Puts back the controllers' metadata, which has the old list. Chunks and their metadata stay as they are. */
export function restoreSteps(backups: PlanStep[], stamp?: string): PlanStep[] {
  return backups.flatMap((step) => {
    const args = TakeBackupArgs.parse(step.args);
    const items = args.items.filter(({ kind }) => ['raft', 'dfsMeta', 'sysmgmt'].includes(kind));
    if (!items.some(({ kind }) => kind === 'raft')) return [];
    const restored = RestoreBackupArgs.parse({ ...args, items, stamp: stamp ?? args.id });
    return like(step, restoreBackup, RESTORE, restored);
  });
}

/** Starts these nodes and their agents. Without a majority of the controllers, no leader could start the others. */
export function partialStartStages(context: ClusterContext, nodes: NodeArgs[]): PlanStage[] {
  const agents = nodes.filter(isWorker).flatMap((node) => agentFor(context, node) ?? []);
  const stages = startStages(context, [...nodes, ...agents]);
  return hasMajority(nodes.filter(holdsMetadata).length, controllersOf(context).length)
    ? stages
    : stages.filter(({ key }) => key === 'controllers' || key === 'agents');
}

/** Only the leader can change cluster.cfg, and no data node may start before the group has proved whole. */
function startFromFiles(change: Change, start: PlanStage[], lost: string[], lines: string[]): PlanStage[] {
  const title = { en: 'Check that the Raft group has the new addresses', zh: '确认 Raft 组已使用新地址' };
  const save = saveRowsStage({ ...change, cluster: change.after }, { add: lines, remove: [] });
  return start.toSpliced(
    start.findIndex(({ key }) => key === 'leader') + 1,
    0,
    clusterStage(awaitGroup, title, { ...controllersArgs(livingAfter(change)), lost }, 2 * MINUTE),
    ...(lines.length > 0 ? [keyed('group', save)] : []),
  );
}

/**
 * Plans a change in place, or its revert (docs/adr/093-changing-sites.md). It is recorded while the cluster is
 * stopped, so that routes, certificates and the checks of the start already know the new sites.
 */
export function siteStages(change: Change, facts: SiteFacts): PlanStage[] {
  const { id, at: since, input, cluster, after, documents, baseDir, located, online = [] } = change;
  const { group, lost = [], version = '' } = facts;
  const before = living(change);
  const there = after.installations.filter(({ hostId }) =>
    before.installations.some((at) => at.hostId === hostId),
  );
  const then = { ...contextOf(after), installations: there };
  const record = stage(
    'record',
    { en: 'Record the new ports and addresses', zh: '记录新端口和地址' },
    [recordStep(change)],
    1,
  );
  const [first] = there;
  const reachable = allNodes(before).filter(({ address }) => !lost.includes(address));
  if (facts.isUntouched || !first)
    return [releaseStage(before), ...partialStartStages(before, reachable), record];
  const at = hostInstallation(first);
  const counted = lost.length > 0 ? [] : dataHoldersOf(before).filter(({ alias }) => online.includes(alias));
  const texts = changedTexts(change, facts);
  const settings = { ha: cluster.spec.ha, documents, baseDir, located };
  const backup = backupStages(before, {
    id,
    kind: 'manual',
    consistency: 'stopped',
    version,
    programs: false,
    settings,
    note: '⇄',
  });
  const lines = texts.flatMap(({ kind, text, was }) => {
    const old = entriesIn(kind, was);
    const changed =
      kind === 'cluster.cfg' ? entriesIn(kind, text).filter(({ value }, n) => value !== old[n]?.value) : [];
    return changed.map(({ key, value }) => `${key}=${value}`);
  });
  const held = heldStopStages(before);
  // A Raft group accepts a list only while it runs, so its controllers start alone after the backup.
  const throughGroup = () => [
    ...[
      ...stopStages(before),
      ...stopAgainStages(before),
      ...backup,
      releaseStage(before),
      ...startStages(before, controllersOf(before)),
    ].map((each) => keyed('before', each)),
    ...held.toSpliced(1, 0, saveRowsStage(change, { add: lines, remove: [] })),
  ];
  const files = there.flatMap((each) => {
    const own = fileLocations([each]).flatMap(({ key }) =>
      texts.flatMap(({ kind, ...file }) =>
        file.key === key && !(cluster.spec.ha && kind === 'cluster.cfg')
          ? [{ name: kind, content: file.text }]
          : [],
      ),
    );
    return own.length > 0 ? filesStep(each, own) : [];
  });
  const stopped = { en: 'Check that no node runs', zh: '确认没有节点在运行' };
  const backups = Array.isArray(group)
    ? group.filter((step) => there.some((at) => at.hostId === step.hostId))
    : [];
  const start = startStages(then, undefined, since);
  return [
    ...checkStages(change, facts),
    ...(counted.length > 0
      ? [noteStage({ ...controllersArgs(before), at, nodes: counted, contentsOnly: true })]
      : []),
    ...(group === 'save' ? throughGroup() : [...held, ...(input.undoes && group !== 'files' ? [] : backup)]),
    ...stageOf('switch', { en: 'Update the config files', zh: '更新配置文件' }, files),
    // After the files, because a node that starts from now on has its new site.
    stage('stopped', stopped, there.map(leaveStep)),
    ...stageOf('restore', RESTORE, restoreSteps(backups, id)),
    record,
    releaseStage(then),
    ...(group === 'files' ? startFromFiles(change, start, lost, lines) : start),
    ...(counted.length > 0 || input.undoes
      ? [
          compareStage({
            ...controllersArgs(then),
            at,
            nodes: dataHoldersOf(then),
            ...(counted.length === 0 && { of: input.undoes }),
          }),
        ]
      : []),
  ];
}
