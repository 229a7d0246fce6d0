// Tests on a host whether the files that a node needs at its start are there, and open to its user.

import { X509Certificate } from 'node:crypto';
import { posix } from 'node:path';
import { runnableTest } from '@/lib/cluster/installations/executable-lock';
import { fileOf, logOf, pathsOf } from '@/lib/cluster/installations/paths';
import { parseSpace, statSpace } from '@/lib/core/commands/disk-space';
import { isServer, valueAfter } from '@/lib/core/commands/processes';
import { quote, quoteAll, shell } from '@/lib/core/commands/quote';
import { errorPattern } from '@/lib/core/errors/system-errors';
import { configFileOf, isLaunched } from '@/lib/core/topology/roles';
import { accessLines, type FileCheck, SAY } from './access';
import type { Launch } from './launcher';
import type { InstallationScan } from './sources';

/**
 * `option`: a path on the command line leads somewhere else. `swapped`: the executable is not the one that runs.
 * `foreign`: it holds another user's files. `failing`: closed to the other user that the node runs as now.
 */
export type FileFault =
  | 'executable'
  | 'noexec'
  | 'no-user'
  | 'no-unit'
  | 'library'
  | 'swapped'
  | 'option'
  | 'denied'
  | 'unwritable'
  | 'foreign'
  | 'failing'
  | 'full'
  | 'wiped'
  | 'absent'
  | 'no-certificate'
  | 'half-certificate'
  | 'wrong-key';

export interface StartFiles {
  faults: { fault: FileFault; subject: string }[];
  licence?: { path: string; changed: number; bytes: Buffer };
  certificate?: X509Certificate;
}

function executableOf({
  node,
  next: {
    by,
    command: [first = ''],
    cwd,
  },
}: FileCheck): string {
  return by && first.includes('/') ? posix.resolve(cwd, first) : pathsOf(node).binary;
}

function optionLines({ node, last, next }: FileCheck): string[] {
  const { data, programs } = pathsOf(node);
  const own: [option: string, path: string, fallback: string][] = [
    ['-home', data, programs],
    ['-config', fileOf(node, configFileOf(node)), 'dolphindb.cfg'],
    ['-clusterConfig', fileOf(node, 'cluster.cfg'), 'cluster.cfg'],
    ['-nodesFile', fileOf(node, 'cluster.nodes'), 'cluster.nodes'],
  ];
  return own.flatMap(([option, path, fallback]) => {
    // DolphinDB does not document which of two equal options counts.
    const paths = ({ command, cwd }: Launch): string[] =>
      (command.includes(option) ? command.filter((_, at) => command[at - 1] === option) : [fallback]).map(
        (value) => posix.resolve(cwd, value),
      );
    if ([last, next].every(({ command }) => !command.includes(option))) return [];
    return paths(next)
      .filter((now) => now !== path && !paths(last).includes(now))
      .map((now) => shell`[ ${now} -ef ${path} ] || say option ${option}`);
  });
}

function programLines(check: FileCheck): string[] {
  const { process, node, next } = check;
  const { programs, data, binary } = pathsOf(node);
  const exe = executableOf(check);
  const script = valueAfter(next.command, '-script');
  const places = script ? [data, next.cwd, programs].map((dir) => posix.resolve(dir, script)) : [];
  const lines = [
    `if ${runnableTest(exe)} && ${shell`[ -f ${exe} ] && [ -s ${exe} ]`}; then :`,
    shell`elif [ -s ${exe} ] && findmnt -no OPTIONS -T ${exe} | tail -n 1 | grep -qw noexec; then say noexec "$(findmnt -no TARGET -T ${exe} | tail -n 1)"`,
    shell`else say executable ${exe}; fi`,
    shell`[ ! -e ${exe} ] || [ ${exe} -ef ${binary} ] || say option ${exe}`,
    ...(script
      ? [
          `${places.map((path) => shell`[ -f ${path} ]`).join(' || ')} || say library ${quote(places.at(-1) ?? '')}`,
        ]
      : []),
  ];
  if (!process?.exe || !isServer(process)) return lines;
  const proc = `/proc/${process.pid}`;
  return [
    ...lines,
    shell`[ ${`${proc}/exe`} -ef ${exe} ] || [ ! -e ${exe} ] || { why=$(cmp ${`${proc}/exe`} ${exe} 2>&1); case $? in 0) ;; 1) say swapped ${exe} ;; *) gap "$why" ;; esac; }`,
    // A process keeps running with libraries that were deleted.
    `for f in $(awk '$7 == "(deleted)" && $6 ~ /[.]so/ && !seen[$6]++ {print $6}' ${proc}/maps); do [ -e "$f" ] || [ ! "\${f%/*}" -ef ${quote(programs)} ] || say library "$f"; done`,
  ];
}

