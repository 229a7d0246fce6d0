import type { Lease } from '@/lib/core/access/lease';
import { quote } from '@/lib/core/commands/quote';
import { traceShell } from '@/lib/core/commands/trace';
import { reportActivity } from './activity';
import { fenceLines } from './fence';

/** A remote command's pid, process group and start time (`/proc/<pid>/stat` field 22). The start time detects a reused pid. */
export interface RemoteProcess {
  pid: number;
  group: number;
  startedAt: string;
}

export interface WrapOptions {
  /** First word of the line in which the command reports its process. */
  nonce: string;
  /** `plain` = as the user; otherwise through sudo, which may ask for the password with `sudoPrompt`. */
  as: 'plain' | 'sudo' | 'sudo-password';
  /** A non-root user to run as. With `plain`, the login user must be root. */
  user?: string;
  /** Kill the process group when its SSH session closes. For long-running commands. */
  watch: boolean;
  /** Also report on standard error how much work the command has done. */
  reportsActivity?: boolean;
  /** Set when a standby may take over. */
  lease?: Lease | undefined;
  /** See `ExecOptions`. */
  keepEnvironment?: boolean | undefined;
}

const READ_STAT = `read -r _d _d _d _d _g ${'_d '.repeat(16)}_s _d 2>/dev/null`;

const ANNOUNCE = [
  '_p=$1 _g= _s= _w=',
  `${READ_STAT} </proc/$$/stat`,
  'PATH=$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin; export PATH',
];

/**
 * Deck parses what programs print, so only the character set stays as the login has it: without it, file names in
 * Chinese would be escaped. Root's files are for the nodes' user too, whatever root's umask. Secrets get their own mode.
 */
const PREDICTABLE = [
  '{ [ -z "$LC_ALL" ] || export LC_CTYPE="$LC_ALL"; export LC_MESSAGES=C LC_TIME=C LC_NUMERIC=C LC_COLLATE=C',
  // With TMOUT, bash's `read` gives up on a slow search as if it had ended.
  'unset LC_ALL LANGUAGE TMOUT; } 2>/dev/null',
  '[ ! -O / ] || umask 022',
  // sudo drops this variable, and a copy between hosts needs it.
  '[ -z "$3" ] || export SSH_CONNECTION="$3"',
];

/** Undoes the LC_ALL=C that sudo needs for its own messages, and passes on. `$2` is the login's value. */
const LOGIN_LOCALE = '[ "$LC_ALL" != C ] || { LC_ALL=$2; [ -n "$2" ] || unset LC_ALL; } 2>/dev/null';

/** Returns what is printed before Deck switches user. It tells a refusal by sudo from a login that runs no commands. */
export const shellMark = (nonce: string): string => `${nonce}:`;

/** Returns sudo's prompt, which follows its pid and a dot. It must not occur in the command, which sudo repeats when it refuses. */
export const sudoPrompt = (nonce: string): string => `${nonce}-password`;

/** Returns what the shell prints once sudo has let it in, to ask for its script. */
export const scriptRequest = (nonce: string): string => `${nonce}-script`;

/** The session's sshd is our parent. Where /proc hides it (hidepid), only the command itself is watched. */
const watchdog = (eachSecond: string, reportsTo: string): string[] => [
  '[ -d "/proc/$_p" ] || _p=$$',
  `( while [ -d "/proc/$_p" ] && [ -d "/proc/$$" ]; do sleep 1 3>&-; ${eachSecond} >&3; done`,
  '[ -d "/proc/$$" ] || exit 0',
  `trap "" TERM; kill -s TERM -- "-$_g"; sleep 5; kill -s KILL -- "-$_g" ) 3>${reportsTo} </dev/null >/dev/null 2>&1 & _w=$!`,
];

/** For a command that is wrapped without `watch`: from here on, it is killed when its SSH session closes. */
export const WATCH_SESSION: string = watchdog(':', '/dev/null').join('\n');

const watched = (eachSecond: string): string[] => [
  ...watchdog(eachSecond, '&2'),
  '/bin/sh -c "$_c"; _r=$?; kill "$_w" 2>/dev/null; exit "$_r"',
];

/** sudo logs every command line in full. A longer script goes to standard input. */
const LOGGED_BYTES = 1024;

