import { quote, shell } from '@/lib/core/commands/quote';
import { newKeyPair } from './key-pair';
import type { ConnectOptions, ExecOptions, HostConnection } from './types';

/** A command and where it runs. */
export interface End {
  conn: HostConnection;
  command: string;
  stdin?: string;
}

export type PipeOptions = Pick<ExecOptions, 'timeoutMs' | 'untilStalled' | 'signal' | 'label'> & {
  onBytes(sent: number): void;
};

/** Below this size, copying through Deck is faster than setting up a direct copy. */
export const WORTH_BYTES = 64 * 1024 * 1024;

const CHECK_MS = 30_000;
const KEYS = '"$(readlink -f ~/.ssh/authorized_keys)"';

/** Also removes expired keys that a killed Deck left behind. Replaces the file by rename, so that logins never see it without its keys. */
const dropKeys = (key: string) =>
  [
    `k=${KEYS}`,
    'if [ -f "$k" ]; then cp -p "$k" "$k.deck" || exit 1',
    `awk -v key=${quote(key)} -v now="$(date +%s)" 'index($0, key) == 0 && !($NF ~ /^deck-copy-[0-9]+$/ && substr($NF, 11) + 0 < now)' "$k" > "$k.deck" && mv -f "$k.deck" "$k"; fi`,
  ].join('\n');

/** Runs while no other copy changes the same file. */
const locked = (script: string) => `( flock 9 || exit 1\n${script}\n) 9< ~/.ssh`;

/**
 * Lets the holder of a key run this one command, while its script exists and has not expired. Prints the host's
 * listening address and host keys.
 */
const admit = (command: string, key: string, seconds: number) =>
  [
    '[ -n "$SSH_CONNECTION" ] && command -v flock >/dev/null || exit 3',
    `umask 077; d=$(mktemp -d) && mkdir -p ~/.ssh || exit 3; end=$(($(date +%s) + ${seconds}))`,
    // In a separate file, because sshd passes a forced command to the login shell, which could be any shell.
    'printf \'[ "$SSH_ORIGINAL_COMMAND" != look ] || exit 0\\n[ "$(date +%%s)" -lt %s ] || exit 1\\n\' "$end" > "$d/receive"',
    `printf '%s\\n' ${quote(command)} >> "$d/receive"`,
    locked(
      [
        dropKeys(key),
        `k=${KEYS}; [ ! -s "$k" ] || [ -z "$(tail -c 1 "$k")" ] || echo >> "$k"`,
        `printf 'restrict,command="sh %s/receive" %s deck-copy-%s\\n' "$d" ${quote(key)} "$end" >> "$k"`,
      ].join('\n'),
    ),
    'set -- "$d" $SSH_CONNECTION; printf "%s %s %s %s\\n" "$1" "$4" "$5" "$(id -un)"',
    'cat /etc/ssh/ssh_host_*_key.pub',
  ].join('\n');

interface Way {
  /** The copy's directory on each host. */
  source: string;
  target: string;
  key: string;
  /** Prefix for running a command on the target from the source. */
  ssh: string;
}

const sshOf = (dir: string, [, address = '', port = '', user = '']: string[]) => {
  const settings = {
    BatchMode: 'yes',
    IdentitiesOnly: 'yes',
    StrictHostKeyChecking: 'yes',
    HostKeyAlias: 'deck',
    UserKnownHostsFile: `${dir}/known`,
    GlobalKnownHostsFile: '/dev/null',
    ConnectTimeout: '5',
    ServerAliveInterval: '15',
  };
  const options = Object.entries(settings).flatMap(([name, value]) => ['-o', `${name}=${value}`]);
  return shell`ssh -F /dev/null -T -i ${`${dir}/key`} ${options} -p ${port} -l ${user} ${address}`;
};

async function prepare(
  source: HostConnection,
  target: HostConnection,
  command: string,
  { timeoutMs, signal }: ConnectOptions,
): Promise<Way | undefined> {
  const options = {
    timeoutMs: CHECK_MS,
    partial: true,
    ...(signal && { signal }),
    label: 'prepare a host-to-host copy',
  };
  const pair = newKeyPair();
  const key = pair.public.split(' ').slice(0, 2).join(' ');
  const admitted = await target.exec(admit(command, key, Math.ceil(timeoutMs / 1000)), options);
  const [where = '', ...hostKeys] = admitted.stdout.trim().split('\n');
  const words = where.split(' ');
  const way = { source: '', target: words[0] ?? '', key, ssh: '' };
  if (admitted.exitCode !== 0 || words.length !== 4) return undefined;
  const known = hostKeys.map((line) => `deck ${line}`).join('\n');
  const holding = `command -v ssh >/dev/null || exit 3; umask 077; d=$(mktemp -d) && cat > "$d/key" && printf '%s\\n' ${quote(known)} > "$d/known" && echo "$d"`;
  const held = await source.exec(holding, { ...options, stdin: pair.private });
  way.source = held.stdout.trim();
  way.ssh = sshOf(way.source, words);
  const reached = held.exitCode === 0 && (await source.exec(`${way.ssh} look </dev/null`, options));
  if (reached && reached.exitCode === 0) return way;
  await forget(source, target, way);
  return undefined;
}

/** Removes the copy's files and key from the hosts. If that fails, the key expires by itself. */
async function forget(source: HostConnection, target: HostConnection, way: Way): Promise<void> {
  const options = { timeoutMs: CHECK_MS, partial: true, label: 'clean up after a host-to-host copy' };
  const remove = (dir: string) => (dir ? `rm -rf ${quote(dir)}` : 'true');
  await Promise.allSettled([
    source.exec(remove(way.source), options),
    target.exec(`${remove(way.target)}\n${locked(dropKeys(way.key))}`, options),
  ]);
}

/** Progress is read from the `dd` process. The shell reports only the last exit status of a pipeline. */
const sending = (command: string, { source, ssh }: Way) =>
  [
    `d=${quote(source)}`,
    '( while sleep 1; do [ -s "$d/pid" ] || continue',
    'now=$(sed -n "s/^wchar: /deck-sent /p" "/proc/$(cat "$d/pid")/io" 2>/dev/null) || exit',
    '[ "$now" = "$last" ] || echo "$now"; last=$now; done ) & p=$!',
    `{ ( ${command}\n); echo $? > "$d/read"; } | sh -c 'echo $$ > "$0/pid"; exec dd bs=65536 2>/dev/null' "$d" | ${ssh} go; r=$?`,
    'kill $p 2>/dev/null; [ "$r" -eq 0 ] || exit "$r"; exit "$(cat "$d/read")"',
  ].join('\n');

/**
 * Pipes the output of a command on one host into a command on another, directly over SSH with a key valid only for
 * this copy. `onBytes` receives the bytes sent so far. Returns false, with nothing started, if the source cannot
 * sign in to the target. Throws as `exec`.
 */
export async function pipeHostToHost(
  from: End,
  to: Omit<End, 'stdin'>,
  { onBytes, ...options }: PipeOptions,
): Promise<boolean> {
  const way = await prepare(from.conn, to.conn, to.command, options);
  if (!way) return false;
  try {
    await from.conn.exec(sending(from.command, way), {
      ...options,
      printsProgress: true,
      ...(from.stdin !== undefined && { stdin: from.stdin }),
      onLine: (_, line) => {
        const sent = /^deck-sent (\d+)$/.exec(line)?.[1];
        if (sent) onBytes(Number(sent));
      },
    });
    return true;
  } finally {
    await forget(from.conn, to.conn, way);
  }
}