/** The private key stays on the host. */
function certificateLines(dir: string): string[] {
  return [
    shell`c=${`${dir}/server.crt`} k=${`${dir}/serverPrivate.key`}`,
    `printf 'CERTIFICATE\\t%s\\t' "$c"; sed -n '/PRIVATE KEY/,/END/d; /BEGIN CERTIFICATE/,$p; /END CERTIFICATE/q' "$c" | head -c 65536 | base64 -w0; echo`,
    'if [ -e "$c" ] && [ -e "$k" ]; then',
    '  command -v openssl >/dev/null || gap "openssl is not installed, so $k was not compared with its certificate"',
    '  [ -r "$k" ] || gap "$k: Permission denied"',
    '  [ ! -r "$k" ] || ! p=$(openssl x509 -noout -pubkey -in "$c") || [ "$p" = "$(openssl pkey -pubout -passin pass: -in "$k")" ] || say wrong-key "$k"',
    'elif [ -e "$c" ]; then say half-certificate "$k"; elif [ -e "$k" ]; then say half-certificate "$c"; else say no-certificate "$c"; fi',
  ];
}

function spillLines({ spill, written }: FileCheck): string[] {
  if (!spill?.startsWith('/')) return [];
  return [
    shell`s=$(readlink -m ${spill})`,
    `for d in ${shell`${written}`}; do case $(readlink -e "$d") in '') ;; "$s" | "\${s%/}"/*) say wiped "$d" ;; esac; done`,
  ];
}

export function startFilesCommand(check: FileCheck, scan: InstallationScan): string {
  const { node, next, written, keys } = check;
  const { data, programs } = pathsOf(node);
  const logs = posix.dirname(logOf(node));
  // The licence belongs beside the executable. The server may also search where it looks for its other files.
  const searched = node.project
    ? [programs]
    : [programs, isLaunched(node) ? data : `${data}/${node.alias}`, next.cwd];
  return [
    SAY,
    'PATH=$PATH:/usr/sbin:/sbin',
    shell`for licence in ${searched.map((dir) => `${dir}/dolphindb.lic`)}; do [ ! -e "$licence" ] || break; done`,
    `stat -L --printf 'LICENCE\\t%n\\t%.3Z\\t' "$licence" && head -c 65536 "$licence" | base64 -w0; echo`,
    ...optionLines(check),
    ...(node.project ? [] : [...programLines(check), shell`[ -d ${logs} ] || say absent ${logs}`]),
    ...(next.starter && next.starter !== executableOf(check)
      ? [shell`[ -s ${next.starter} ] || say absent ${next.starter}`]
      : []),
    ...(next.required ?? []).map(
      (path) =>
        shell`[ -e ${path} ] || ! ls -L ${path} 2>&1 | grep -qE ${errorPattern('missing')} || say absent ${path}`,
    ),
    ...(next.units ?? []).map(
      (unit) =>
        shell`! systemctl show -p LoadState -- ${unit} | grep -qE 'not-found|masked' || say no-unit ${`Requires=${unit}`}`,
    ),
    ...(next.unitUser && !/^\d+$/.test(next.unitUser)
      ? [shell`id ${next.unitUser} >/dev/null || say no-user ${`User=${next.unitUser}`}`]
      : []),
    ...(keys ? certificateLines(keys) : []),
    ...spillLines(check),
    ...accessLines(check, executableOf(check), scan),
    statSpace(quoteAll([...written, logs]), 'SPACE\\t%n\\t'),
  ].join('\n');
}

export function parseStartFiles(rows: string[][]): StartFiles {
  const faults = rows.flatMap(([tag, first = '', ...rest]): StartFiles['faults'] => {
    if (tag === 'FAULT') return [{ fault: first as FileFault, subject: rest.join(' ') }];
    const space = tag === 'SPACE' && parseSpace(rest.join(' '));
    if (!space) return [];
    // Writes fail before the last few blocks are used.
    const { sizeBytes, freeBytes, blockBytes, freeInodes = Infinity } = space;
    const isFull = (sizeBytes > 0 && freeBytes < 16 * blockBytes) || freeInodes < 4;
    return isFull ? [{ fault: 'full', subject: first }] : [];
  });
  const [, path, changed = '', content = ''] = rows.find(([tag]) => tag === 'LICENCE') ?? [];
  const licence = path && {
    path,
    changed: Number(changed.replace(',', '.')),
    bytes: Buffer.from(content, 'base64'),
  };
  const files = { faults, ...(licence && { licence }) };
  const [, subject = '', pem] = rows.find(([tag]) => tag === 'CERTIFICATE') ?? [];
  try {
    return pem ? { ...files, certificate: new X509Certificate(Buffer.from(pem, 'base64')) } : files;
  } catch {
    return { ...files, faults: [...faults, { fault: 'wrong-key', subject }] };
  }
}
