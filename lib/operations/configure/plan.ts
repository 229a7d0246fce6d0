import { type ClusterContext, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { RecordRevisionArgs } from '@/lib/cluster/revisions/args';
import { isGroupKey } from '@/lib/cluster/revisions/documents';
import { type FileLocation, ownedFiles } from '@/lib/cluster/revisions/file-locations';
import type { OnlineOffer } from '@/lib/cluster/revisions/types';
import { type ReloadArgs, reloadConfig } from '@/lib/cluster/rollout/reload-config';
import { controllersArgs, nodeStep } from '@/lib/cluster/rollout/steps';
import { shownValue } from '@/lib/core/config/secret-values';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stageOf, stepOn } from '@/lib/runs/steps';
import type * as Args from './args';
import { readBack } from './read-back';
import { recordRevision } from './record-revision';
import { replaceFile } from './replace-file';
import { saveGroupConfig } from './save-group-config';
import { setOnlineAction } from './set-online';
import { verifyBase } from './verify-base';

/** A config file's content before and after the change. */
export interface DocumentChange {
  key: string;
  base: string;
  text: string;
}

/** A file on a host, with its content before and after the change. */
export type FileChange = DocumentChange & FileLocation;

export interface Writing {
  context: ClusterContext;
  ha: boolean;
  revision: { id: string; number: number };
  changes: DocumentChange[];
  /** The hosts' copies of Raft-owned files, which are updated too. The group ignores them. */
  copies: FileChange[];
  /** Nodes that still run with the old values after the change. */
  restart: string[];
  /** Those of them that get their new values later in the run. */
  online?: string[];
  /** ISO time of the plan. */
  at: string;
}

/** Rechecking the files and resolving a lost response may both have to wait for a leader election. */
const GROUP_MS = 4 * MINUTE;
const FILE_MS = 2 * MINUTE;

/** Returns the stages that recheck the files, save them through the leader or replace them (keeping the old ones), read them back and record the revision. */
export function writeStages(writing: Writing): PlanStage[] {
  const { context, ha, revision, changes, restart } = writing;
  const { clusterId } = context.owner;
  const of = controllersArgs(context);
  const group = changes.flatMap(({ key, ...texts }) => (ha && isGroupKey(key) ? [{ key, ...texts }] : []));
  const owned = ownedFiles(context.installations, ha);
  const files = changes
    .flatMap((change) => owned.filter(({ key }) => key === change.key).map((at) => ({ ...at, ...change })))
    .concat(writing.copies);
  const touched: Args.TouchedArgs = {
    ...of,
    group,
    files: files.map(({ key, hostId, host, path, base, text }) => {
      return { key, hostId, host, path, baseHash: sha256(base), textHash: sha256(text) };
    }),
  };
  const backup = `${writing.at.replace(/[-:]|\.\d+/g, '')}-r${revision.number}`;
  const replace = ({ key, hostId, host, path, base, text }: FileChange): PlanStep => {
    const args: Args.ReplaceFileArgs = { clusterId, key, path, backup, baseHash: sha256(base), text };
    const title = { en: `Write ${path} on ${host}`, zh: `在 ${host} 上写入 ${path}` };
    const step = stepOn({ hostId, address: host }, replaceFile, title, args, FILE_MS);
    return { ...step, key: `${step.key}:${path}` };
  };
  const keys = group.map(({ key }) => key).join(', ');
  const save = { en: `Save ${keys} through the leader`, zh: `通过 leader 保存 ${keys}` };
  const write = { en: 'Write the files on the hosts', zh: '写入各主机上的文件' };
  const reload = { en: 'Reload cluster.cfg on the controller', zh: '让控制节点重新读取 cluster.cfg' };
  const reloads = files
    .filter(({ key }) => !ha && key === 'cluster.cfg')
    .slice(0, 1)
    .map(({ path, base, text }): ReloadArgs => ({ ...of, saved: { path, base, text } }));
  const verify = {
    en: 'Check that the configuration has not changed since this plan was reviewed',
    zh: '确认预览之后没有变化',
  };
  const readTitle = { en: 'Read back and compare', zh: '读回并比对' };
  const record = { en: `Record revision ${revision.number}`, zh: `记录修订 ${revision.number}` };
  const recorded: RecordRevisionArgs = {
    clusterId,
    revisionId: revision.id,
    number: revision.number,
    restart,
    ...(writing.online?.length ? { online: writing.online } : {}),
  };
  return [
    clusterStage(verifyBase, verify, touched, GROUP_MS),
    ...(group.length > 0
      ? [clusterStage(saveGroupConfig, save, { ...of, documents: group }, GROUP_MS, 'save-group')]
      : []),
    ...stageOf('save-files', write, files.map(replace)),
    ...reloads.map((args) => clusterStage(reloadConfig, reload, args, GROUP_MS, 'reload')),
    clusterStage(readBack, readTitle, touched, GROUP_MS),
    clusterStage(recordRevision, record, recorded, GROUP_MS, 'record'),
  ];
}

/** Returns the stage that sets values in running nodes, if there is anything to set. */
export function onlineStages(context: ClusterContext, offers: OnlineOffer[]): PlanStage[] {
  const steps = context.installations.flatMap(nodesIn).flatMap((node) => {
    const settings = offers.filter(({ aliases }) => aliases.includes(node.alias));
    return settings.length > 0 ? [onlineStep(context.owner.clusterId, node, settings, true)] : [];
  });
  const title = { en: 'Set values on running nodes', zh: '在运行中的节点上设置参数' };
  return stageOf('set-online', title, steps);
}

/** Returns the step that sets values in one running node. */
export function onlineStep(
  clusterId: string,
  node: NodeArgs,
  settings: { name: string; value: string }[],
  stored: boolean,
): PlanStep {
  const values = settings.map(({ name, value }) => ({ name, value }));
  const args: Args.SetOnlineArgs = { clusterId, node, settings: values, stored };
  const names = values.map(({ name, value }) => `${name}=${shownValue(name, value)}`).join(', ');
  const title = { en: `Set ${names} on ${node.alias}`, zh: `在 ${node.alias} 上设置 ${names}` };
  return nodeStep(setOnlineAction, node, title, args, FILE_MS);
}
