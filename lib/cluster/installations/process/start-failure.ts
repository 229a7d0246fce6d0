import type { NodeArgs } from '@/lib/cluster/records/node';
import { parseFullMounts } from '@/lib/core/commands/disk-space';
import { TICKS } from '@/lib/core/commands/processes';
import { quote } from '@/lib/core/commands/quote';
import { diagnose, diskFull, unknownErrorLines } from '@/lib/core/diagnosis/diagnose';
import { onNewerMetadata } from '@/lib/core/diagnosis/newer-metadata';
import { completesStart, REPLAY_STEPS } from '@/lib/core/diagnosis/start-phase';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { redactLine } from '@/lib/protocols/dolphindb/redact';
import type { HostContext } from '@/lib/runs/action';
import { type Remnant, remnantsOn } from '../launch/remnants';
import { logOf } from '../paths';
import { runCheck } from '../remote';
import { type LogMark, markCommand, parseLogMarks } from './log-range';
import { describeOwner } from './port-scan';
import { portOwners, processOf } from './processes';
import { fullDisksCommand, outputFiles, startOutputCommand } from './start-output';

const SHOWN_LINES = 12;
const SHOWN_CHARS = 1500;
const SEARCH_MS = 60_000;

/** The ends of a node's output files before a start, and the time; later output belongs to this start. */
export interface Before {
  marks: Map<string, LogMark>;
  /** Seconds since the host's boot. */
  uptime: number;
}

/** Records the current ends of the nodes' logs. */
export async function markOutputs(ctx: HostContext, nodes: NodeArgs[]): Promise<Before> {
  const files = nodes.flatMap(outputFiles);
  const output = await runCheck(
    ctx,
    ['cat /proc/uptime', ...files.map(markCommand)].join('\n'),
    'note log sizes',
  );
  const marks = new Map(parseLogMarks(output).map((mark, at) => [files[at] ?? '', mark]));
  return { marks, uptime: Number.parseInt(output, 10) };
}

/** Returns a shell expression for a moment just before a node's last log line, in seconds after boot. */
const lastWrite = (node: NodeArgs): string =>
  `$(($(stat -Lc %Y ${quote(logOf(node))} 2>/dev/null || echo 0) - $(awk '/^btime/ {print $2}' /proc/stat) - 5))`;

/** Returns a command that prints kernel messages about DolphinDB processes, from `since` seconds after boot. */
function kernelCommand(since: number | string): string {
  return `dmesg 2>/dev/null | awk -F'[][]' -v s=${since} '$2 + 0 >= s && /dolphindb/ && /segfault|[Oo]ut of memory|oom-kill|[Kk]illed process/' | tail -n 3; true`;
}

export interface Evidence {
  /** What the node has written since the start, newest last. */
  output: string;
  /** The processes that hold its port. */
  owners: string[];
  /** Mount points of the full disks that it writes to. */
  fullDisks: string[];
  /** What runs in the node's place. */
  remnant?: Remnant | undefined;
  /** The node was started on metadata that a newer version wrote. */
  newerMetadata?: boolean;
}

/** A rollback that keeps the metadata adds this to the arguments of every step that starts or awaits nodes. */
export const ON_NEWER_METADATA = { newerMetadata: true } as const;

const PORT_IN_USE = /Failed to bind the socket on port (\d+)(?: with error code 98|\. Shutting down)/;

/** An automatic restart may launch a second copy of a slow node, which writes to the same log and exits. */
function withoutSecondCopies(lines: string[], { port }: NodeArgs): string[] {
  let isCopy = false;
  return lines.filter((line) => {
    const failsToBind = Number(PORT_IN_USE.exec(line)?.[1]) === port;
    const exits = isCopy && line.includes('MainServer shutdown');
    isCopy = failsToBind || (isCopy && !exits);
    return !failsToBind && !exits;
  });
}

/** A failed start leaves no shutdown line, so its errors precede those of the next process. */
function sinceLastStart(lines: string[]): string[] {
  const timeOf = (line: string): string | undefined => /^\d{4}-\d\d-\d\d [\d:.]+/.exec(line)?.[0];
  const started = timeOf(lines.filter(completesStart).sort().at(-1) ?? '') ?? '';
  return lines.filter((line) => (timeOf(line) ?? started) >= started);
}

