import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { isNoRoot, querying, runCheck } from '../remote';
import { parseUnitState, type UnitState, unitStateCommand } from './systemd-scan';

/** Returns the error for a change that only root may make. */
export function needsRoot(address: string, seen: string | undefined): AppError {
  return new AppError('SYSTEMD-NEEDS-ROOT', {
    en: `Only root can change services on ${address}, and this host’s credential cannot use sudo.`,
    zh: `${address} 上的系统服务只能由 root 修改，而该主机的凭据没有 sudo 权限。`,
    ...(seen && { seen }),
    remedy: {
      en: 'In Deck, give the host an SSH credential that can use sudo. Alternatively, ask the host’s administrator to make the change.',
      zh: '请为该主机配置具有 sudo 权限的凭据，或由主机管理员执行。',
    },
  });
}

/** Runs a command as root. Throws SYSTEMD-NEEDS-ROOT if the credential does not allow it. */
export async function asRoot(ctx: HostContext, command: string): Promise<void> {
  try {
    await ctx.conn.exec(command, { timeoutMs: 60_000, signal: ctx.signal, root: true, label: command });
  } catch (error) {
    throw isNoRoot(error) ? needsRoot(ctx.conn.address, error.detail.seen) : error;
  }
}

/** Returns a unit's state from systemd. A host without systemd has no unit. */
export async function unitState(ctx: HostContext, unit: string): Promise<UnitState> {
  const { stdout } = await ctx.conn.exec(unitStateCommand(unit), { ...querying(ctx), check: false });
  // Without D-Bus, only root gets an answer. If root gets none either, this throws with systemd's reason.
  const again = `[ ! -d /run/systemd/system ] || ${unitStateCommand(unit)}`;
  return parseUnitState(stdout || (await runCheck(ctx, again, `inspect ${unit}`)));
}
