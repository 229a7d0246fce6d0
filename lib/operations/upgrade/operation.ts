import 'server-only';
import { z } from 'zod';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { type Finding, isQuestion, type Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Text } from '@/lib/core/text';
import { versionName } from '@/lib/inventory/packages/name';
import { backupPaths } from '@/lib/operations/metadata-backup/paths';
import { about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { PlanStage } from '@/lib/runs/plan';
import { to } from '@/lib/runs/result';
import type { ReviewContext } from '@/lib/runs/review-context';
import { json } from '@/lib/runs/store';
import type { Case, Operation } from '../operation';
import { checkPlugins } from './actions/check-plugins';
import { checkUpgradeHost } from './actions/check-upgrade';
import { probeData } from './actions/probe-data';
import { noteData, recordUpgrade } from './actions/record-data-state';
import { replacePrograms } from './actions/replace-programs';
import { unpackNew } from './actions/unpack-new';
import { verifyUpgrade } from './actions/verify-upgrade';
import { checkRolling, checkUpgrade } from './checks/all';
import { editFindings, outsideFindings } from './checks/edited-files';
import type { UpgradeFacts } from './checks/facts';
import { type Gathered, gather } from './checks/gather';
import { gatherRolling } from './checks/gather-cluster';
import { pluginChecks } from './checks/plugins';
import { lastReplicaChecks, type RollingFacts, rollingRules } from './checks/rolling';
import { requireMethod, runtimeChecks } from './checks/runtime';
import { type UpgradeInput, upgradeStages } from './plan';
import { rollingStages } from './plan-rolling';
import { upgradePolicy } from './policy';
import { requireNoneOpen } from './queries';
import { describeUpgrade, insertUpgrade } from './record';
import { Id, UpgradeMethod } from './schemas';
import { scriptModeOf } from './vendor-script/check-script';
import { checkUpgradeScript } from './vendor-script/check-upgrade-script';
import { runUpgradeScript } from './vendor-script/run-upgrade-script';

const Input = z.object({ clusterId: Id, packageId: Id, method: UpgradeMethod });
type Input = z.infer<typeof Input>;

interface Facts extends Gathered {
  fromPackageId: string;
  /** Facts that only a rolling upgrade needs. */
  rolling?: RollingFacts;
}
type UpgradeCase = Case<Input, Facts>;

/** Returns an upgrade's title. */
export function titleOf({ name }: ResolvedCluster, method: UpgradeMethod, { from, to }: UpgradeFacts): Text {
  const old = versionName(from);
  const next = versionName(to);
  return method === 'rolling'
    ? {
        en: `Rolling upgrade of ${name} from ${old} to ${next}`,
        zh: `将 ${name} 从 ${old} 滚动升级到 ${next}`,
      }
    : { en: `Upgrade ${name} from ${old} to ${next}`, zh: `将 ${name} 从 ${old} 升级到 ${next}` };
}

/** Plans an upgrade according to its method. Throws PLAN-NO-URL. */
export const stagesOf = (input: UpgradeInput): PlanStage[] =>
  input.method === 'rolling' ? rollingStages(input) : upgradeStages(input);

/** Builds a finding that the user accepts by typing the cluster name. */
export const confirmByName = (message: Text & Pick<Question, 'routine'>, why?: Text) =>
  finding.warning('UPGRADE-CONFIRM', { ...message, accept: 'word', ...(why && { why }) });

async function gatherFacts(
  cluster: ResolvedCluster,
  { clusterId, packageId, method }: Input,
  context: ReviewContext,
): Promise<Facts> {
  requireMethod(cluster.spec, method);
  await requireNoneOpen(clusterId);
  const { package: from } = await db().cluster.findUniqueOrThrow({
    where: { id: clusterId },
    include: { package: true },
  });
  if (!from)
    throw new AppError('UPGRADE-NO-VERSION', {
      en: 'Deck does not know which package this cluster runs.',
      zh: 'Deck 不知道该集群使用的安装包。',
    });
  const { id: fromPackageId, version, variant } = from;
  const isRolling = method === 'rolling';
  const known = await gather(
    cluster,
    { version, variant },
    packageId,
    await backupPaths(clusterId),
    context,
    isRolling,
  );
  const rolling = isRolling && { rolling: await gatherRolling(cluster, known.seen) };
  return { ...known, fromPackageId, ...rolling };
}

function validate({ cluster, input: { method }, facts }: UpgradeCase): Finding[] {
  const { containerized = false } = cluster;
  const { seen, rolling } = facts;
  const runtime = runtimeChecks({ containerized, image: facts.package.image ?? false, method });
  const files = [
    ...pluginChecks(facts.plugins, method === 'script-online'),
    ...editFindings(facts.edits),
    ...outsideFindings(cluster.installations, facts.settings),
  ];
  if (rolling)
    return [
      ...runtime,
      ...checkRolling(seen, rolling),
      ...files,
      confirmByName(
        rollingRules.factor(rolling).length > 0
          ? {
              en: 'While a host is being upgraded, its clients are disconnected, and writes can fail in the whole cluster.',
              zh: '升级某台主机期间，连接到该主机的客户端会断开，整个集群的写入都可能失败。',
              routine: true,
            }
          : {
              en: 'While a host is being upgraded, its clients are disconnected.',
              zh: '连接到正在升级的主机的客户端会断开。',
              routine: true,
            },
      ),
    ];
  return [
    ...runtime,
    ...checkUpgrade(seen, scriptModeOf(method)),
    ...files,
    confirmByName(
      seen.standalone
        ? { en: 'The server is unavailable during the upgrade.', zh: '升级期间该节点不可用。', routine: true }
        : {
            en: 'The cluster is unavailable during the upgrade.',
            zh: '升级期间集群不可用。',
            routine: true,
          },
    ),
  ];
}

/** Upgrades a cluster, all at once or host by host. */
export const upgrade: Operation<Input, Facts> = {
  kind: 'upgrade',
  policy: upgradePolicy,
  help: {
    summary: { en: 'Upgrade DolphinDB', zh: '升级 DolphinDB' },
    notes:
      '`packageId` is the version, file name or id of a package. With the `method` `own`, Deck stops the cluster and replaces the binaries. `rolling` keeps the cluster running. `script-online` and `script-offline` use DolphinDB’s upgrade script.',
  },
  example: { packageId: '3.00.3', method: 'own' },
  outcome: {
    changes: {
      en: 'Deck backs up the metadata and replaces the DolphinDB version.',
      zh: 'Deck 先备份元数据，再更换 DolphinDB 版本。',
    },
    back: {
      en: 'Roll back on the Maintenance → Upgrade page, until you finalize. A rollback stops all nodes, and can lose data written since the upgrade.',
      zh: '确认完成之前，可在“运维 → 升级”页回退。回退会停止所有节点，并可能丢失升级后写入的数据。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The new version is installed.', zh: '新版本已安装。' },
    advice: {
      en: 'The Upgrade page shows whether you still have to finalize it.',
      zh: '是否仍需确认完成升级，见“升级”页面。',
    },
    links: [to.upgrade],
    describe: describeUpgrade,
  },
  family: 'upgrade',
  actions: [
    checkUpgradeHost,
    unpackNew,
    replacePrograms,
    checkUpgradeScript,
    runUpgradeScript,
    verifyUpgrade,
    probeData,
    noteData,
    recordUpgrade,
    checkPlugins,
  ],
  input: Input,
  title: ({ cluster, input: { method }, facts: { seen } }) => titleOf(cluster, method, seen),
  gatherFacts,
  validate,
  summary: ({
    facts: {
      seen: { from, to },
    },
  }) => ({
    changes: {
      en: `Every node goes from ${versionName(from)} to ${versionName(to)}. Deck backs up the metadata first.`,
      zh: `所有节点从 ${versionName(from)} 升级到 ${versionName(to)}。Deck 会先备份元数据。`,
    },
  }),
  plan: ({ id, cluster, input: { method }, facts }) => {
    const confirmed = facts.rolling !== undefined && lastReplicaChecks(facts.rolling).length > 0;
    return stagesOf({ ...facts, cluster, method, upgradeId: id, backupId: id, confirmed });
  },
  async record(tx, opCase, { id: runId, actor }) {
    const { id, cluster, input, facts } = opCase;
    const { from, to } = facts.seen;
    const { method } = input;
    const findings = validate(opCase);
    await insertUpgrade(tx, runId, {
      id,
      clusterId: cluster.id,
      method,
      backupId: id,
      fromPackageId: facts.fromPackageId,
      fromVersion: from.version,
      fromVariant: from.variant,
      toPackageId: input.packageId,
      toVersion: to.version,
      toVariant: to.variant,
      findings: json(findings.filter((each) => !isQuestion(each))),
      settings: json(facts.settings),
      createdBy: actor.userName,
    });
    await writeAudit(tx, actor, {
      action: 'upgrade.begin',
      ...about('cluster', cluster.id, cluster.name),
      details: {
        upgradeId: id,
        runId,
        method,
        from: versionName(from),
        to: versionName(to),
        answered: findings
          .filter(isQuestion)
          .flatMap(({ accept, rule, message }) => (accept === 'answer' ? [`${rule}: ${message.en}`] : [])),
      },
    });
  },
};
