// Decides what starts the nodes of a rebuilt host.
import 'server-only';
import { about } from '@/lib/cluster/installations/launch/finding-subject';
import { viewHost } from '@/lib/cluster/installations/launch/inspect';
import { ownRecord } from '@/lib/cluster/installations/launch/records';
import { routeFor } from '@/lib/cluster/installations/launch/start-route';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { PreparedHost } from '@/lib/operations/deploy/options/stages';
import type { HostContext } from '@/lib/runs/action';
import { hadUnit } from './history';

export interface Relaunch {
  alias: string;
  /** No unit or supervisor on the host knows the node. */
  isUnknown: boolean;
  getsUnit: boolean;
  findings: Finding[];
}

const otherUser = (node: NodeArgs, was: string, now: string): Finding =>
  finding.error('REBUILD-USER', {
    en: `${node.alias} ran as ${was}, but Deck would install and start it as ${now}.`,
    zh: `${node.alias} 此前以用户 ${was} 运行，而 Deck 将以 ${now} 安装并启动它。`,
    ...about(node),
    accept: 'read',
    remedy: {
      en: `To keep the user, create ${was} on the host, and enter it as “DolphinDB user” in the host’s credential.`,
      zh: `如需沿用原用户，请在主机上创建 ${was}，并将其填入该主机凭据的“DolphinDB 运行用户”。`,
      targets: ['field workAs'],
    },
  });

const launcherLost = (node: NodeArgs): Finding =>
  finding.warning('REBUILD-LAUNCHER', {
    en: `Deck cannot restore the service or the commands that started ${node.alias}.`,
    zh: `Deck 无法恢复此前用于启动 ${node.alias} 的服务或命令。`,
    ...about(node),
    accept: 'read',
    remedy: {
      en: 'Put back whatever your own start commands need. Deck’s services need systemd and a credential with sudo.',
      zh: '请先恢复自定义启动命令所需的文件。安装 Deck 的系统服务需要 systemd 和具有 sudo 权限的凭据。',
    },
  });

/** A unit or supervisor that is gone gives way to Deck's own unit, with the node's recorded settings. */
export async function relaunchOf(ctx: HostContext, node: NodeArgs, host: PreparedHost): Promise<Relaunch> {
  const record = await ownRecord(ctx, node);
  const { by } = await routeFor(ctx, node, record && { record, source: 'own' }, await viewHost(ctx, node));
  const isUnknown = by === 'defaults' || by === 'record';
  const wasManaged = Boolean(
    host.on.services || node.start?.unit || (record && record.launcher.kind !== 'direct'),
  );
  const lacksUnit = isUnknown && ((await hadUnit(ctx.clusterId, node)) ?? wasManaged);
  const getsUnit = lacksUnit && host.root && host.systemd;
  const was = record?.settings.user ?? host.user;
  const findings = [
    ...(was === host.user ? [] : [otherUser(node, was, host.user)]),
    ...(by === 'commands' || lacksUnit !== getsUnit ? [launcherLost(node)] : []),
  ];
  return { alias: node.alias, isUnknown, getsUnit, findings };
}
