import { AppError } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import { instantOf } from '@/lib/core/input/typed-date';
import { durationOf } from '@/lib/workspace/workload/period';
import { GroupBy, type Workload, type WorkloadProgress } from '@/lib/workspace/workload/types';
import { UsageError } from '../usage-error';
import type { ClientCommand, Context } from './context';
import { countOf } from './count-flag';
import { EXIT, Failure, failure } from './failure';
import { explainingInterrupt } from './interrupt';
import { printQueries } from './queries-text';

const DEFAULT_GROUPS = 20;

/** Takes a time, in this computer's zone unless it names one, or how long ago. */
function timeOf(flag: string, given: string, now: number): number {
  const ago = durationOf(given);
  if (ago !== undefined) return now - ago;
  const at = instantOf(given);
  if (at !== undefined && at >= 0) return at;
  throw new UsageError({
    en: `--${flag} must be a length of time such as 15m, 1h or 2d, or a time such as "2027-01-31 09:30"`,
    zh: `--${flag} 须为时长（如 15m、1h、2d）或时间（如 "2027-01-31 09:30"）`,
  });
}

function periodOf({ flags: { since, until } }: Context): Record<string, string> {
  const now = Date.now();
  const to: Record<string, string> = until === undefined ? {} : { to: String(timeOf('until', until, now)) };
  if (since === undefined) return to;
  // Deck counts back from its own clock, which may differ from this computer's.
  if (until === undefined && durationOf(since) !== undefined) return { since };
  return { from: String(timeOf('since', since, now)), ...to };
}

/** Overwrites one line of a terminal. */
const showStatus = (text: string): void =>
  void (process.stderr.isTTY && process.stderr.write(`\r\x1b[K${text}`));

async function summary(path: string, { api, out }: Context): Promise<Workload> {
  try {
    for await (const { event, data = '' } of api.events(path, new AbortController().signal)) {
      if (event === 'result') return JSON.parse(data);
      if (event === 'problem') {
        const problem = JSON.parse(data);
        throw new Failure(problem, problem.code === 'WORKLOAD-BUSY' ? EXIT.rejected : EXIT.problem);
      }
      if (event !== 'progress') continue;
      const { readBytes, totalBytes }: WorkloadProgress = JSON.parse(data);
      const read = totalBytes > 0 ? ` ${formatBytes(readBytes)} / ${formatBytes(totalBytes)}` : '';
      showStatus(out.t({ en: `Reading the job logs…${read}`, zh: `正在读取作业日志…${read}` }));
    }
  } finally {
    showStatus('');
  }
  const ended = new AppError('CLIENT-UNREACHABLE', {
    en: 'Deck closed the connection before the summary was ready.',
    zh: 'Deck 在汇总完成前关闭了连接。',
  });
  throw failure(ended, EXIT.noAccess);
}

/** Prints the queries of a period. Exits with 1 if some of a node's queries may be missing. */
export const queries: ClientCommand = async (cluster, context) => {
  const { api, out, flags } = context;
  const by = GroupBy.safeParse(flags.by ?? 'shape').data;
  if (!by)
    throw new UsageError({
      en: `--by must be one of: ${GroupBy.options.join(', ')}`,
      zh: `--by 只能是以下之一：${GroupBy.options.join('、')}`,
    });
  const limit = countOf('limit', flags.limit, 1) ?? DEFAULT_GROUPS;
  const query = new URLSearchParams(periodOf(context));
  const { id } = await api.cluster(cluster);
  const workload = await explainingInterrupt(
    context,
    () => [{ en: 'Cancelled.', zh: '已取消。' }],
    () => summary(`/clusters/${id}/queries/stream?${query}`, context),
  );
  printQueries(workload, { by, limit }, out);
  out.result(workload);
  return workload.nodes.some(({ why }) => why) ? EXIT.problem : EXIT.ok;
};
