import type { NodeArgs } from '@/lib/cluster/records/node';
import { type ServerProcess, terminateProcesses } from '@/lib/core/commands/processes';
import { AppError } from '@/lib/core/errors';
import type { HostContext } from '@/lib/runs/action';
import { briefly } from '../remote';

/** Sends SIGTERM, skipping a pid that now belongs to another process. Never SIGKILL, which would force a redo of transactions. */
export async function terminate(ctx: HostContext, processes: ServerProcess[]): Promise<void> {
  const command = terminateProcesses(processes);
  const options = briefly(ctx, `kill -s TERM ${processes.map(({ pid }) => pid).join(' ')}`);
  const plain = await ctx.conn.exec(command, { ...options, check: false });
  // Processes of another user, started by hand as root.
  if (plain.exitCode !== 0) await ctx.conn.exec(command, { ...options, root: true });
}

/** Returns the error for a node that did not exit in time. */
export function stillRunning(node: NodeArgs, pid: number, seen: string): AppError {
  return new AppError('STOP-STILL-RUNNING', {
    en: `${node.alias} on ${node.address} (process ${pid}) was asked to stop but is still running.`,
    zh: `已通知 ${node.address} 上的 ${node.alias}（进程 ${pid}）停止，但仍在运行。`,
    seen,
    remedy: {
      en: 'A safe shutdown finishes transactions and flushes caches, which can take minutes. Check the node’s log, then resume. Do not use kill -9.',
      zh: '节点安全关闭时需先完成事务并将缓存落盘，可能需要数分钟。请查看节点日志，再继续执行任务。请勿使用 kill -9。',
    },
  });
}
