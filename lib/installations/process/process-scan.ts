import { posix } from 'node:path';
import type { InstalledAt } from '@/lib/clusters/node';
import {
  listProcesses,
  parseProcesses,
  type ServerProcess,
  TICKS,
  valueAfter,
} from '@/lib/commands/processes';
import { quote } from '@/lib/commands/quote';
import { IMAGE_PROGRAMS } from '@/lib/topology/compose';
import { pathsOf } from '../paths';
import { isWithin } from '../sessions/identity';

/** A process whose command line mentions dolphindb. */
export interface ScannedProcess extends ServerProcess {
  /** The process's age at the time of the scan. */
  ageMs: number;
}

export interface ProcessScan {
  /** The installation's executable with symbolic links resolved. */
  binary: string;
  /** The directory that holds its nodes' home directories. */
  data?: string;
  processes: ScannedProcess[];
}

/** Returns a command that prints an installation's paths. `parseScan` reads it after the output of `listProcesses`. */
export function pathsCommand(at: InstalledAt): string {
  const { binary: file, data } = pathsOf(at);
  const binary = quote(file);
  return `printf 'DATA\\t%s\\nBINARY\\t' ${quote(data)}; readlink -f ${binary} 2>/dev/null || echo ${binary}`;
}

/** Returns a command that lists a host's processes and the installation's paths, for `belongingTo`. */
export function scanCommand(at: InstalledAt): string {
  return `${pathsCommand(at)}\n${listProcesses()}`;
}

/** Reads the output of `scanCommand`; other lines are left out. */
export function parseScan(output: string): ProcessScan {
  const valueFor = (name: string) => new RegExp(`^${name}\\s(.*)$`, 'm').exec(output)?.[1] ?? '';
  const uptimeMs = Number(valueFor('UPTIME')) * 1000;
  const processes = parseProcesses(output).map((process) => ({
    ...process,
    ageMs: Math.max(0, uptimeMs - (Number(process.startedAt) / TICKS) * 1000),
  }));
  return { binary: valueFor('BINARY'), data: valueFor('DATA'), processes };
}

const resolved = (cwd: string, path: string) => posix.resolve('/', cwd, path);

/** Returns the processes that run this installation's executable, found in /proc or (if interpreted) as the first or second word of the command line. All installations share one relative command line, so names are not enough. Containers share the image's executable, so they are matched by home directory (docs/adr/029-containers-like-hosts.md). */
export function belongingTo({ binary, data, processes }: ProcessScan): ScannedProcess[] {
  return processes.filter(({ exe, cwd, args }) => {
    if (exe === binary) return true;
    if (data && exe === `${IMAGE_PROGRAMS}/dolphindb`)
      return isWithin(resolved(cwd, valueAfter(args, '-home') ?? ''), data);
    if (cwd === '') return false;
    return args.slice(0, 2).some((word) => word.includes('/') && resolved(cwd, word) === binary);
  });
}

/** Returns whether a process is a node of one of these roles. */
export const isRole =
  (...roles: string[]) =>
  ({ mode = '' }: ServerProcess): boolean =>
    roles.includes(mode);

/** Returns whether a process is a data or compute node. */
export const isLed = isRole('datanode', 'computenode');

/** Finds a node among the processes of an installation: the one controller or agent by its mode, data and compute nodes by the alias in `-localSite`. */
export function findNode<P extends ServerProcess>(
  processes: P[],
  role: string,
  alias: string,
): P | undefined {
  return processes.find(({ mode, localSite }) =>
    role === 'controller' || role === 'agent' ? mode === role : localSite?.split(':')[2] === alias,
  );
}