/** Escapes the characters that csh and fish treat differently inside quotes. `printf %b` decodes the result. */
const portable = (text: string) =>
  quote(text.replace(/[\n!'\\]/g, (char) => `\\0${char.charCodeAt(0).toString(8).padStart(3, '0')}`));

/**
 * Returns the command prefix that switches user, or '' for the login user. Minimal systems lack sudo, and root does
 * not need it.
 */
function becoming({ as, user, nonce }: Pick<WrapOptions, 'as' | 'user' | 'nonce'>): string {
  if (as === 'plain')
    return user
      ? `HOME=~${user}; PATH=$PATH:/usr/sbin:/sbin; export HOME PATH; exec runuser -u ${user} -- `
      : '';
  const ask = as === 'sudo' ? '-n' : `-S -p "$$.${sudoPrompt(nonce)}"`;
  return `PATH=$PATH:/usr/local/bin:/usr/bin:/bin; export LC_ALL=C; exec sudo ${ask} ${user ? `-H -u ${user} ` : ''}-- `;
}

/** The script prints its process details first (earlier login shell output is noise), then runs the command. */
function scriptOf(command: string, options: WrapOptions): string {
  const { nonce, as, user, watch, reportsActivity, lease, keepEnvironment } = options;
  const announce = `printf '%s %s %s %s\\n' ${quote(nonce)} "$$" "\${_g:-$$}" "\${_s:-0}"`;
  const eachSecond = reportsActivity ? reportActivity(nonce) : ':';
  const run = watch || reportsActivity ? watched(eachSecond) : ['shift "$#"; eval "$_c"'];
  // The target user may have no access to the login user's directory, which makes `find` fail.
  const home = user ? ['cd "$HOME" 2>/dev/null || cd /'] : [];
  const fence = lease ? fenceLines(lease, READ_STAT) : [];
  const kept = as === 'plain' ? [] : [LOGIN_LOCALE];
  const environment = keepEnvironment ? kept : PREDICTABLE;
  const lines = [`_c=${quote(command)}`, ...environment, ...home, ...ANNOUNCE, announce, ...fence, ...run];
  const script = lines.join('\n');
  traceShell({ command: script });
  return script;
}

/**
 * sshd makes each session the leader of a new process group and passes the line to the user's login shell, which may
 * be csh or fish.
 */
function lineOf(script: string, { as, user, nonce }: WrapOptions): string {
  const other = becoming({ as, user, nonce });
  // Reuse the shell for the login user, which saves a process on every command.
  const start = other
    ? `printf %s: ${nonce}; _l=$LC_ALL; ${other}/bin/sh -c "$(printf %b "$1")" deck "$PPID" "$_l" "$SSH_CONNECTION"`
    : 'set -- "$PPID" "$(printf %b "$1")"; eval "$2"';
  traceShell({ command: start });
  return `exec /bin/sh -c '${start}' deck ${portable(script)}`;
}

/** Returns the SSH command line that runs `command` with /bin/sh. */
export const wrap = (command: string, options: WrapOptions): string =>
  lineOf(scriptOf(command, options), options);

export interface Wrapped {
  line: string;
  /** To be sent on standard input after `scriptRequest`. Any earlier, sudo would take it for the password. */
  script?: string;
}

/** Like `wrap`, but sudo's log gets the label instead of a long script. The script runs only if it arrives whole. */
export function wrapQuietly(command: string, label: string, options: WrapOptions): Wrapped {
  const body = scriptOf(command, options);
  if (options.as === 'plain' || Buffer.byteLength(body) <= LOGGED_BYTES)
    return { line: lineOf(body, options) };
  const end = `#${options.nonce}`;
  const script = `${body}\n${end}`;
  const loader = [
    // Process scans recognise Deck's own commands by this name.
    `_c=${quote(label.replace(/[^\w ./:-]/g, '').slice(0, 80))}`,
    `printf ${scriptRequest(options.nonce)}`,
    `_t=$(PATH=$PATH:/usr/bin:/bin head -c ${Buffer.byteLength(script)})`,
    `case $_t in *"${end}") eval "$_t";; *) echo incomplete script >&2; exit 74;; esac`,
  ].join('; ');
  traceShell({ command: loader });
  return { line: lineOf(loader, options), script };
}

/** Parses the line with the process details. Returns undefined for any other line. */
export function readAnnouncement(line: string, nonce: string): RemoteProcess | undefined {
  const [word, pid, group, startedAt] = line.trim().split(' ');
  if (word !== nonce || !pid || !group || !startedAt) return undefined;
  return { pid: Number(pid), group: Number(group), startedAt };
}

/** Returns the command that kills a process group: TERM, then KILL after up to 3 s. It does nothing if the pid was reused. */
export function killGroup({ pid, group, startedAt }: RemoteProcess): string {
  return [
    `if [ -r /proc/${pid}/stat ]; then _s=; ${READ_STAT} </proc/${pid}/stat; [ "$_s" = ${startedAt} ] || exit 0; fi`,
    `kill -s TERM -- -${group} 2>/dev/null || exit 0`,
    `_i=0; while [ $_i -lt 30 ] && kill -s 0 -- -${group} 2>/dev/null; do _i=$((_i+1)); sleep 0.1; done`,
    `kill -s KILL -- -${group} 2>/dev/null`,
    'exit 0',
  ].join('\n');
}
