import type { NodeArgs } from '@/lib/cluster/records/node';
import { type ServerProcess, terminateProcesses } from '@/lib/core/commands/processes';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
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

const controllerRemedy = (pid: number): Text => ({
  en: `A safe shutdown can take minutes. Check the node’s log, then resume. With high availability, a known DolphinDB bug can keep a controller from ever exiting: before 3.00.3.3 and in 3.00.4 with lanCluster=0, and before 3.00.4.3 with lanCluster=1. Only in that case, and once the log shows no more progress, run “kill -9 ${pid}” on its host and resume.`,
  zh: `安全关闭可能需要数分钟。请查看节点日志，再继续执行任务。高可用集群中，DolphinDB 的已知缺陷可能使控制节点始终无法退出：lanCluster=0 时涉及 3.00.3.3 之前的版本和 3.00.4，lanCluster=1 时涉及 3.00.4.3 之前的版本。仅当属于这种情况且日志不再有进展时，才可在该主机上执行“kill -9 ${pid}”，然后继续执行。`,
});

/** Returns the error for a node that did not exit in time. */
export function stillRunning(node: NodeArgs, pid: number, seen: string): AppError {
  return new AppError('STOP-STILL-RUNNING', {
    en: `${node.alias} on ${node.address} (process ${pid}) was asked to stop but is still running.`,
    zh: `已通知 ${node.address} 上的 ${node.alias}（进程 ${pid}）停止，但仍在运行。`,
    seen,
    remedy:
      node.role === 'controller'
        ? controllerRemedy(pid)
        : {
            en: 'A safe shutdown finishes transactions and flushes caches, which can take minutes. Check the node’s log, then resume. Do not use kill -9.',
            zh: '节点安全关闭时需先完成事务并将缓存落盘，可能需要数分钟。请查看节点日志，再继续执行任务。请勿使用 kill -9。',
          },
  });
}
