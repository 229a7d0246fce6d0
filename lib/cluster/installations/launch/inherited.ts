import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { about } from './finding-subject';
import { describeScheduling, type Scheduling } from './scheduling';

/** These differ between any two starts, or follow from the start script. */
const PER_START =
  /^(_|PWD|OLDPWD|SHLVL|TERM|MAIL|LS_COLORS|MOTD_SHOWN|INVOCATION_ID|JOURNAL_STREAM|PIDFILE|DECK_\w+|(SSH|XDG|SUDO|SYSTEMD|SUPERVISOR|DBUS|MEMORY_PRESSURE|BASH_FUNC)_.*)$/;

/** Returns a command that prints the names of the variables that a node has and its agent lacks, and `TZ` if its value differs. It prints no values. */
export function notInheritedCommand(pid: number, agentPid: number): string {
  const entries = (id: number, side: string) =>
    `tr '\\n\\0' ' \\n' </proc/${id}/environ | sed 's/^/${side}/'`;
  const compare = `{n = substr($0, 2, index($0, "=") - 2)} /^A/ {a[n] = substr($0, 2); any = 1} /^N/ && any && (!(n in a) || (n == "TZ" && a[n] != substr($0, 2))) {print "ONLY ${pid} " n}`;
  return `{ ${entries(agentPid, 'A')}; ${entries(pid, 'N')}; } 2>/dev/null | LC_ALL=C awk '${compare}'`;
}

/** Returns a warning if a data or compute node is scheduled differently from its agent, which starts it. Pure. */
export function schedulingFindings(node: NodeArgs, own: Scheduling, ofAgent: Scheduling): Finding[] {
  const lost = describeScheduling(own).filter((setting) => !describeScheduling(ofAgent).includes(setting));
  if (lost.length === 0) return [];
  return [
    finding.warning('LAUNCH-SCHEDULING', {
      en: `${node.alias} has a CPU affinity, NUMA policy or priority that its agent lacks. Unless DolphinDB sets it itself, the node loses it when the agent starts the node again.`,
      zh: `${node.alias} 的 CPU 亲和性、NUMA 策略或优先级与其代理节点不同。除非这些设置来自 DolphinDB 自身，否则代理节点再次启动该节点时它们将丢失。`,
      ...about(node),
      seen: lost.join(', '),
      remedy: {
        en: 'Apply the listed settings to the node again after the operation, or start its agent with them.',
        zh: '请在操作完成后重新为该节点应用所列设置，或以这些设置启动其代理节点。',
      },
    }),
  ];
}

/** Returns a warning if a data or compute node would lose variables at its next start. Pure. */
export function notInheritedFindings(node: NodeArgs, pid: number, output: string): Finding[] {
  const all = [...output.matchAll(new RegExp(`^ONLY ${pid} (.+)$`, 'gm'))].map(([, name = '']) => name);
  const names = all.filter((name) => !PER_START.test(name));
  if (names.length === 0) return [];
  return [
    finding.warning('LAUNCH-NOT-INHERITED', {
      en: `The listed environment variables are set for node ${node.alias} but not for its agent. The list includes TZ if the node and the agent use different time zones. The next time the agent starts the node, the node will lose these settings.`,
      zh: `${node.alias} 设置了所列环境变量，而其代理节点没有（两者时区不同时也会列出 TZ）。下次由代理节点启动该节点时，这些设置将丢失。`,
      ...about(node),
      seen: names.join(', '),
      remedy: {
        en: 'Before you continue, add the listed variables to the environment of the agent that starts this node. Then restart the agent.',
        zh: '继续之前，请为该节点的代理节点设置所列环境变量，并重启代理节点。',
      },
      accept: 'read',
    }),
  ];
}
