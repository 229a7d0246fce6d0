import 'server-only';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { contextOf } from '@/lib/cluster/records/resolve-cluster';
import { releaseStage } from '@/lib/cluster/rollout/stop-stages';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { versionName } from '@/lib/inventory/packages/name';
import { noRollback } from '@/lib/operations/review/words';
import { about, writeAudit } from '@/lib/platform/audit/write';
import type { Upgrade } from '@/lib/platform/db/generated/client';
import { to } from '@/lib/runs/result';
import type { Case, Operation } from '../operation';
import type { InstallationFacts } from './checks/facts';
import { gatherInstallations } from './checks/gather-hosts';
import { confirmByName } from './operation';
import { getUpgrade } from './queries';
import { changeUpgrade } from './record';
import { OfUpgrade } from './schemas';
import { recordStage } from './steps';
import type { EndHost, UpgradeView } from './view';

interface Facts {
  upgrade: Upgrade;
  view: UpgradeView;
  /** Empty while nothing has changed on any of them. */
  hosts: EndHost[];
}
type EndCase = Case<OfUpgrade, Facts>;

/** An interrupted rollback may have restored some files beside the new binaries. */
function programsOf({ from, to, hosts }: UpgradeView, at: InstallationFacts): EndHost['programs'] {
  if (!at.recorded) return 'unknown';
  const version = versionName(at.recorded);
  const left = hosts.find(({ host }) => host === at.host)?.programs;
  const isRecorded = !at.binarySha256 || at.binarySha256 === at.recorded.binarySha256;
  if (at.replacing || !isRecorded || (left !== 'new' && version === to)) return 'mixed';
  if (version === to) return 'new';
  return version === from ? 'old' : 'unknown';
}

function hostOf(view: UpgradeView, at: InstallationFacts): EndHost {
  const { host, dir, recorded, error } = at;
  return {
    host,
    dir,
    programs: programsOf(view, at),
    ...(recorded && { version: versionName(recorded) }),
    ...(error && { error: error.text }),
  };
}

function validate({ facts: { view, hosts } }: EndCase): Finding[] {
  if (view.untouched)
    return [
      finding.info('UPGRADE-END', {
        en: 'No nodes were stopped and no binaries were replaced. The cluster is unchanged.',
        zh: '尚未停止任何节点，也未替换任何程序：集群保持现状。',
      }),
    ];
  const held = hosts.filter(({ error }) => error);
  return [
    confirmByName(
      {
        en: 'Deck leaves the hosts as they are now. You will no longer be able to resume or roll back this upgrade.',
        zh: '各主机保持现状。此后您将无法继续或回退本次升级。',
      },
      {
        en: 'Close the upgrade only if you can neither resume it nor roll it back, for example because a host is permanently lost. Closing unblocks other operations on the cluster. It does not restore files or start nodes. You must then bring all nodes to the same version, for example by removing the lost host and upgrading again. The backups and the old version’s files remain on the hosts.',
        zh: '仅当升级既不能继续也不能回退时（例如主机已永久丢失）才应强制结束。结束后可以对集群执行其他操作，但 Deck 不会恢复文件，也不会启动节点。您须自行将所有节点统一到同一版本，例如移除丢失的主机后重新升级。备份和旧版本的文件仍保留在主机上。',
      },
    ),
    ...held.map(({ host, dir }) =>
      finding.warning('UPGRADE-HELD', {
        en: 'This host is unreachable, so it keeps the file that stops systemd from starting DolphinDB during the upgrade.',
        zh: '该主机没有响应，因此升级期间阻止 systemd 启动 DolphinDB 的文件仍留在该主机上。',
        host,
        seen: holdPath(dir),
      }),
    ),
  ];
}

/** The cluster gets the version that all responding hosts have. If they differ, it keeps its current one. */
function packageNow({ upgrade: { fromPackageId, toPackageId }, hosts }: Facts): { packageId?: string } {
  const seen = new Set(hosts.flatMap(({ programs }) => (programs === 'unknown' ? [] : [programs])));
  const [only] = seen.size === 1 ? seen : [];
  if (only === 'new') return { packageId: toPackageId };
  return only === 'old' && fromPackageId ? { packageId: fromPackageId } : {};
}

/**
 * Closes an upgrade that can neither continue nor be rolled back, leaving hosts as they are. Other operations
 * become possible again, and services on reachable hosts may start nodes. Requires an administrator once hosts have
 * been changed.
 */
export const end: Operation<OfUpgrade, Facts, EndHost[]> = {
  kind: 'upgrade-end',
  policy: { effect: 'none', resumeAfter: [] },
  help: {
    summary: { en: 'Close an upgrade without rollback', zh: '强制结束升级，不回退' },
    notes: '`upgradeId` defaults to the open upgrade.',
  },
  example: {},
  outcome: {
    changes: {
      en: 'Deck closes the upgrade. Each host keeps its current version.',
      zh: 'Deck 结束本次升级，各主机保持当前版本。',
    },
    back: noRollback,
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The upgrade is closed without a rollback.', zh: '升级已强制结束，未回退。' },
    links: [to.health, to.upgrade],
  },
  family: 'none',
  input: OfUpgrade,
  title: ({ cluster: { name }, facts: { view } }) =>
    view.untouched
      ? { en: `Abandon the upgrade of ${name} to ${view.to}`, zh: `放弃将 ${name} 升级到 ${view.to}` }
      : {
          en: `Close the upgrade of ${name} to ${view.to} without rollback`,
          zh: `强制结束 ${name} 的升级（目标版本 ${view.to}）`,
        },
  async gatherFacts({ installations }, input) {
    const known = await getUpgrade(input, 'end');
    const seen = known.view.untouched ? [] : await gatherInstallations(installations);
    return { ...known, hosts: seen.map((at) => hostOf(known.view, at)) };
  },
  validate,
  plan({ cluster, input, facts }) {
    const context = contextOf(cluster);
    const answers = ({ address, dir }: { address: string; dir: string }) =>
      facts.hosts.some((at) => at.host === address && at.dir === dir && !at.error);
    const installations = context.installations.filter(answers);
    return [
      recordStage(input.upgradeId, 'ended', packageNow(facts)),
      ...(installations.length > 0 ? [releaseStage({ ...context, installations })] : []),
    ];
  },
  show: ({ facts }) => facts.hosts,
  async record(tx, { cluster, input, facts }, { id: runId, actor }) {
    const { upgrade, view, hosts } = facts;
    if (!view.untouched && actor.role !== 'administrator')
      throw new AppError('AUTH-FORBIDDEN', {
        en: 'Only an administrator can close this upgrade without rollback, because the upgrade has already made changes on the hosts.',
        zh: '主机已有改动：仅管理员可强制结束该升级。',
      });
    await changeUpgrade(tx, upgrade, { endedBy: actor.userName });
    await writeAudit(tx, actor, {
      action: 'upgrade.end',
      ...about('cluster', cluster.id, cluster.name),
      details: {
        upgradeId: input.upgradeId,
        runId,
        untouched: view.untouched,
        hosts: hosts.map(
          ({ host, dir, programs, version }) => `${host}:${dir}: ${version ?? '?'} (${programs})`,
        ),
      },
    });
  },
};
