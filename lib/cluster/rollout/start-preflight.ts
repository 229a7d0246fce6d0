import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { type Inspection, type Login, loginOf, viewHost } from '@/lib/cluster/installations/launch/inspect';
import { sessionFindings } from '@/lib/cluster/installations/launch/outside-session';
import {
  hasDefaults,
  inspectNode,
  recordOf,
  settingsFor,
  type Template,
  templateFor,
} from '@/lib/cluster/installations/launch/records';
import { parseUnset, type Scheduling, schedulingLines } from '@/lib/cluster/installations/launch/scheduling';
import { type Limits, limitsAbove } from '@/lib/cluster/installations/launch/settings';
import { unprovenFindings } from '@/lib/cluster/installations/launch/start-methods';
import { starterOf } from '@/lib/cluster/installations/launch/start-record';
import { type Route, routeFor } from '@/lib/cluster/installations/launch/start-route';
import { commandsNeedRoot, unitNeedsRoot } from '@/lib/cluster/installations/launch/stop-findings';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { switchFindings } from '@/lib/cluster/installations/launch/user-switch';
import { serviceOf } from '@/lib/cluster/installations/process/compose';
import { unitName } from '@/lib/cluster/installations/process/systemd-unit';
import { briefly, hostOf } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding, Question } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';
import { seatOf } from '@/lib/core/topology/roles';
import type { HostContext, PreflightContext } from '@/lib/runs/action';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { stopStepType } from './args';
import { holdServices } from './hold';
import { stoppedBy, stopsAll } from './plan-position';

/** A unit starts the node as its own user, whoever started the node by hand in between. */
function nextUser({ record, source }: Template, route: Route): { user: string; uid: number } {
  const named = source === 'own' && route.by === 'unit' && record.launcher.kind !== 'unit' && route.unit.user;
  return named ? { user: named, uid: Number(named) } : record.settings;
}

function userFindings(
  node: NodeArgs,
  template: Template,
  route: Route,
  login: Login,
  canSwitch: boolean,
): Finding[] {
  const { record, source } = template;
  const { user, uid } = nextUser(template, route);
  const isLogin = source === 'own' && !Number.isNaN(uid) ? uid === login.uid : user === login.user;
  if (isLogin || (source === 'own' && canSwitch)) return [];
  const remedy: Remedy = {
    en: `Give the host a credential that logs in as ${user}, or a credential whose “DolphinDB user” field is set to ${user}.`,
    zh: `请为该主机配置 ${user} 的登录凭据，或在凭据的“DolphinDB 运行用户”中填写 ${user}。`,
    targets: ['field workAs'],
  };
  const ofRoot: Text = {
    en: `If the node was started as root by mistake, stop it and the nodes that it started, give their files back to ${login.user} with “chown -R”, and start it by hand as ${login.user}. Otherwise give the host a credential that logs in as root.`,
    zh: `若该节点是误以 root 启动的，请停止它及其启动的节点，用“chown -R”将它们的文件改回 ${login.user}，再以 ${login.user} 手动启动；否则请为该主机配置 root 的登录凭据。`,
  };
  if (source === 'own')
    return [
      finding.error('LAUNCH-USER', {
        en: `${node.alias} must run as ${user}, but Deck runs commands as ${login.user} on ${node.address}.`,
        zh: `${node.alias} 须以用户 ${user} 运行，而 Deck 在 ${node.address} 上使用的用户是 ${login.user}。`,
        ...about(node),
        remedy: user === 'root' ? ofRoot : remedy,
      }),
    ];
  return [
    finding.warning('LAUNCH-OTHER-USER', {
      en: `${node.alias} will run as user ${login.user} on ${node.address}. This is not the user (${user}) that runs DolphinDB on the existing host ${record.address}.`,
      zh: `${node.alias} 将在 ${node.address} 上以用户 ${login.user} 运行，而 ${record.address} 上的 DolphinDB 以 ${user} 运行。`,
      ...about(node),
      remedy,
      accept: 'read',
    }),
  ];
}

function limitFindings(
  node: NodeArgs,
  { record, source }: Template,
  login: Login,
  allowed: Limits,
): Finding[] {
  if (!login.prlimit)
    return [
      finding.error('LAUNCH-PRLIMIT', {
        en: `Deck needs prlimit on ${node.address} to start ${node.alias} with its resource limits.`,
        zh: `Deck 需要 ${node.address} 上的 prlimit 才能按原有资源限制启动 ${node.alias}。`,
        ...about(node),
        remedy: { en: 'Install the util-linux package.', zh: '请安装 util-linux 软件包。' },
      }),
    ];
  const { limits } = record.settings;
  const above = limitsAbove(limits, allowed);
  if (above.length === 0) return [];
  const text = {
    en: `${node.alias} would start with lower resource limits (ulimit) than before, because ${login.user} is not allowed to raise the limits on ${node.address}.`,
    zh: `${node.alias} 启动后的资源限制会低于原值：${login.user} 无权在 ${node.address} 上调高这些限制。`,
    ...about(node),
    seen: above.map((name) => `${name}: ${limits[name]?.[1]} > ${allowed[name]?.[1]}`).join('\n'),
    remedy: {
      en: `Raise the hard resource limits of user ${login.user} in /etc/security/limits.conf. Alternatively, edit the host in Deck and choose an SSH credential whose user can run sudo.`,
      zh: `请在 /etc/security/limits.conf 中调高 ${login.user} 的硬限制，或为该主机配置具有 sudo 权限的凭据。`,
    },
  };
  // Some limits follow the size of the host's memory, so they rarely match on another host.
  return [
    source === 'own'
      ? finding.error('LAUNCH-LIMITS', text)
      : finding.warning('LAUNCH-LIMITS', { ...text, accept: 'read' }),
  ];
}

