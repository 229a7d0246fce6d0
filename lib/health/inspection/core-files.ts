import { posix } from 'node:path';
import type { NodeZone } from '@/lib/cluster/installations/launch/time-zones';
import { shell } from '@/lib/core/commands/quote';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import { groupBy } from '@/lib/core/group-by';
import { show } from '@/lib/core/show';
import { type CoreFile, HANDLED } from './core-scan';
import { type LimitSource, limitAdvice } from './limit-advice';
import { evaluate, someOf, valuesOf } from './outcome';
import type { InspectedFinding, Outcome, SourceResult } from './types';

const MAX_SHOWN = 10;

export interface HostCores {
  host: string;
  /** `kernel.core_pattern`. */
  pattern: string;
  hasDebugger: boolean;
  files: CoreFile[];
  /** Directories and stopped containers that could not be searched. */
  unread: string[];
  /** Directories whose search ended with an error. */
  failed?: { path: string; failure: string }[];
  unknownCollector: boolean;
  /** The nodes whose core file size is limited to 0. */
  limited: string[];
  /** The open files limit of each running node. */
  openFiles: number[];
  /** The time zone of each running node. */
  zones?: NodeZone[];
  /** Not even root may have the recommended number. */
  capped?: boolean;
  /** Where those nodes got their limits. */
  sources: LimitSource[];
  unwritable: { path: string; uid: number; exists: boolean }[];
}

function fileFinding(host: string, { path, bytes, at }: CoreFile): InspectedFinding {
  const handled = posix.join(path, '..', HANDLED);
  const command = shell`mkdir -p ${handled} && mv --backup=numbered ${path} ${handled}`;
  const found = finding.warning('INSPECT-CORE-FILE', {
    en: `A process crashed and left the core file ${show(path)}.`,
    zh: `有进程崩溃并生成了 core 文件 ${show(path)}。`,
    host,
    seen: `${new Date(at).toISOString().slice(0, 19).replace('T', ' ')} UTC, ${formatBytes(bytes)}`,
    remedy: {
      en: `Read the logs of that time, and report the crash to DolphinDB’s support. The file can contain data and passwords. Then delete it, or move it aside as root: ${command}`,
      zh: `请查看当时的日志，并向 DolphinDB 技术支持报告此次崩溃。该文件可能包含业务数据和密码。处理后请删除，或以 root 身份移走：${command}`,
    },
  });
  return { ...found, subject: path };
}

export function checkCoreFiles(hosts: SourceResult<HostCores>[]): Outcome {
  const { findings, gaps } = evaluate(hosts, ({ host, files }) =>
    files
      .toSorted((a, b) => b.at - a.at)
      .slice(0, MAX_SHOWN)
      .map((file) => fileFinding(host, file)),
  );
  const partial = valuesOf(hosts)
    .filter(({ unread }) => unread.length > 0)
    .map(({ host, unread }) => ({
      source: host,
      why: {
        en: `Deck cannot search ${someOf(unread)}. Its login needs read permission, and a container must be running.`,
        zh: `Deck 无法搜索 ${someOf(unread)}。登录用户需要读权限，容器需处于运行状态。`,
      },
    }));
  const broken = valuesOf(hosts).flatMap(({ host, failed = [] }) =>
    failed.map(({ path, failure }) => ({
      source: host,
      why: {
        en: `Deck could not finish searching ${show(path)}: ${failure}.`,
        zh: `Deck 未能完成对 ${show(path)} 的搜索：${failure}。`,
      },
    })),
  );
  return { findings, gaps: [...gaps, ...partial, ...broken] };
}

function directoryNotes({ host, pattern, unwritable }: HostCores): InspectedFinding[] {
  return [...groupBy(unwritable, ({ path }) => path).values()].map(([{ path, uid, exists }]) => {
    const command = shell`mkdir -p ${path} && chown ${uid} ${path} && chmod u+rwx ${path}`;
    const note = finding.info('INSPECT-CORE-DIRECTORY', {
      en: `DolphinDB cannot write core files to ${show(path)}.`,
      zh: `DolphinDB 无法向 ${show(path)} 写入 core 文件。`,
      host,
      seen: `kernel.core_pattern=${show(pattern)}, uid=${uid}: ${exists ? 'EACCES' : 'ENOENT'}`,
      remedy: {
        en: `Set kernel.core_pattern to a directory that DolphinDB can write to. Or, if nothing else uses this directory, run as root: ${command}`,
        zh: `请将 kernel.core_pattern 指向 DolphinDB 可写的目录。如果没有其他程序使用该目录，也可以 root 身份执行：${command}`,
      },
    });
    return { ...note, subject: path };
  });
}

/** Returns notes about what would hinder the analysis of a crash or a hang. */
export function debuggingNotes(cores: HostCores): InspectedFinding[] {
  const { host, pattern, limited } = cores;
  const notes = directoryNotes(cores);
  if (limited.length > 0)
    notes.push(
      finding.info('INSPECT-CORE-LIMIT', {
        en: 'Core files are turned off, so a crash will be hard to analyse.',
        zh: '未开启 core 文件，崩溃后将难以分析原因。',
        host,
        seen: `ulimit -c = 0: ${someOf(limited)}`,
        remedy: limitAdvice('core', cores.sources),
      }),
    );
  if (cores.unknownCollector)
    notes.push(
      finding.info('INSPECT-CORE-COLLECTOR', {
        en: 'Not checked: core files go to a program that Deck does not know.',
        zh: '未检查：core 文件由 Deck 无法识别的程序收集。',
        host,
        seen: `kernel.core_pattern=${show(pattern.replace(/(?<=\w)\s.*/, ''))}`,
        remedy: {
          en: 'Check for crashes with that program, or set kernel.core_pattern to a file path.',
          zh: '请通过该程序查看崩溃记录，或将 kernel.core_pattern 设为文件路径。',
        },
      }),
    );
  if (!cores.hasDebugger)
    notes.push(
      finding.info('INSPECT-NO-DEBUGGER', {
        en: 'The host has none of eu-stack, gdb and pstack. You need one for the stack traces of a node that hangs.',
        zh: '主机上没有 eu-stack、gdb 和 pstack。节点卡住时，需要用它们获取堆栈。',
        host,
        seen: 'eu-stack, gdb, pstack: command not found',
        remedy: {
          en: 'Run “yum install elfutils gdb” or “apt-get install elfutils gdb” as root.',
          zh: '请以 root 身份执行“yum install elfutils gdb”或“apt-get install elfutils gdb”。',
        },
      }),
    );
  return notes;
}
