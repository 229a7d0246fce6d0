import { about } from '@/lib/cluster/installations/launch/finding-subject';
import type { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';

const KILLS = /\b(p?kill|killall)\s+(.*\s)?-(9|(SIG)?KILL|s\s*(9|(SIG)?KILL))\b/i;
/** DolphinDB's stopAllNode.sh and these signal every DolphinDB process of the user. */
const HITS_ALL = /stopAllNode|\b(pkill|killall)(\s+-\S+)*\s+["']?dolphindb["']?\s*($|[;&|])/;
/** These stop a whole cgroup or process tree, and an agent's data nodes are in it. */
const HITS_CHILDREN = /\b(systemctl|service|pm2|docker|podman)\b.*\b(stop|kill)\b|\btmux\b.*\bkill-/;

/** Checks the commands of one node. `neighbours`: the other nodes of its host that have commands. Pure. */
export function commandFindings(
  node: NodeArgs,
  { start, stop }: LaunchCommands,
  neighbours: { alias: string; commands: LaunchCommands }[],
): Finding[] {
  const { alias } = node;
  const found: Finding[] = [];
  if ([start, stop].some((command) => /\p{Cc}/u.test(command) || hideSecrets(command) !== command))
    found.push(
      finding.error('COMMANDS-TEXT', {
        en: `A command for ${alias} has a line break, a control character or a password. Commands are shown to everyone who can see the cluster.`,
        zh: `${alias} 的命令中含有换行符、控制字符或密码。所有能查看该集群的用户都能看到这些命令。`,
        ...about(node),
        remedy: {
          en: 'Put the command in a script on the host, and enter the path of that script.',
          zh: '请将命令写入主机上的脚本，并在此填写该脚本的路径。',
        },
      }),
    );
  const twin = neighbours.find(({ commands }) => commands.stop === stop);
  if (twin || HITS_ALL.test(stop) || KILLS.test(stop))
    found.push(
      finding.error('COMMANDS-UNSAFE', {
        en: twin
          ? `${alias} and ${twin.alias} have the same stop command, so it would stop both nodes.`
          : `The stop command for ${alias} would stop other nodes too, or skip the safe shutdown.`,
        zh: twin
          ? `${alias} 与 ${twin.alias} 的停止命令相同，执行时会同时停止这两个节点。`
          : `${alias} 的停止命令会连带停止其他节点，或跳过安全关机流程。`,
        ...about(node),
        remedy: {
          en: 'Enter a command that sends SIGTERM to this one node only.',
          zh: '请填写只向该节点发送 SIGTERM 的命令。',
        },
      }),
    );
  else if (node.role === 'agent' && HITS_CHILDREN.test(stop))
    found.push(
      finding.warning('COMMANDS-CHILDREN', {
        en: `The stop command for ${alias} may also stop the data and compute nodes that this agent started. That would cause an outage during a rolling restart.`,
        zh: `${alias} 的停止命令可能会连带停止由该代理节点启动的数据节点和计算节点，导致滚动重启期间服务中断。`,
        ...about(node),
        remedy: {
          en: 'Check that the command stops the agent’s process only. A systemd unit needs KillMode=process for that.',
          zh: '请确认该命令只停止代理节点自身的进程。systemd 服务需设置 KillMode=process。',
        },
        accept: 'read',
      }),
    );
  return found;
}
