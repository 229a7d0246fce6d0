import type { NodeArgs } from '@/lib/clusters/node';
import type { Finding } from '@/lib/finding';
import { about } from '@/lib/installations/launch/about';
import { type Login, loginOf, viewHost } from '@/lib/installations/launch/inspect';
import { inspectNode, recordOf, type Template, templateFor } from '@/lib/installations/launch/records';
import { type Limits, limitsAbove } from '@/lib/installations/launch/settings';
import { startRights } from '@/lib/installations/launch/start-rights';
import { routeFor } from '@/lib/installations/launch/start-route';
import { unitNeedsRoot } from '@/lib/installations/launch/stop-findings';
import { serviceOf } from '@/lib/installations/process/compose';
import { hostOf } from '@/lib/installations/remote';
import { finding } from '@/lib/make-finding';
import type { PreflightContext } from '@/lib/runs/action';

function userFindings(
  node: NodeArgs,
  { record, source }: Template,
  login: Login,
  canSwitch: boolean,
): Finding[] {
  const { user, uid } = record.settings;
  if (source === 'own' ? uid === login.uid || canSwitch : user === login.user) return [];
  const remedy = {
    en: `Give the host a credential that logs in as ${user}, or a credential whose “DolphinDB user” field is set to ${user}.`,
    zh: `请为该主机配置 ${user} 的登录凭据，或在凭据的“DolphinDB 运行用户”中填写 ${user}。`,
  };
  if (source === 'own')
    return [
      finding.error('LAUNCH-USER', {
        en: `${node.alias} must run as ${user}, but Deck runs commands as ${login.user} on ${node.address}.`,
        zh: `${node.alias} 须以用户 ${user} 运行，而 Deck 在 ${node.address} 上使用的用户是 ${login.user}。`,
        ...about(node),
        remedy,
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

/** Checks that a controller or agent can be started the way it runs now, or last ran. */
export async function startPreflight(ctx: PreflightContext, node: NodeArgs): Promise<Finding[]> {
  if (serviceOf(node)) return [];
  const remote = await hostOf(ctx, node.hostId);
  const steps = ctx.plan.stages.flatMap((stage) => stage.steps);
  const found = await inspectNode(remote, node);
  const stops = steps.some(({ action, hostId }) => action === `stop-${node.role}` && hostId === node.hostId);
  if (found && !stops) return [];
  const record = found && recordOf(node, found);
  const template = record ? { record, source: 'own' as const } : await templateFor(ctx, node);
  const view = found ?? (await viewHost(remote, node));
  const route = await routeFor(remote, node, template, view);
  if (route.by === 'defaults') return [];
  if ('unit' in route && route.unit.uid === undefined && !view.root)
    return [unitNeedsRoot(node, route.unit.unit)];
  if (!template) return [];
  const login = await loginOf(remote);
  // Files that the run replaces belong to the login afterwards, and a node of another user could not write to them.
  const replacesFiles = steps.some(({ action }) => action === 'hold-services');
  const users = userFindings(node, template, login, view.root && !replacesFiles);
  if (route.by !== 'record' && route.by !== 'join') return users;
  const { limits, uid } = template.record.settings;
  const needsRoot = route.by === 'join' || (template.source === 'own' && uid !== login.uid);
  const { allowed } = await startRights(remote, limits, { login, root: view.root, needsRoot });
  return [...users, ...limitFindings(node, template, login, allowed)];
}
