import { randomBytes } from 'node:crypto';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import { refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { LOGOUT, parseLogout } from '@/lib/inventory/hosts/probe/logout';
import type { ExecOptions } from '@/lib/protocols/ssh/types';
import type { HostContext } from '@/lib/runs/action';
import { briefly } from '../remote';
import { about } from './finding-subject';
import { descendantsOf, parseTable, SYSTEMD_CGROUP, type TableRow, tableCommand } from './process-table';
import { fieldOf } from './settings';

// setsid and nohup do not leave a login session's cgroup, and logind may kill that cgroup at logout.
// See docs/adr/032-launchers.md.

/** What happens to the processes of Deck's SSH session on a host. */
interface Session {
  user: string;
  /** They are killed when Deck disconnects. */
  kills: boolean;
  /** The user's own systemd outlives the session and can hold a node. */
  lingers: boolean;
}

const OWN_CGROUP = `$(grep -E '${SYSTEMD_CGROUP}' /proc/$$/cgroup 2>/dev/null | head -n 1 | cut -d: -f3-)`;
const AS_USER = 'export XDG_RUNTIME_DIR=/run/user/$(id -u)';
const USER_SCOPE = 'systemd-run --user --scope --quiet';
const SESSION = `echo "CGROUP ${OWN_CGROUP}"; printf 'USER %s\\n' "$(id -un)"
${LOGOUT}
[ -e "/var/lib/systemd/linger/$(id -un)" ] && (${AS_USER}; ${USER_SCOPE} true) >/dev/null 2>&1 && echo 'LINGERS 1'; true`;

/** Reads the output of `SESSION`. An sshd that is started for each connection takes its processes with it. */
export function parseSession(output: string): Session {
  const perConnection = /\/sshd?@[^/]*\.service$/.test(fieldOf(output, 'CGROUP') ?? '');
  return {
    user: fieldOf(output, 'USER') ?? '',
    kills: perConnection || parseLogout(output) !== undefined,
    lingers: fieldOf(output, 'LINGERS') === '1',
  };
}

const sessionOf = async (ctx: HostContext): Promise<Session> =>
  parseSession((await ctx.conn.exec(SESSION, briefly(ctx, 'check the login session'))).stdout);

function killedAtLogout(node: NodeArgs, user: string, seen?: string): Finding {
  return finding.error('LAUNCH-SESSION', {
    en: `${node.address} kills the processes of user ${user} at logout (KillUserProcesses), and Deck cannot start ${node.alias} outside its SSH session. The node would stop as soon as Deck disconnects.`,
    zh: `${node.address} 会在用户 ${user} 退出登录时结束其进程（KillUserProcesses），而 Deck 无法在自己的 SSH 会话之外启动 ${node.alias}。Deck 一断开连接，该节点就会停止。`,
    ...about(node),
    ...(seen && { seen }),
    remedy: {
      en: `Run “loginctl enable-linger ${quote(user)}” on the host as root, or give the host a credential with sudo. If the host has no user services, as on CentOS 7, add ${user} to KillExcludeUsers in /etc/systemd/logind.conf and restart systemd-logind.`,
      zh: `请以 root 身份在该主机上执行“loginctl enable-linger ${quote(user)}”，或为该主机配置具有 sudo 权限的凭据。若主机不支持用户级服务（如 CentOS 7），请在 /etc/systemd/logind.conf 的 KillExcludeUsers 中加入 ${user}，并重启 systemd-logind。`,
    },
  });
}

/** Returns a blocker if a node that Deck starts directly would not outlive the connection. */
export async function sessionFindings(ctx: HostContext, node: NodeArgs, root: boolean): Promise<Finding[]> {
  if (root) return [];
  const { kills, lingers, user } = await sessionOf(ctx);
  return kills && !lingers ? [killedAtLogout(node, user)] : [];
}

const scopeFor = ({ role }: NodeArgs) => `deck-${role}-${randomBytes(6).toString('hex')}.scope`;

/** Returns the detached processes that a command left in a cgroup, given the command's start time. Pure. */
export function leftBehind(table: TableRow[], cgroup: string, since: number): number[] {
  const here = table.filter((row) => row.cgroup === cgroup);
  const detached = here.filter(({ parent, startedAt = 0 }) => parent <= 1 && startedAt >= since);
  const pids = detached.map(({ pid }) => pid);
  return [...pids, ...descendantsOf(here, pids).map(({ pid }) => pid)];
}

/**
 * Older versions of systemd refuse OOMPolicy and TasksMax, and do not need them. Without the first, one data node that
 * runs out of memory would take the agent and its other nodes with it.
 * https://www.freedesktop.org/software/systemd/man/latest/org.freedesktop.systemd1.html
 */
function adoptCommand(scope: string, pids: number[]): string {
  const call = `busctl call org.freedesktop.systemd1 /org/freedesktop/systemd1 org.freedesktop.systemd1.Manager StartTransientUnit 'ssa(sv)a(sa(sv))' ${scope} fail`;
  const properties = [
    `PIDs au ${pids.length} ${pids.join(' ')}`,
    'TimeoutStopUSec t 600000000',
    'After as 1 network.target',
    'TasksMax t 18446744073709551615',
    'OOMPolicy s continue',
  ];
  return [5, 4, 3]
    .map((count) => `${call} ${count} ${properties.slice(0, count).join(' ')} 0`)
    .join(' 2>/dev/null || ');
}

/** A start script may still fork while its processes are moved. */
const MOVES = 5;

/** Moves what a start command left in Deck's session to a scope of its own. The processes keep all their settings. */
async function leaveSession(ctx: HostContext, node: NodeArgs, output: string): Promise<void> {
  const [since, cgroup = ''] = fieldOf(output, 'SESSION')?.split(' ') ?? [];
  if (!/\/(session-[^/]*\.scope|sshd?(@[^/]*)?\.service)$/.test(cgroup)) return;
  const options = { ...briefly(ctx, `move ${node.alias} out of the SSH session`), root: true, check: false };
  let refused = '';
  for (let move = 0; move < MOVES; move++) {
    const table = parseTable((await ctx.conn.exec(tableCommand(), { ...options, readOnly: true })).stdout);
    const pids = leftBehind(table, cgroup, Number(since));
    if (pids.length === 0) return;
    const scope = scopeFor(node);
    const { exitCode, stderr } = await ctx.conn.exec(adoptCommand(scope, pids), options);
    refused = stderr.trim();
    if (exitCode === 0)
      ctx.log({
        en: `moved ${node.alias} out of Deck’s SSH session, into the systemd scope ${scope}`,
        zh: `已将 ${node.alias} 从 Deck 的 SSH 会话移入 systemd scope ${scope}`,
      });
  }
  const { kills, user } = await sessionOf(ctx);
  if (kills) throw refusalOf([killedAtLogout(node, user, refused)]);
}

/** systemd-run would expand `$` in the command. */
function inUserScope(node: NodeArgs, command: string): string {
  const script = `eval "\`echo ${Buffer.from(command).toString('base64')} | base64 -d\`"`;
  return [
    AS_USER,
    `o=; for p in OOMPolicy=continue TasksMax=infinity; do ${USER_SCOPE} -p $p true 2>/dev/null </dev/null && o="$o -p $p"; done`,
    `exec ${USER_SCOPE} $o --unit ${scopeFor(node)} /bin/sh -c '${script}'`,
  ].join('\n');
}

/**
 * Runs a command that starts a node in the background, so that the node outlives Deck's SSH session. `canRoot`: the
 * credential can become root. Returns the command's output. Throws LAUNCH-SESSION.
 */
export async function startOutsideSession(
  ctx: HostContext,
  node: NodeArgs,
  command: string,
  { canRoot, ...options }: ExecOptions & { canRoot: boolean },
): Promise<string> {
  if (!canRoot) {
    const { kills, lingers, user } = await sessionOf(ctx);
    if (kills && !lingers) throw refusalOf([killedAtLogout(node, user)]);
    return (await ctx.conn.exec(lingers ? inUserScope(node, command) : command, options)).stdout;
  }
  const mark = `echo "SESSION $(cut -d' ' -f22 /proc/$$/stat) ${OWN_CGROUP}"`;
  const { stdout } = await ctx.conn.exec(`${mark}\n${command}`, options);
  await leaveSession(ctx, node, stdout);
  return stdout;
}
