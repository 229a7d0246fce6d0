import { installationMissing, missingCommand, showsMissing } from '@/lib/cluster/installations/missing';
import { listenersCommand, parseListeners } from '@/lib/cluster/installations/process/port-scan';
import {
  belongingTo,
  findNode,
  hostProcessesCommand,
  parseScan,
  pathsCommand,
} from '@/lib/cluster/installations/process/process-scan';
import { fullDisksCommand, startOutputCommand } from '@/lib/cluster/installations/process/start-output';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { BOOT_COMMAND, parseBoot } from '@/lib/core/commands/boot-time';
import { parseFullMounts } from '@/lib/core/commands/disk-space';
import { quote } from '@/lib/core/commands/quote';
import { errorEnding, errorPattern } from '@/lib/core/errors/system-errors';
import type { Finding } from '@/lib/core/findings/finding';
import { logPath } from '@/lib/monitoring/logs/log-path';

/** Evidence about a host. Times are epoch ms on Deck's clock. */
export interface HostEvidence {
  bootedAt: number;
  /** Kernel messages about DolphinDB processes; absent if the login may not read them. */
  kernel?: { at: number; text: string }[];
}

/** Evidence about one down node. */
export interface NodeEvidence {
  /** The last sign of life in its log. */
  wroteAt?: number;
  /** Its log since its last start, newest last, then its console output, which may be from earlier starts. */
  output: string[];
  /** The lines of its log alone. */
  log: string[];
  /** The login may not read its log. */
  denied?: true;
  /** Any other error from reading its log. */
  unreadable?: string;
  /** Its whole installation is gone. */
  missing?: Finding;
  fullDisks: string[];
  pid?: number;
  /** A process is listening on its port. */
  portTaken: boolean;
}

const DATED = /^\d{4}-\d\d-\d\d /;
const KERNEL_EVENTS = '/dolphindb/ && /segfault|[Oo]ut of memory|oom-kill|[Kk]illed process/';

/** Prints DENIED if the login cannot access the log or a directory above it, or UNREADABLE and any other error. */
export function accessCommand(log: string): string {
  const verdict = `/${errorPattern('missing')}/d; s/.*${errorEnding('denied')}/DENIED/; s/.*: /UNREADABLE /`;
  // The tail of uutils reports a file in a closed directory as missing.
  return `(export LC_ALL=C; stat -L -- ${quote(log)} && tail -c 65536 ${quote(log)}) 2>&1 >/dev/null | sed -r '${verdict}'`;
}

/** Returns a command that collects evidence of why these nodes of one host stopped. */
export function hostFactsCommand(nodes: ResolvedNode[]): string {
  return [
    'echo "NOW $(date +%s)"',
    `awk '/^btime/ {print "BOOT " $2}' /proc/stat`,
    BOOT_COMMAND,
    'dmesg >/dev/null 2>&1 && echo KERNEL',
    `dmesg 2>/dev/null | awk -F'[][]' '${KERNEL_EVENTS} {print "EVENT " $2 " " $0}' | tail -n 20`,
    listenersCommand,
    hostProcessesCommand(),
    ...nodes.flatMap((node, at) => [
      `echo "NODE ${at} $(stat -c %Y ${quote(logPath(node, 'log') ?? '')} 2>/dev/null || echo 0)"`,
      accessCommand(logPath(node, 'log') ?? ''),
      missingCommand(node),
      pathsCommand(node),
      fullDisksCommand(node),
      `{ ${startOutputCommand(node, {})}\n} | sed 's/^/| /'`,
    ]),
    'true',
  ].join('\n');
}

function nodeEvidence(
  node: ResolvedNode,
  section: string,
  processes: string,
  listening: Set<number>,
  toDeck: (s: number) => number,
) {
  const wrote = Number(/^\d+ (\d+)/.exec(section)?.[1] ?? 0);
  const pid = findNode(belongingTo(parseScan(`${processes}\n${section}`)), node)?.pid;
  const output = section.split('\n').flatMap((line) => (line.startsWith('| ') ? [line.slice(2)] : []));
  const unreadable = /^UNREADABLE (.+)$/m.exec(section)?.[1];
  const observed: NodeEvidence = {
    ...(wrote > 0 && { wroteAt: toDeck(wrote) }),
    output,
    log: output.filter((line) => DATED.test(line)),
    ...(/^DENIED$/m.test(section) && { denied: true as const }),
    ...(unreadable && { unreadable }),
    ...(showsMissing(section) && { missing: installationMissing(node) }),
    fullDisks: parseFullMounts(section),
    ...(pid !== undefined && { pid }),
    portTaken: listening.has(node.port),
  };
  return observed;
}

/** Parses the output of `hostFactsCommand`, received at `now` (ms). */
export function parseHostFacts(
  output: string,
  nodes: ResolvedNode[],
  now: number,
): { host: HostEvidence; nodes: NodeEvidence[] } {
  const [head = '', ...sections] = output.split(/^NODE /m);
  const figure = (name: string) => Number(new RegExp(`^${name} (\\d+)`, 'm').exec(head)?.[1] ?? 0);
  const ahead = figure('NOW') * 1000 - now;
  const toDeck = (seconds: number) => seconds * 1000 - ahead;
  const boot = figure('BOOT');
  const events = [...head.matchAll(/^EVENT +([\d.]+) (.*)$/gm)];
  const listening = new Set(parseListeners(head).map(({ port }) => port));
  return {
    host: {
      bootedAt: parseBoot(head, now)?.at ?? toDeck(boot),
      ...(/^KERNEL$/m.test(head) && {
        kernel: events.map(([, since, text = '']) => ({ at: toDeck(boot + Number(since)), text })),
      }),
    },
    nodes: nodes.map((node, at) => nodeEvidence(node, sections[at] ?? '', head, listening, toDeck)),
  };
}
