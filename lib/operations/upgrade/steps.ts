import { readerStages } from '@/lib/cluster/compatibility/readers/action';
import { hostInstallation, type NewProgramsArgs } from '@/lib/cluster/installations/args';
import {
  agentsOf,
  type ClusterContext,
  dataHoldersOf,
  ledOf,
  type ResolvedInstallation,
} from '@/lib/cluster/records/layout';
import { installedAt } from '@/lib/cluster/records/node';
import { settleStage } from '@/lib/cluster/rollout/rounds';
import { controllersArgs } from '@/lib/cluster/rollout/steps';
import type { Text } from '@/lib/core/text';
import { saveEdits } from '@/lib/operations/custom-files/keep-edits';
import { type DeployContext, type HostGroup, zipOf } from '@/lib/operations/deploy/deploy-steps';
import type { Placement } from '@/lib/operations/plugins/plan';
import type { PlanStage, PlanStep } from '@/lib/runs/plan';
import { clusterStage, clusterStep, MINUTE, stage, stepOn } from '@/lib/runs/steps';
import { checkUpgradeHost } from './actions/check-upgrade';
import { probeData } from './actions/probe-data';
import { noteData, recordUpgrade } from './actions/record-data-state';
import { replacePrograms } from './actions/replace-programs';
import { restoreBinaries } from './actions/restore-binaries';
import { unpackNew } from './actions/unpack-new';
import { verifyUpgrade } from './actions/verify-upgrade';
import type {
  CheckUpgradeArgs,
  NoteDataArgs,
  OldProgramsArgs,
  ProbeDataArgs,
  RecordUpgradeArgs,
  UpgradeScriptArgs,
  VerifyUpgradeArgs,
} from './args';
import type { EditedFiles } from './checks/edited-files';
import type { PluginFacts } from './checks/plugins';
import { checkUpgradeScript } from './vendor-script/check-upgrade-script';
import { runUpgradeScript } from './vendor-script/run-upgrade-script';

/** Context shared by all steps of an upgrade. */
export interface UpgradeContext extends DeployContext {
  upgradeId: string;
  edits?: EditedFiles[] | undefined;
  plugins?: PluginFacts | undefined;
  /** The uploaded plugins to install. */
  placements: Placement[];
  /** The disk space that an installation needs. */
  roomFor(at: ResolvedInstallation): Pick<CheckUpgradeArgs, 'needBytes' | 'base'>;
}

const locationOf = ({ number, address, dir }: ResolvedInstallation) =>
  number > 1 ? `${address}:${dir}` : address;

const titled = (at: ResolvedInstallation, en: string, zh: string): Text => ({
  en: `${en} ${locationOf(at)}`,
  zh: `在 ${locationOf(at)} 上${zh}`,
});

/** Inspects one installation before anything changes. */
export function checkStep(
  { owner, package: pkg, roomFor }: UpgradeContext,
  at: ResolvedInstallation,
): PlanStep {
  const location = { dir: at.dir, ...(at.project && { project: at.project }) };
  const args: CheckUpgradeArgs = { ...owner, ...location, package: pkg, ...roomFor(at) };
  return stepOn(at, checkUpgradeHost, titled(at, 'Check', '检查'), args, 2 * MINUTE);
}

/** Returns the step arguments for one installation's new binaries. */
export function newPrograms(context: UpgradeContext, at: ResolvedInstallation): NewProgramsArgs {
  const group = {
    hostId: at.hostId,
    address: at.address,
    installations: context.installations.filter(({ hostId }) => hostId === at.hostId),
  };
  return { ...context.owner, ...installedAt(at), zip: zipOf(context, group), package: context.package };
}

/** Unpacks the package beside the running binaries. */
export function unpackStep(context: UpgradeContext, at: ResolvedInstallation): PlanStep {
  const title = titled(at, 'Unpack on', '解压');
  return stepOn(at, unpackNew, title, newPrograms(context, at), 10 * MINUTE);
}

/** Returns the step that saves an installation's edited files, if it has any. */
export function saveEditsStep({ edits = [] }: UpgradeContext, at: ResolvedInstallation): PlanStep[] {
  const found = edits.find(({ hostId, args }) => hostId === at.hostId && args.dir === at.dir);
  const title = titled(at, 'Save edited files on', '保存已修改的文件');
  return found ? [stepOn(at, saveEdits, title, found.args, 60 * MINUTE)] : [];
}

export function replaceStep(context: UpgradeContext, at: ResolvedInstallation): PlanStep {
  const title = titled(at, 'Replace the binaries on', '替换程序');
  return stepOn(at, replacePrograms, title, newPrograms(context, at), 10 * MINUTE);
}

/** Reverts Deck's installation record after the old binaries are restored. */
export function oldProgramsStep(
  { owner }: ClusterContext,
  at: ResolvedInstallation,
  version: string,
  upgradeId: string,
): PlanStep {
  const args: OldProgramsArgs = { ...owner, ...installedAt(at), version, upgradeId };
  const title = titled(at, 'Verify the old binaries on', '核对旧程序');
  return stepOn(at, restoreBinaries, title, args, 3 * MINUTE);
}

