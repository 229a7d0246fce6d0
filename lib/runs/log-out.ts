import { quote } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { RunConnections } from './connections';

const SESSION_UNIT = String.raw`grep -oE '/(session-[^/]*\.scope|sshd?@[^/]*\.service)$' /proc/$$/cgroup 2>/dev/null | head -n 1; true`;

/** Waits up to 30 s until logind has seen the logout, and has either left the session's processes alone or finished killing them. */
function awaitEnd(unit: string): string {
  const id = /^session-(.*)\.scope$/.exec(unit)?.[1];
  const open = id
    ? `l=$(loginctl show-session -p Leader ${quote(id)} 2>/dev/null | cut -d= -f2); [ "\${l:-0}" != 0 ] && [ -d "/proc/$l" ]`
    : `systemctl is-active -q ${quote(unit)}`;
  const stopping = `systemctl show -p ActiveState -p Job ${quote(unit)} 2>/dev/null | grep -qE '^(ActiveState=deactivating|Job=[1-9])'`;
  return `i=0; while { ${open}; } || ${stopping}; do i=$((i + 1)); [ $i -lt 150 ] || { echo OPEN; break; }; sleep 0.2; done`;
}

function stillOpen(address: string, unit: string): AppError {
  return new AppError('RUN-SESSION-OPEN', {
    en: `Deck disconnected from ${address}, but its login session there has not finished closing. Deck cannot tell yet whether the nodes that it started will keep running.`,
    zh: `Deck 已断开与 ${address} 的连接，但其登录会话尚未完全结束，因此还无法确认所启动的节点能否继续运行。`,
    seen: unit,
    remedy: {
      en: 'Check the nodes on the Overview tab. If any have stopped, start them. Then resume the run.',
      zh: '请在“概览”页查看节点状态，启动已停止的节点，然后继续执行任务。',
      targets: ['page overview'],
    },
  });
}

/** Ends a run's SSH session on a host and waits until the host has done whatever it does at a logout. Throws RUN-SESSION-OPEN. */
export async function logOut(
  connections: RunConnections,
  hostId: string,
  signal: AbortSignal,
): Promise<void> {
  const options = { timeoutMs: 60_000, signal, label: 'end the SSH session' };
  const first = await connections.get(hostId, signal);
  const unit = (await first.exec(SESSION_UNIT, options)).stdout.trim().slice(1);
  connections.closeHost(hostId);
  const second = await connections.get(hostId, signal);
  if (unit && (await second.exec(awaitEnd(unit), options)).stdout.includes('OPEN'))
    throw stillOpen(second.address, unit);
}
