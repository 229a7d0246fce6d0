import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { holdsData } from '@/lib/core/topology/roles';
import { usualCommand } from '../process/systemd-unit';
import { about } from './finding-subject';

/** Returns a command line's options after the executable, or undefined if it runs a script or has variables. */
function optionsIn(line: string): Map<string, string> | undefined {
  const rest = /^(?:.*?[/ ])??dolphindb((?: +[->].*)?)$/.exec(line.replace(/['"]/g, ''))?.[1];
  if (rest === undefined || rest.includes('$')) return undefined;
  const pairs = [...rest.matchAll(/ (-[A-Za-z]\w+) +(\S+)/g)].map(
    ([, name = '', value = '']) => [name, value] as const,
  );
  return new Map(pairs.filter(([name]) => name !== '-console' && name !== '-mode'));
}

/** A unit, and whether it started the node's last process. */
interface NextUnit {
  unit: string;
  command?: string | undefined;
  ranLast: boolean;
}

/** Asks before a unit starts a node that holds data with other options than it last had. Values may be secret. Pure. */
export function unitOptionFindings(node: NodeArgs, last: string[], next: NextUnit): Finding[] {
  if (!holdsData(node)) return [];
  const known = next.ranLast ? last : (node.start?.command ?? usualCommand(node));
  const before = optionsIn(['dolphindb', ...last.slice(1)].join(' '));
  const after = optionsIn(next.command ?? '') ?? optionsIn(['dolphindb', ...known.slice(1)].join(' '));
  if (!before || !after) return [];
  const names = [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name) !== after.get(name))
    .join(', ');
  if (!names) return [];
  return [
    finding.error('LAUNCH-OPTIONS', {
      en: `${next.unit} starts ${node.alias} with other command-line options than it last had: ${names}. If one of them is a path, the server may start without its data.`,
      zh: `${next.unit} 启动 ${node.alias} 时使用的命令行选项与上次不同：${names}。若其中包含路径，节点启动后可能找不到原有数据。`,
      ...about(node),
      accept: 'word',
      remedy: {
        en: 'Before you continue, put the values that you want to keep into dolphindb.cfg, or into the unit if it sets them.',
        zh: '继续之前，请将需要保留的值写入 dolphindb.cfg；若 unit 文件中设置了这些选项，请修改 unit 文件。',
      },
    }),
  ];
}
