import type { LaunchDecision } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { Text } from '@/lib/core/text';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { about } from './finding-subject';
import type { Route } from './start-route';

/** Returns the name under which a successful start is recorded. Every command counts as a method of its own. */
export function methodOf(route: Route): string {
  if (route.by !== 'commands') return route.by;
  return `commands:${sha256(JSON.stringify([route.commands.start, route.commands.root])).slice(0, 16)}`;
}

const METHODS: Record<string, Text> = {
  unit: { en: 'through a systemd unit', zh: '通过 systemd 服务' },
  supervisor: { en: 'through supervisord', zh: '通过 supervisord ' },
  record: { en: 'from its recorded command line and environment', zh: '按所记录的命令行和环境' },
};

const tryFirst: Text = {
  en: 'To find out without downtime, first restart one agent that is started this way. Its data nodes keep running. If one systemd unit runs several nodes, restart the controller and agent of one host together.',
  zh: '如需在不停机的情况下验证，请先单独重启一个以该方式启动的代理节点，其数据节点不受影响。若一个 systemd 服务运行多个节点，请同时重启一台主机上的控制节点和代理节点。',
};

const standBy: Text = {
  en: 'Try the first restart at a quiet time, and be ready to start the server the way you usually do.',
  zh: '请在业务空闲时段进行首次重启，并准备好按原有方式手动启动。',
};

/** Returns the warning that a stop of the whole cluster depends on a method that has never worked on it. Pure. */
export function unprovenFindings(node: NodeArgs, route: Route, proven: string[]): Finding[] {
  // Once all its nodes have stopped, a shared unit is started like any other.
  const method = route.by === 'join' ? 'unit' : methodOf(route);
  if (proven.includes(method)) return [];
  if (route.by === 'commands')
    return [
      finding.warning('LAUNCH-UNPROVEN', {
        en: `The start command that was entered for ${node.alias} has never been used. If it does not work, the cluster stays down until you correct it.`,
        zh: `为 ${node.alias} 设置的启动命令尚未使用过。若该命令无效，集群将一直停机，直到您更正命令。`,
        ...about(node),
        seen: route.commands.start,
        remedy: isStandaloneNode(node)
          ? standBy
          : {
              en: 'Try the commands first with a rolling restart of this node.',
              zh: '请先对该节点执行滚动重启，以验证这些命令。',
            },
        accept: 'read',
      }),
    ];
  const how = METHODS[method];
  if (!how) return [];
  if (isStandaloneNode(node))
    return [
      finding.warning('LAUNCH-UNPROVEN', {
        en: `Deck has not yet started ${node.alias} ${how.en}. That way of starting is unproven.`,
        zh: `Deck 尚未${how.zh}启动过 ${node.alias}，该启动方式未经验证。`,
        remedy: standBy,
      }),
    ];
  return [
    finding.warning('LAUNCH-UNPROVEN', {
      en: `This operation stops the whole cluster, and Deck has no record of starting a node of this cluster ${how.en}. That way of starting is unproven.`,
      zh: `此操作会停止整个集群，而 Deck 没有${how.zh}启动本集群节点的记录，该启动方式尚未经过验证。`,
      remedy: tryFirst,
    }),
  ];
}

/** Returns a blocker if something else runs a node now than when its commands were saved or last used. Pure. */
export function staleCommandFindings(
  node: NodeArgs,
  { commands, savedUnder }: LaunchDecision,
  proven: string[],
  now: string,
): Finding[] {
  if (!commands) return [];
  const prefix = `${methodOf({ by: 'commands', commands })} `;
  const used = proven.flatMap((method) => (method.startsWith(prefix) ? [method.slice(prefix.length)] : []));
  const known = [...new Set([...(savedUnder ? [savedUnder] : []), ...used])];
  if (known.length === 0 || known.includes(now)) return [];
  return [
    finding.error('LAUNCH-COMMANDS-STALE', {
      en: `${node.alias} on ${node.address} is run in another way than when its start and stop commands were saved, so they may not work any more.`,
      zh: `${node.address} 上的 ${node.alias} 的运行方式与保存启停命令时不同，这些命令可能已失效。`,
      ...about(node),
      seen: `${known.join(' | ')} → ${now}`,
      remedy: {
        en: 'On the Maintenance → Services page, under “Start and stop commands”, change or clear the commands. If they are still right, save them again.',
        zh: '请在“运维 → 系统服务”页的“启停命令”中修改或清空命令。若命令仍然正确，请重新保存一次。',
        targets: ['operation launch-commands'],
      },
    }),
  ];
}
