// Tests on a host whether a node's files are open to the user that it runs as, and to the one that it would start as.

import { runnableTest } from '@/lib/cluster/installations/executable-lock';
import { fileOf, logOf, pathsOf } from '@/lib/cluster/installations/paths';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { FILE_SYSTEM_PATTERN, OF_FILE_SYSTEM } from '@/lib/core/commands/contents';
import type { ServerProcess } from '@/lib/core/commands/processes';
import { shell } from '@/lib/core/commands/quote';
import { configFileOf, isLaunched } from '@/lib/core/topology/roles';
import type { Launch } from './launcher';
import type { InstallationScan } from './sources';

export interface FileCheck {
  node: NodeArgs;
  last: Launch;
  next: Launch;
  process: ServerProcess | undefined;
  /** The user that it runs as or last ran as, if it would start as another. */
  otherUser?: string | undefined;
  /** The tests are repeated for Health. */
  isWatched?: boolean;
  /** Directories that the node writes to, or creates. */
  written: string[];
  /** Files in them that it changes. */
  metadata: string[];
  /** The directory of its certificate, if it serves HTTPS. */
  keys: string | undefined;
  /** The directory that it empties at every start. */
  spill: string | undefined;
}

export const SAY = `say() { printf 'FAULT\\t%s\\t%s\\n' "$1" "$2"; }
gap() { printf 'GAP\\t%s\\n' "$1"; }`;

const SEARCH_SECONDS = 8;

function writeTests({ node, written, metadata }: FileCheck, fault: 'unwritable' | 'failing'): string[] {
  return [
    // The path itself is named, because the remedy must not be applied to a parent such as /.
    `for p in ${shell`${[...written, ...metadata, logOf(node)]}`}; do d=$p; while [ ! -e "\${d:-/}" ]; do d=\${d%/*}; done; [ -w "\${d:-/}" ] || say ${fault} "$p"; done`,
    shell`for v in ${written.filter((dir) => dir.endsWith('/CHUNKS'))}; do`,
    `  for d in "$v"/*; do case \${d##*/} in (${FILE_SYSTEM_PATTERN}) continue;; esac; [ ! -d "$d" ] || [ -w "$d" ] || say ${fault} "$d"; done`,
    // A sample shows files that another user has written, as after a start by root.
    // Long lines fill find's buffer and the pipe, so that find ends soon after head.
    shell`  ! find -L "$v" ${OF_FILE_SYSTEM} -prune -o \\( -uid -"$(id -u)" -o -uid +"$(id -u)" \\) ! -writable -printf 'U%1000y\\n' -o -printf '%1000y\\n' | head -n 500 | grep -q ^U || say ${fault} "$v"`,
    'done',
  ];
}

/** A sample would miss the few partitions that another user has added to a large volume. */
function foreignTests({ node, written }: FileCheck): string[] {
  const paths = new Set([...written, `${pathsOf(node).data}/${node.alias}`, logOf(node)]);
  return [
    shell`for p in ${[...paths]}; do {`,
    shell`  f=$(timeout ${SEARCH_SECONDS} find -L "$p" ${OF_FILE_SYSTEM} -prune -o -name '.deck-*' -prune -o ! -type l ! -uid "$(id -u)" ! -writable -print -quit 2>/dev/null)`,
    `  case $?,$f in (*,?*) say foreign "$p";; (124,) gap "$p: too many files to check that all belong to $(id -un)";; esac`,
    '} & done; wait',
  ];
}

/** Returns undefined if Deck cannot become that user. */
function asUser(user: string, tests: string[], { root, login }: InstallationScan): string[] | undefined {
  if (user === login) return tests;
  if (!root) return undefined;
  // Unlike su, chroot changes the user without opening a login session. `id` lists the primary group first.
  return [
    shell`u=${user} all=; for g in $(id -G "$u"); do all=\${all:+$all,}$g; done`,
    shell`{ why=$(licence=$licence chroot --userspec="$(id -u "$u"):\${all%%,*}" --groups="$all" / sh -c ${[SAY, ...tests].join('\n')} 2>&1 >&3); } 3>&1 || gap "$u: $why"`,
  ];
}

export function accessLines(check: FileCheck, exe: string, scan: InstallationScan): string[] {
  const { node, next, keys, process, otherUser, isWatched } = check;
  const user = node.project ? 'root' : next.user;
  if (!user) return [];
  const read = [
    ...(isLaunched(node) ? [fileOf(node, configFileOf(node))] : []),
    ...(keys ? [`${keys}/serverPrivate.key`] : []),
  ];
  const tests = [
    shell`for f in "$licence" ${read}; do [ ! -e "$f" ] || [ -r "$f" ] || say denied "$f"; done`,
    `${runnableTest(exe)} || ${shell`[ ! -f ${exe} ] || say denied ${exe}`}`,
    ...writeTests(check, 'unwritable'),
    // Health repeats its tests too often for a complete search.
    ...(otherUser && !isWatched ? foreignTests(check) : []),
  ];
  const untested = node.project ? [] : [shell`gap ${`${scan.login} cannot test the permissions of ${user}`}`];
  const present = isWatched && process && otherUser && asUser(otherUser, writeTests(check, 'failing'), scan);
  return [...(asUser(user, tests, scan) ?? untested), ...(present || [])];
}
