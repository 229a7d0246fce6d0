import { readerStages } from '@/lib/cluster/compatibility/readers/action';
import type { PackageArgs } from '@/lib/cluster/installations/args';
import type { ResolvedInstallation } from '@/lib/cluster/records/layout';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { AppError } from '@/lib/core/errors/errors';
import { WORTH_BYTES } from '@/lib/protocols/ssh/host-to-host-copy';
import type { PlanStage } from '@/lib/runs/plan';
import { clusterStage, MINUTE, stage, stageOf } from '@/lib/runs/steps';
import type { DeployInput } from './deploy-input';
import {
  checkHostStep,
  compareStages,
  configStep,
  type DeployContext,
  engineStep,
  type HostGroup,
  imageStep,
  licenceStep,
  packageStep,
  projectStep,
  unpackStep,
  verifyStep,
} from './deploy-steps';
import { setPassword } from './set-password';

export type { DeployInput } from './deploy-input';

/** More concurrent uploads would only share the same bandwidth. */
const UPLOADS_AT_ONCE = 3;

function packageArgs(pkg: DeployInput['package']): PackageArgs {
  const { id, fileName, version, variant, arch, sha256, sizeBytes, unpackedBytes } = pkg;
  return {
    id,
    fileName,
    version,
    variant,
    ...(arch && { arch }),
    ...(sha256 && { sha256 }),
    ...(sizeBytes !== undefined && { sizeBytes }),
    ...(unpackedBytes !== undefined && { unpackedBytes }),
  };
}

/** Returns the installations grouped by host. */
export function groupByHost(installations: ResolvedInstallation[]): HostGroup[] {
  const addresses = new Map(installations.map(({ hostId, address }) => [hostId, address]));
  return [...addresses].map(([hostId, address]) => ({
    hostId,
    address,
    installations: installations.filter((at) => at.hostId === hostId),
  }));
}

/** Returns the stages that bring the package or the image to the hosts. */
export function distributeStages(context: DeployContext, groups: HostGroup[]): PlanStage[] {
  if (context.input.package.image) {
    const steps = groups.map((group) => imageStep(context, group));
    return [stage('distribute', { en: 'Pull or load the image', zh: '准备镜像' }, steps, UPLOADS_AT_ONCE)];
  }
  const { source, sizeBytes = 0 } = context.input.package;
  const [first, ...others] = groups;
  if (source === 'upload') {
    const title = { en: 'Distribute the package', zh: '分发安装包' };
    if (!first || others.length === 0 || sizeBytes < WORTH_BYTES) {
      const steps = groups.map((group) => packageStep(context, group));
      return [stage('distribute', title, steps, UPLOADS_AT_ONCE)];
    }
    // Deck uploads it only once. The other hosts get it from the first host.
    const sent = stage(
      'send',
      { en: 'Send the package to the first host', zh: '将安装包发送到第一台主机' },
      [packageStep(context, first)],
      1,
    );
    const spread = others.map((group) => packageStep(context, group, first));
    return [sent, stage('distribute', title, spread, UPLOADS_AT_ONCE)];
  }
  const steps = groups.map((group) => packageStep(context, group));
  const title = { en: 'Download the package on every host', zh: '各主机下载安装包' };
  return [stage('distribute', title, steps), ...compareStages(context, groups, steps)];
}

function fileStages(context: DeployContext, groups: HostGroup[]): PlanStage[] {
  const { installations, input } = context;
  const unpack = groups.flatMap((group) =>
    input.package.image ? [] : group.installations.map((each) => unpackStep(context, group, each)),
  );
  // An image includes its own licence.
  const licence = input.licence.id ? installations.map((each) => licenceStep(context, each)) : [];
  const configure = installations.flatMap((each) => [
    configStep(context, each),
    ...projectStep(context, each),
  ]);
  return [
    ...stageOf('unpack', { en: 'Unpack', zh: '解压' }, unpack),
    ...stageOf('licence', { en: 'Install the licence', zh: '安装授权许可' }, licence),
    stage('configure', { en: 'Write the configuration', zh: '写入配置' }, configure),
  ];
}

/** Throws PLAN-NO-URL if hosts must download a package that has no URL. */
export function requireDownloadAddress({ source, url, image }: DeployInput['package']): void {
  if (source === 'upload' || url || image) return;
  throw new AppError('PLAN-NO-URL', {
    en: 'The hosts must download this package, but it has no download URL.',
    zh: '安装包需由主机下载，但未设置下载地址。',
    remedy: {
      en: 'Under Administration → General, set “Base address” to the URL of the DolphinDB download site. Then add this DolphinDB version again on the Packages page, so that the package gets a download URL.',
      zh: '请在“系统管理 → 通用 → 下载”中将“下载基址”设为 DolphinDB 下载站点的 URL，然后在“安装包”页重新添加该版本。',
      targets: ['page settings', 'page packages'],
    },
  });
}

/** Returns the context shared by the steps that handle a package. */
export function deployContext(input: DeployInput, installations: ResolvedInstallation[]): DeployContext {
  const { id: clusterId, name: clusterName } = input.cluster;
  return { input, owner: { clusterId, clusterName }, package: packageArgs(input.package), installations };
}

/**
 * Returns the stages that check the hosts, then install the package, licence and files in these installations.
 * Nothing is started yet. Throws PLAN-NO-URL.
 */
export function installStages(input: DeployInput, installations: ResolvedInstallation[]): PlanStage[] {
  requireDownloadAddress(input.package);
  const context = deployContext(input, installations);
  const groups = groupByHost(installations);
  const checks = groups.flatMap((group) => [
    checkHostStep(context, group),
    ...(input.package.image ? [engineStep(group)] : []),
  ]);
  return [
    stage('check', { en: 'Check the hosts', zh: '检查主机' }, checks),
    ...distributeStages(context, groups),
    ...fileStages(context, groups),
  ];
}

/** Returns the deployment stages: host checks, package, licence, config files, controllers, the password, agents, then data and compute nodes through the leader. Throws PLAN-NO-URL. */
export function deployStages(
  input: DeployInput,
  installations: ResolvedInstallation[],
  setsPassword = false,
): PlanStage[] {
  const context = deployContext(input, installations);
  const starts = startStages(context);
  // The controllers take a password as soon as they have a leader.
  const led = starts.findLastIndex(({ key }) => key === 'controllers' || key === 'leader') + 1;
  return [
    ...installStages(input, installations),
    ...starts.slice(0, led),
    ...(setsPassword
      ? [clusterStage(setPassword, { en: 'Set the password', zh: '设置密码' }, {}, MINUTE)]
      : []),
    ...starts.slice(led),
    stage('verify', { en: 'Verify', zh: '验证' }, [verifyStep(context)], 1),
    ...readerStages(context.owner.clusterId, context, 'deploy'),
  ];
}
