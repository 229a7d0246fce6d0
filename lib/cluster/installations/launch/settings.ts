import { quote } from '@/lib/core/commands/quote';
import type { Link } from './links';
import { parseScheduling, type Scheduling, schedulingCommand } from './scheduling';

/** Rows of /proc/PID/limits, with their names in prlimit and, in capitals, in unit files. */
const LIMITS = {
  'cpu time': 'cpu',
  'file size': 'fsize',
  'data size': 'data',
  'stack size': 'stack',
  'core file size': 'core',
  'resident set': 'rss',
  processes: 'nproc',
  'open files': 'nofile',
  'locked memory': 'memlock',
  'address space': 'as',
  'file locks': 'locks',
  'pending signals': 'sigpending',
  'msgqueue size': 'msgqueue',
  'nice priority': 'nice',
  'realtime priority': 'rtprio',
  'realtime timeout': 'rttime',
} as const;

/** Soft and hard value by resource: digits, or `unlimited`. */
export type Limits = Record<string, [soft: string, hard: string]>;

/**
 * What a process inherited from its launcher. Arguments, variables and paths hold one character per byte (latin1), so values in any encoding
 * survive. They may be secrets: keep them out of commands, logs and findings.
 */
export interface ProcessSettings {
  user: string;
  uid: number;
  gid: number;
  groups: number[];
  cwd: string;
  command: string[];
  /** `NAME=value`. */
  environment: string[];
  limits: Limits;
  /** Absent in records of earlier versions. */
  scheduling?: Scheduling;
  /** Octal. Kernels before 4.7 may not report it. */
  umask?: string;
  /** A file or /dev/null. Absent for a terminal, pipe or socket. */
  stdout?: string;
  stderr?: string;
  /** The symbolic links through which its paths reach the installation. */
  links?: Link[];
  /** Seconds since 1970, by the host's clock. */
  startedAt: number;
}

/** Marks a process that Deck started with the login's defaults. Such a process has no settings of its own to preserve. */
export const DEFAULT_START = 'DECK_DEFAULT_START';

/** Returns the value of a variable in a process's environment. */
export const variableOf = ({ environment }: Pick<ProcessSettings, 'environment'>, name: string) =>
  environment.find((entry) => entry.startsWith(`${name}=`))?.slice(name.length + 1);

/** Converts between text and the one-character-per-byte form of `ProcessSettings`. */
export const toBytes = (text: string): string => Buffer.from(text).toString('latin1');
export const fromBytes = (bytes: string): string => Buffer.from(bytes, 'latin1').toString();

/** Returns the rest of the line that starts with `name` and a space. */
export const fieldOf = (output: string, name: string): string | undefined =>
  new RegExp(`^${name}[ \\t](.*)$`, 'm').exec(output)?.[1];

/** Returns a command that prints the settings of a process. Its output contains secrets. */
export function settingsCommand(pid: number): string {
  const proc = quote(`/proc/${pid}`);
  const field = (name: string, command: string) => `printf '${name} '; { ${command}; } 2>/dev/null; echo`;
  const link = (name: string) => `[ -p ${proc}/${name} ] || readlink -n ${proc}/${name} | base64 -w0`;
  return [
    field('ENVIRON', `base64 -w0 ${proc}/environ`),
    field('CMDLINE', `base64 -w0 ${proc}/cmdline`),
    field('CWD', link('cwd')),
    field('STDOUT', link('fd/1')),
    field('STDERR', link('fd/2')),
    `grep -hE '^(Uid:|Gid:|Groups:|Umask:|Max |btime )' ${proc}/status ${proc}/limits /proc/stat 2>/dev/null`,
    schedulingCommand(pid),
    `stat -c 'USER %U' ${proc} 2>/dev/null`,
  ].join('\n');
}

/** Reads the text of /proc/PID/limits. */
export function parseLimits(output: string): Limits {
  return Object.fromEntries(
    Object.entries(LIMITS).flatMap(([row, name]) => {
      const [, soft, hard] =
        new RegExp(`^Max ${row} +(\\d+|unlimited) +(\\d+|unlimited)`, 'm').exec(output) ?? [];
      return soft && hard ? [[name, [soft, hard]]] : [];
    }),
  );
}

const isFile = (path: string) =>
  path === '/dev/null' || (path.startsWith('/') && !/^\/(dev|proc)\//.test(path));

/** Reads the output of `settingsCommand`. Returns undefined if the process is gone or belongs to a user whose processes are hidden. */
export function parseSettings(output: string, secondsAfterBoot: number): ProcessSettings | undefined {
  const bytes = (name: string) => Buffer.from(fieldOf(output, name) ?? '', 'base64').toString('latin1');
  const words = (name: string) => bytes(name).replace(/\0$/, '').split('\0');
  const numbers = (name: string) => (fieldOf(output, `${name}:`)?.match(/\d+/g) ?? []).map(Number);
  const path = (name: string) => bytes(name).replace(/ \(deleted\)$/, '');
  const [uid] = numbers('Uid');
  const [gid] = numbers('Gid');
  const cwd = path('CWD');
  if (uid === undefined || gid === undefined || !cwd || !bytes('CMDLINE')) return undefined;
  const umask = fieldOf(output, 'Umask:')?.trim();
  const stdout = path('STDOUT');
  const stderr = path('STDERR');
  return {
    user: fieldOf(output, 'USER') ?? String(uid),
    uid,
    gid,
    groups: numbers('Groups'),
    cwd,
    command: words('CMDLINE'),
    environment: words('ENVIRON').filter((entry) => entry.indexOf('=') > 0),
    limits: parseLimits(output),
    scheduling: parseScheduling(output),
    ...(umask && { umask }),
    ...(isFile(stdout) && { stdout }),
    ...(isFile(stderr) && { stderr }),
    startedAt: Number(fieldOf(output, 'btime') ?? 0) + Math.floor(secondsAfterBoot),
  };
}

const amount = (limit: string) => (limit === 'unlimited' ? Number.POSITIVE_INFINITY : Number(limit));

/** Returns the resources whose wanted hard limit is above the one that a login has. Only root can raise those. */
export function limitsAbove(wanted: Limits, allowed: Limits): string[] {
  return Object.entries(wanted).flatMap(([name, [, hard]]) =>
    amount(hard) > amount(allowed[name]?.[1] ?? 'unlimited') ? [name] : [],
  );
}

/** Returns the wanted limits, lowered to what a login is allowed. */
export function limitsWithin(wanted: Limits, allowed: Limits): Limits {
  const lowered = Object.entries(wanted).map(([name, values]) => {
    const max = allowed[name]?.[1] ?? 'unlimited';
    return [name, values.map((value) => (amount(value) > amount(max) ? max : value))];
  });
  return Object.fromEntries(lowered);
}