/** Collects evidence of why a node did not start. */
export async function collectEvidence(ctx: HostContext, node: NodeArgs, before?: Before): Promise<Evidence> {
  const process = await processOf(ctx, node);
  const startedAt = before ? undefined : process?.startedAt;
  const since = before?.uptime ?? (startedAt ? Math.floor(Number(startedAt) / TICKS) : lastWrite(node));
  const own = startOutputCommand(node, { marks: before?.marks, startedAt });
  const printed = await runCheck(ctx, `${own}\n${kernelCommand(since)}`, 'collect evidence', SEARCH_MS);
  // The error of a start-up script quotes its statement.
  const all = printed.split('\n').map(redactLine);
  const lines = before || process ? all : sinceLastStart(all);
  const owners = await portOwners(ctx, [node.port]);
  const hasRun = lines.some((line) => completesStart(line) || new RegExp(REPLAY_STEPS).test(line));
  const isPortAtFault = process
    ? owners.some(({ pid }) => pid !== undefined && pid !== process.pid)
    : owners.length > 0 || (before !== undefined && !hasRun);
  const output = (isPortAtFault ? lines : withoutSecondCopies(lines, node)).join('\n');
  const fullDisks = parseFullMounts(await runCheck(ctx, fullDisksCommand(node), 'check for full disks'));
  const newer = 'newerMetadata' in Object(ctx.step.args) && ON_NEWER_METADATA;
  const [remnant] = await remnantsOn(ctx, [node]);
  return { output, owners: owners.map(describeOwner), fullDisks, remnant, ...newer };
}

/** Returns the last lines, without those that the start script's output repeats. */
function lastLines(output: string): string {
  const lines = output.split('\n').map((line) => line.trim().slice(0, 300));
  return [...new Set(lines)].filter(Boolean).slice(-SHOWN_LINES).join('\n').slice(-SHOWN_CHARS);
}

export type Failure = 'gone' | 'silent' | 'not-started';

const failures: Record<Failure, { code: string; text: Text }> = {
  gone: { code: 'START-EXITED', text: { en: 'its process exited', zh: '进程已退出' } },
  silent: {
    code: 'START-SILENT',
    text: {
      en: 'the node’s process is running, but the node did not become ready in time',
      zh: '进程在运行，但未在规定时间内就绪',
    },
  },
  'not-started': {
    code: 'START-NO-PROCESS',
    text: { en: 'the node’s process never appeared on the host', zh: '主机上没有出现该节点的进程' },
  },
};

const generalRemedy: Text = {
  en: 'Check the node’s log and fix the problem that prevented the node from starting. Then resume the run.',
  zh: '请查看节点日志，排除原因后继续执行。',
};

/** Returns the error for a server that runs in a node's place with other paths or another port. */
export function startedAsOther({ node, unit, seen }: Remnant): AppError {
  const how = unit ? `“systemctl stop ${unit.unit}”` : 'SIGTERM';
  return new AppError('START-UNIDENTIFIED', {
    en: `A server is running in place of ${node.alias} on ${node.address}, but its executable, home directory, config file or port is not the node’s. It may have no data and accept the default password.`,
    zh: `${node.address} 上有服务器进程代替 ${node.alias} 在运行，但其可执行文件、主目录、配置文件或端口与该节点不符。它可能没有数据，并且接受默认密码。`,
    seen,
    remedy: {
      en: `Stop that process on the host with ${how}. Correct the unit, script or config file that starts the node, then resume the run. After editing a unit, run “systemctl daemon-reload”.`,
      zh: `请在主机上用 ${how} 停止该进程，更正启动该节点的 unit、脚本或配置文件，再继续执行任务。修改 unit 后须执行“systemctl daemon-reload”。`,
    },
  });
}

/** Returns the error for a node that did not start, with the known cause's code and remedy if there is one. */
export function startError(node: NodeArgs, failure: Failure, evidence: Evidence): AppError {
  const line = diagnose(evidence.output);
  const found = diskFull(evidence.fullDisks) ?? (evidence.newerMetadata ? onNewerMetadata(line) : line);
  const { remnant } = evidence;
  // A known cause, such as a taken port, shows that the node's own process did exit.
  if (remnant?.process && (remnant.unit || !found)) return startedAsOther(remnant);
  const { code, text } = failures[failure];
  const cause = found?.cause;
  const last = lastLines(evidence.output) || 'nothing in its log';
  const full = evidence.fullDisks.map((disk) => `${disk}: no space left`);
  const told = (line ? [line.line] : unknownErrorLines(evidence.output.split('\n'), last))
    .map((each) => each.slice(0, 300))
    .filter((each) => !last.includes(each));
  const seen = [...full, ...evidence.owners, ...told, last].join('\n');
  return new AppError(found?.code ?? code, {
    en: `${node.alias} on ${node.address} did not start: ${text.en}.${cause ? ` ${cause.en}` : ''}`,
    zh: `${node.address} 上的 ${node.alias} 启动失败：${text.zh}。${cause?.zh ?? ''}`,
    seen,
    startCause: cause?.en ?? '',
    remedy: found?.remedy ?? generalRemedy,
  });
}
