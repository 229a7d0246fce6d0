import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { viewHost } from '@/lib/cluster/installations/launch/inspect';
import { canBeOwnUnit, serversIn } from '@/lib/cluster/installations/launch/launcher';
import { inspectNode } from '@/lib/cluster/installations/launch/records';
import { unitOptionFindings } from '@/lib/cluster/installations/launch/unit-options';
import { jobsOf, starterAtBoot } from '@/lib/cluster/installations/launch/watchdogs';
import { unitState } from '@/lib/cluster/installations/process/systemd';
import { hostOf } from '@/lib/cluster/installations/remote';
import type { UnitArgs } from '@/lib/cluster/rollout/args';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext, PreflightContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';

async function otherStarter(ctx: HostContext, { node, unit }: UnitArgs): Promise<string | undefined> {
  const found = await inspectNode(ctx, node);
  return starterAtBoot(found, await jobsOf(ctx, node, found), unit);
}

/** Warns if the new unit would compete with what starts the node today, or start it with other options. */
export async function installPreflight(ctx: PreflightContext, { node, unit }: UnitArgs): Promise<Finding[]> {
  const remote = await hostOf(ctx);
  const found = await inspectNode(remote, node);
  const options = found?.settings
    ? unitOptionFindings(node, found.settings.command, { unit, ranLast: false })
    : [];
  const other = starterAtBoot(found, await jobsOf(remote, node, found), unit);
  if (!other) return options;
  return [
    ...options,
    finding.warning('SERVICES-OTHER-LAUNCHER', {
      en: `When host ${node.address} boots, ${other} already starts node ${node.alias}. The systemd service that Deck installs would start the same node a second time.`,
      zh: `主机 ${node.address} 开机时，${other} 会启动节点 ${node.alias}。Deck 安装的 systemd 服务会重复启动该节点。`,
      ...about(node),
      remedy: {
        en: `Before the host reboots, remove node ${node.alias} from the launcher that starts it now (${other}).`,
        zh: `请在主机下次重启前修改 ${other} 的配置，使其不再启动 ${node.alias}。`,
      },
      accept: 'read',
    }),
  ];
}

/** False for a unit that also starts other things. Older versions of Deck stored units such as rc-local.service as a node's own. */
export async function mayDisable(ctx: HostContext, { node, unit }: UnitArgs): Promise<boolean> {
  if (!canBeOwnUnit(unit)) return false;
  if (unit !== node.start?.unit) return true;
  return serversIn((await viewHost(ctx, node)).table, { unit }).every(({ mode }) => mode === node.role);
}

/** Checks for root only where there is a unit to disable, and names what would still start a node that leaves its host. */
export async function disablePreflight(ctx: PreflightContext, args: UnitArgs): Promise<Finding[]> {
  const { node, unit } = args;
  const remote = await hostOf(ctx);
  const due = (await unitState(remote, unit)).file === 'enabled' && canBeOwnUnit(unit);
  const root = due ? await unmetNeeds(remote.conn, [{ root: true }], ctx.signal) : [];
  const leaves = planSteps(ctx.plan).some((step) => effectsOf(step).stops.includes(node.alias));
  const other = leaves && (await otherStarter(remote, args));
  if (!other) return root;
  const left = finding.warning('SERVICES-STILL-STARTED', {
    en: `When host ${node.address} reboots, ${other} may start node ${node.alias} again. Deck does not change the configuration of ${other}.`,
    zh: `主机 ${node.address} 重启后，${other} 可能会再次启动 ${node.alias}。Deck 不会修改 ${other} 的配置。`,
    ...about(node),
    remedy: {
      en: `After this operation, change the configuration of ${other} so that it no longer starts node ${node.alias}.`,
      zh: `请在本次操作完成后修改 ${other} 的配置，使其不再启动 ${node.alias}。`,
    },
    accept: 'read',
  });
  return [...root, left];
}
