import { randomBytes } from 'node:crypto';
import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { querying } from '../remote';
import type { Login } from './inspect';
import { fieldOf, type Limits, limitsAbove, parseLimits } from './settings';

/** Who starts a process, and the highest limits that it can get that way. An empty `allowed` restricts nothing. */
interface StartRights {
  as: 'login' | 'root' | 'systemd';
  allowed: Limits;
}

const CAP_SYS_RESOURCE = 24n;
const PROBE = `grep CapEff /proc/self/status; cat /proc/self/limits; echo @init
[ -d /run/systemd/system ] && systemd-run --help 2>/dev/null | grep -q -e --collect && cat /proc/1/limits; true`;

/**
 * Picks the lowest privileges that give a process its limits. sudo lowers the hard core limit to 0, and in a
 * container even root cannot raise it again. systemd can, because its children inherit from process 1.
 */
export async function startRights(
  ctx: HostContext,
  limits: Limits,
  { login, root, needsRoot }: { login: Login; root: boolean; needsRoot: boolean },
): Promise<StartRights> {
  if (!root || (!needsRoot && limitsAbove(limits, login.limits).length === 0))
    return { as: 'login', allowed: login.limits };
  const { stdout } = await ctx.conn.exec(PROBE, {
    ...querying(ctx, 'check resource limits'),
    newSession: true,
    root: true,
  });
  if ((BigInt(`0x${fieldOf(stdout, 'CapEff:') ?? 0}`) >> CAP_SYS_RESOURCE) & 1n)
    return { as: 'root', allowed: {} };
  const [own = {}, init = {}] = stdout.split('@init').map(parseLimits);
  const isBetter = 'core' in init && limitsAbove(limits, init).length < limitsAbove(limits, own).length;
  return isBetter ? { as: 'systemd', allowed: init } : { as: 'root', allowed: own };
}

/** systemd puts a new process into its unit only after the fork, which would undo a move to another unit. It answers once it has. */
const AWAIT_SYSTEMD = 'systemctl show -p Version </dev/null >/dev/null 2>&1';

/** Returns a command that runs `command` through systemd with this standard input, and leaves its background processes running. */
export const throughSystemd = (command: string): string =>
  `systemd-run --unit deck-start-${randomBytes(6).toString('hex')} --quiet --pipe --wait --collect -p KillMode=process -p TasksMax=infinity -p IgnoreSIGPIPE=no /bin/sh -c ${quote(`${AWAIT_SYSTEMD}\n${command.split('$').join('$$')}`)}`;
