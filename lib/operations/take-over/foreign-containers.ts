import { posix as path } from 'node:path';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { canBeOwn } from '@/lib/cluster/records/layout';
import type { ServerProcess } from '@/lib/core/commands/processes';
import { quote } from '@/lib/core/commands/quote';
import { IMAGE_PROGRAMS } from '@/lib/core/topology/mountable';

/** The licence path in DolphinDB's images. */
export const IMAGE_LICENCE = `${IMAGE_PROGRAMS}/dolphindb.lic`;

/** Details of a container that sees different files from the host at the paths its nodes use. */
export interface Apart {
  /** Its addresses, if only the host itself can reach it. */
  addresses: string[];
  /** It has a mounted licence instead of the image's. */
  licence: boolean;
}

export type SeenProcess = ServerProcess & { apart?: Apart };

/**
 * Returns the directory that contains a containerized process's home, as a path inside the container; undefined if
 * Deck could not run the process from there.
 */
export function directoryInside({ args, mode, cwd, exe, container, apart }: SeenProcess): string | undefined {
  const at = args.indexOf('-home');
  if (!container || at === -1) return undefined;
  const home = path.resolve(cwd || '/', args[at + 1] ?? '');
  const data = mode === 'controller' || mode === 'agent' ? home : path.dirname(home);
  const dir = path.dirname(data);
  // A mount there would hide the binaries.
  if (path.basename(data) !== 'data' || !canBeOwn(dir) || isWithin(IMAGE_PROGRAMS, dir)) return undefined;
  return apart && exe !== `${IMAGE_PROGRAMS}/dolphindb` ? undefined : dir;
}

/** Returns the path by which the host can reach a running process's file. */
export const throughProcess = (pid: number, file: string): string => `/proc/${pid}/root${file}`;

/**
 * Returns a read-only command that prints the containerized processes that see different files from the host at
 * their paths. Only root can see them.
 */
export function apartCommand(processes: readonly ServerProcess[]): string {
  const lines = processes.flatMap((process) => {
    const dir = directoryInside(process);
    if (!dir) return [];
    const { pid } = process;
    const inside = quote(throughProcess(pid, dir));
    return [
      `if [ -d ${inside} ] && ! [ ${inside} -ef ${quote(dir)} ]; then`,
      `  printf 'apart\\t${pid}\\t%s\\t' "$(grep -c ' ${IMAGE_LICENCE} ' /proc/${pid}/mountinfo)"`,
      `  [ "$(readlink /proc/${pid}/ns/net)" = "$(readlink /proc/self/ns/net)" ] || awk '/32 host LOCAL/{printf "%s ", last} {last=$2}' /proc/${pid}/net/fib_trie`,
      '  echo; fi',
    ];
  });
  return [...lines, 'true'].join('\n');
}

/** Reads the output of `apartCommand` and marks the processes. */
export function withApart(processes: readonly ServerProcess[], output: string): SeenProcess[] {
  const found = new Map(
    output.split('\n').flatMap((line): [number, Apart][] => {
      const [word, pid, licence, addresses = ''] = line.split('\t');
      const own = [...new Set(addresses.split(' ').filter(Boolean))];
      return word === 'apart' ? [[Number(pid), { licence: licence !== '0', addresses: own }]] : [];
    }),
  );
  return processes.map((process) => {
    const apart = found.get(process.pid);
    return apart ? { ...process, apart } : process;
  });
}