/** Tries a node's scheduling on a shell that exits at once. */
async function unappliedScheduling(
  ctx: HostContext,
  node: NodeArgs,
  scheduling: Scheduling | undefined,
  root: boolean,
): Promise<Finding[]> {
  const lines = schedulingLines(scheduling);
  if (lines.length === 0) return [];
  const { stdout } = await ctx.conn.exec(lines.join('\n'), { ...briefly(ctx, 'try the scheduling'), root });
  const lost = parseUnset(stdout);
  if (lost.length === 0) return [];
  return [
    finding.warning('LAUNCH-SCHEDULING', {
      en: `Deck cannot give ${node.alias} the listed CPU affinity, NUMA policy or priority on ${node.address}, so the node would start without it.`,
      zh: `Deck 无法在 ${node.address} 上为 ${node.alias} 设置所列的 CPU 亲和性、NUMA 策略或优先级，节点启动后将没有这些设置。`,
      ...about(node),
      seen: lost.join(', '),
      remedy: {
        en: 'Negative values need a credential with sudo, a NUMA policy needs numactl, and the CPUs must exist on the host. Or enter your own start command on the Maintenance → Services page.',
        zh: '负值需要具有 sudo 权限的凭据，NUMA 策略需要 numactl，所列 CPU 须存在于该主机。也可在“运维 → 系统服务”页填写自己的启动命令。',
        targets: ['page services'],
      },
      accept: 'read',
    }),
  ];
}

/** True if the node's process begins as a child of Deck's SSH session. */
const isInSession = ({ by }: Route): boolean => by === 'defaults' || by === 'record' || by === 'commands';

/** Checks that a controller or agent can be started the way it runs now, or last ran. */
export async function startPreflight(ctx: PreflightContext, node: NodeArgs): Promise<Finding[]> {
  if (serviceOf(node)) return [];
  const remote = await hostOf(ctx, node.hostId);
  const steps = ctx.plan.stages.flatMap((stage) => stage.steps);
  const found = await inspectNode(remote, node);
  const stop = stopStepType(seatOf(node));
  const stops = steps.some(({ action, hostId }) => action === stop.name && hostId === node.hostId);
  if (found && !stops) return [];
  const record = found && recordOf(node, found);
  const template = record ? { record, source: 'own' as const } : await templateFor(ctx, node);
  const view = found ?? (await viewHost(remote, node));
  const route = await routeFor(remote, node, template, view);
  if (route.by === 'commands' && route.commands.root && !view.root) return [commandsNeedRoot(node)];
  const session = isInSession(route) ? await sessionFindings(remote, node, view.root) : [];
  if (route.by === 'defaults' || route.by === 'commands') return session;
  if ('unit' in route && route.unit.uid === undefined && !view.root)
    return [unitNeedsRoot(node, route.unit.unit)];
  // On a host that the plan rebuilds, the recorded user and limits do not exist yet, so they cannot be checked.
  const isRebuilt = steps.some(
    (step) => step.hostId === node.hostId && effectsOf(step).reinstalls.length > 0,
  );
  if (!template || isRebuilt) return session;
  const login = await loginOf(remote);
  // Files that the run replaces belong to the login afterwards, and a node of another user could not write to them.
  const replacesFiles = steps.some(({ action }) => action === holdServices.name);
  const planned = steps.findLast((step) => step.hostId === node.hostId && effectsOf(step).user);
  const user = planned && template.source !== 'own' ? effectsOf(planned).user : login.user;
  const findings = userFindings(node, template, route, { ...login, user }, view.root && !replacesFiles);
  if (route.by !== 'record' && route.by !== 'join') return findings;
  const settings = settingsFor(node, template);
  const { as, allowed, identity } = await starterOf(remote, settings, {
    own: template.source === 'own',
    login,
    root: view.root,
    joins: route.by === 'join',
  });
  return [
    ...session,
    ...findings,
    ...limitFindings(node, template, login, allowed),
    ...(await switchFindings(remote, node, identity)),
    ...(await unappliedScheduling(remote, node, settings.scheduling, as !== 'login')),
  ];
}

/**
 * Warns, before a running node is stopped, if its next start is in doubt. A plan that only stops nodes is never blocked
 * for that, because a stop may be urgent.
 */
export async function nextStartFindings(
  ctx: PreflightContext,
  node: NodeArgs,
  found: Inspection,
): Promise<Finding[]> {
  const record = recordOf(node, found);
  if (!record) return [];
  const remote = await hostOf(ctx, node.hostId);
  const route = await routeFor(remote, node, { record, source: 'own' }, found);
  const staysDown = stoppedBy(planSteps(ctx.plan)).includes(node.alias);
  const session = staysDown && isInSession(route) ? await sessionFindings(remote, node, found.root) : [];
  const replays = staysDown && found.root && (route.by === 'record' || route.by === 'join');
  const how = { own: true, root: true, joins: route.by === 'join' };
  const starter = replays
    ? await starterOf(remote, record.settings, { ...how, login: await loginOf(remote) })
    : undefined;
  const refused = await switchFindings(remote, node, starter?.identity);
  const later = [...session, ...refused].map(
    (each): Question => ({ ...each, severity: 'warning', accept: 'read' }),
  );
  const all = (await launchStore().nodes(ctx.clusterId)).map(({ alias }) => alias);
  const isDecks = route.by !== 'commands' && (hasDefaults(record) || found.unit?.unit === unitName(node));
  if (isDecks || !stopsAll(ctx, all)) return later;
  const proven = (await launchStore().records(ctx.clusterId)).flatMap((each) => each.proven ?? []);
  return [...later, ...unprovenFindings(node, route, proven)];
}
