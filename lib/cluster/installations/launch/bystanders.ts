import type { NodeArgs } from '@/lib/cluster/records/node';
import { afresh } from '@/lib/core/async/answers';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { isWorker } from '@/lib/core/topology/nodes';
import type { HostContext } from '@/lib/runs/action';
import { pathsOf } from '../paths';
import { belongingTo, findNode, parseScan, runningBinary, scanCommand } from '../process/process-scan';
import { runCheck } from '../remote';
import { ancestorsOf, descendantsOf, parseTable, type TableRow, tableCommand } from './process-table';
import { isHelper, isSessionHost } from './programs';
import { fieldOf } from './settings';

/** A process that uses an installation's files and is not one of its nodes. */
export interface Bystander {
  row: TableRow;
  /** It runs the installation's executable or has loaded one of its libraries. */
  runsBinaries: boolean;
  /** It is a DolphinDB server with the installation's home directory. */
  sharesHome: boolean;
}

/** Prints the processes that have a directory or file of the installation open, and those that map its libraries. */
function usersCommand(at: NodeArgs): string {
  const { programs, work, config, data } = pathsOf(at);
  return [
    `set --; for d in ${quoteAll([programs, work, config, data])}; do d=$(readlink -f "$d") && [ "$d" != / ] && set -- "$@" -o -lname "$d" -o -lname "$d/*"; done`,
    String.raw`find /proc/[0-9]*/cwd /proc/[0-9]*/exe /proc/[0-9]*/fd -maxdepth 1 \( -false "$@" \) -printf 'USES %H\n' 2>/dev/null | uniq`,
    `d=$(readlink -f ${quote(programs)}) && grep -lsE " $d/([^/]*|plugins/.*)\\.so" /proc/[0-9]*/maps | sed 's/^/USES /'`,
    'echo "SELF $$"',
  ].join('\n');
}

/** Returns the command whose output `parseBystanders` reads. */
export const bystandersCommand = (at: NodeArgs): string =>
  `${tableCommand(scanCommand(at))}\n${usersCommand(at)}`;

/** Returns the other users of an installation. Its nodes' launchers and children are not among them. Pure. */
export function parseBystanders(output: string, nodes: NodeArgs[]): Bystander[] {
  const scan = parseScan(output);
  const table = parseTable(output);
  const sharing = belongingTo(scan);
  // The leader may launch a node again while its earlier process is still starting.
  const own = nodes.flatMap((node) =>
    (isWorker(node) ? sharing.map((each) => [each]) : [sharing]).flatMap(
      (some) => findNode(some, node)?.pid ?? [],
    ),
  );
  const family = [...own.flatMap((pid) => ancestorsOf(table, pid)), ...descendantsOf(table, own)];
  const uses = [...output.matchAll(/^USES \/proc\/(\d+)\/(\w+)$/gm)];
  const usesOf = (pid: number) => uses.flatMap(([, id, what]) => (Number(id) === pid ? [what] : []));
  const self = Number(fieldOf(output, 'SELF'));
  const ours = [...own, self, ...descendantsOf(table, [self]).map(({ pid }) => pid)];
  const servers = runningBinary(scan).map(({ pid }) => pid);
  return table.flatMap((row): Bystander[] => {
    const used = usesOf(row.pid);
    // A server that an agent has only just forked still looks like that agent.
    const isRelated = family.includes(row) && (!row.mode || row.forked === true);
    if (ours.includes(row.pid) || isRelated) return [];
    const runsBinaries = servers.includes(row.pid) || used.includes('maps');
    // A shell or a terminal that only stands in the directory does not use it.
    const standsBy = (isHelper(row) || isSessionHost(row)) && used.every((what) => what === 'cwd');
    if (!runsBinaries && (used.length === 0 || standsBy)) return [];
    return [{ row, runsBinaries, sharesHome: sharing.some(({ pid }) => pid === row.pid) }];
  });
}

/** Lists the other users of the installation that these nodes run from. */
export async function bystandersOf(ctx: HostContext, at: NodeArgs, nodes: NodeArgs[]): Promise<Bystander[]> {
  const list = async (host: HostContext): Promise<Bystander[]> =>
    parseBystanders(
      await runCheck(host, bystandersCommand(at), 'list other users of the installation'),
      nodes,
    );
  const first = await list(ctx);
  if (first.length === 0) return [];
  // A node that starts or exits during a listing is not recognised in it.
  const second = await afresh(() => list(ctx));
  return first.filter(({ row }) => second.some((each) => each.row.pid === row.pid));
}

/** Other arguments may be passwords. */
function lineOf({ row: { pid, exe, name, args = [], mode } }: Bystander): string {
  const isShown = (at: number) => /^-(mode|home|config|localSite)$/.test(args[at] ?? '');
  const options = mode ? args.filter((_, at) => isShown(at) || isShown(at - 1)) : [];
  return [`${pid}:`, exe ?? name, ...options].join(' ');
}

/** What a plan does to an installation while its nodes are down. */
export interface PlannedUse {
  replacesBinaries: boolean;
  /** It copies or replaces data, which needs everything in the home directory to be stopped. */
  holds: boolean;
}

/** Returns a blocker for processes that the plan would harm or wait for, and a note for the others. Pure. */
export function bystanderFindings(at: NodeArgs, all: Bystander[], use: PlannedUse): Finding[] {
  const { address: host, dir } = at;
  const inTheWay = all.filter(
    (each) => (use.replacesBinaries && each.runsBinaries) || (use.holds && each.sharesHome),
  );
  if (inTheWay.length > 0)
    return [
      finding.error('LAUNCH-BYSTANDER', {
        en: `Processes that are not nodes of this cluster use the binaries or the home directory in ${dir} on ${host}. This operation needs those files to be unused, and Deck never stops such processes.`,
        zh: `${host} 上有不属于本集群的进程正在使用 ${dir} 中的程序文件或主目录。此操作要求这些文件无人使用，而 Deck 不会停止此类进程。`,
        host,
        seen: inTheWay.map(lineOf).join('\n'),
        remedy: {
          en: 'Stop the listed processes until the operation has finished. If they start from these binaries after an upgrade, they run the new version too. To avoid that, give them their own copy of DolphinDB first.',
          zh: '请先停止所列进程，待操作完成后再启动。升级后若仍从这些程序文件启动，它们也会运行新版本；如需避免，请先为其单独准备一份 DolphinDB。',
        },
      }),
    ];
  if (all.length === 0) return [];
  return [
    finding.info('LAUNCH-BYSTANDER', {
      en: `Other processes use files in ${dir} on ${host}. They are not nodes of this cluster, so Deck leaves them running.`,
      zh: `${host} 上还有其他进程在使用 ${dir} 中的文件。它们不是本集群的节点，Deck 不会停止它们。`,
      host,
      seen: all.slice(0, 20).map(lineOf).join('\n'),
    }),
  ];
}