/** Verifies the versions, executables and nodes of the whole cluster. */
export function verifyVersionStage(context: ClusterContext, version: string): PlanStage {
  const args: VerifyUpgradeArgs = {
    ...controllersArgs(context),
    nodes: [...agentsOf(context), ...ledOf(context)],
    version,
    installations: context.installations.map(hostInstallation),
  };
  const title = { en: `Verify version ${version} on every node`, zh: `确认所有节点均为 ${version} 版本` };
  const step = clusterStep(verifyUpgrade, title, args, 3 * MINUTE);
  return stage('verify', { en: 'Verify', zh: '验证' }, [step], 1);
}

/** Returns the data nodes and Deck's own database for probing an upgrade; undefined if there is no data node. */
function probeOf(context: ClusterContext, upgradeId: string): NoteDataArgs['probe'] {
  const nodes = dataHoldersOf(context);
  if (nodes.length === 0) return undefined;
  return { nodes, database: `dfs://deck_probe_${upgradeId.replaceAll(/\W/g, '').slice(-8)}` };
}

/**
 * Writes, reads and drops a temporary database, and reads the tables that were readable before. No stages if there
 * is no data node.
 */
export function probeStages(context: ClusterContext, upgradeId: string): PlanStage[] {
  const probe = probeOf(context, upgradeId);
  if (!probe) return [];
  const args: ProbeDataArgs = { clusterId: context.owner.clusterId, ...probe, upgradeId };
  const title = { en: 'Test writing and reading', zh: '读写验证' };
  return [clusterStage(probeData, title, args, 3 * MINUTE)];
}

function noteStage(context: UpgradeContext, when: NoteDataArgs['when']): PlanStage {
  const args: NoteDataArgs = {
    ...controllersArgs(context),
    upgradeId: context.upgradeId,
    when,
    optional: when === 'before',
    ...(when === 'before' && { probe: probeOf(context, context.upgradeId) }),
  };
  const title =
    when === 'before'
      ? { en: 'Record the state of the databases before the upgrade', zh: '记录升级前的数据状态' }
      : { en: 'Record the state of the databases after the upgrade', zh: '记录升级后的数据状态' };
  const step = clusterStep(noteData, title, args, 3 * MINUTE);
  return stage(`note-${when}`, title, [{ ...step, key: `note-data-${when}` }], 1);
}

/** Updates the upgrade's state in Deck. */
export function recordStage(
  upgradeId: string,
  state: RecordUpgradeArgs['state'],
  more: Pick<RecordUpgradeArgs, 'packageId'> = {},
): PlanStage {
  const args: RecordUpgradeArgs = { upgradeId, state, ...more };
  const title = { en: 'Record the result', zh: '登记结果' };
  const step = clusterStep(recordUpgrade, title, args, MINUTE);
  if (state !== 'rolling-back') return stage('record-upgrade', title, [step], 1);
  const begun = { en: 'Start the rollback', zh: '开始回退' };
  return stage('begin-rollback', begun, [{ ...step, title: begun, key: 'begin-rollback' }], 1);
}

/** Returns the checks before the stop and after the start, and the final record stage. */
export function verifyStages(
  context: UpgradeContext,
  version: string,
): [PlanStage[], PlanStage[], PlanStage[]] {
  return [
    [noteStage(context, 'before')],
    [verifyVersionStage(context, version), settleStage(context), ...probeStages(context, context.upgradeId)],
    [
      noteStage(context, 'after'),
      ...readerStages(context.owner.clusterId, context, 'upgrade'),
      recordStage(context.upgradeId, 'verify-needed'),
    ],
  ];
}

/** Whether `upgrade.sh` downloads the package or uses a local one. */
export type ScriptMode = UpgradeScriptArgs['mode'];

/** Slower than any download that is worth waiting for while the cluster is down. */
const SLOW_BYTES_PER_MS = 200;
const UNKNOWN_PACKAGE_BYTES = 200e6;

/** Offline, all installations on a host use the zip that was sent there. Online, each keeps its own download. */
function argsFor(context: UpgradeContext, mode: ScriptMode, at: ResolvedInstallation): UpgradeScriptArgs {
  const installations =
    mode === 'online' ? [at] : context.installations.filter(({ hostId }) => hostId === at.hostId);
  const group: HostGroup = { hostId: at.hostId, address: at.address, installations };
  return { ...context.owner, ...installedAt(at), mode, zip: zipOf(context, group), package: context.package };
}

/** Checks one installation's script, and in online mode the download, before anything changes. */
export function checkScriptStep(
  context: UpgradeContext,
  mode: ScriptMode,
  at: ResolvedInstallation,
): PlanStep {
  const title = { en: `Check upgrade.sh on ${locationOf(at)}`, zh: `检查 ${locationOf(at)} 上的 upgrade.sh` };
  return stepOn(at, checkUpgradeScript, title, argsFor(context, mode, at), 2 * MINUTE);
}

/** Replaces the binaries with `upgrade.sh`. */
export function runScriptStep(context: UpgradeContext, mode: ScriptMode, at: ResolvedInstallation): PlanStep {
  const title = { en: `Run upgrade.sh on ${locationOf(at)}`, zh: `在 ${locationOf(at)} 上执行 upgrade.sh` };
  const download =
    mode === 'online'
      ? Math.ceil((context.package.sizeBytes ?? UNKNOWN_PACKAGE_BYTES) / SLOW_BYTES_PER_MS)
      : 0;
  return stepOn(at, runUpgradeScript, title, argsFor(context, mode, at), 15 * MINUTE + download);
}
