import 'server-only';
import { requireFeature } from '@/lib/cluster/compatibility/check';
import { onNode } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { nodesByAlias, type ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { type Clean, messageCleaner } from '@/lib/monitoring/logs/clean';
import { jobMessage, lastRunOf } from '@/lib/protocols/dolphindb/job-output';
import { textOf } from '@/lib/protocols/dolphindb/listing';
import { scheduledJobs } from '@/lib/protocols/dolphindb/scheduled-jobs';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { JobOutput, OfSchedule } from './output-types';

const ASK_MS = 10_000;
const KEPT_CHARS = 50_000;

/** Leaves out the line that the cut falls in, because half a secret would not be recognised. */
function wholeLines(text: string, most: number): string {
  if (text.length <= most) return text;
  const start = text.indexOf('\n', text.length - most - 1);
  return start < 0 ? '' : text.slice(start + 1);
}

const noSchedule = ({ node, id }: OfSchedule): AppError =>
  new AppError('NOT-FOUND', {
    en: `${show(node)} has no scheduled job ${show(id)}.`,
    zh: `${show(node)} 上没有定时作业 ${show(id)}。`,
    remedy: {
      en: 'List the scheduled jobs again, and use the job’s own id and node.',
      zh: '请重新查看定时作业列表，并使用该作业的 ID 和所在节点。',
    },
  });

/** Reads the end of a scheduled job's last output over a signed-in session. Throws NOT-FOUND and the node's errors. */
export async function readOutput(session: DdbSession, asked: OfSchedule, clean: Clean): Promise<JobOutput> {
  const options = { timeoutMs: ASK_MS };
  const job = (await scheduledJobs(session, options))?.find(({ id }) => id === asked.id);
  if (!job) throw noSchedule(asked);
  const row = await lastRunOf(session, job, options);
  if (!row) return {};
  const id = textOf(row.jobId);
  // A queued run has no output yet.
  const whole = row.startTime ? await jobMessage(session, id, options) : '';
  // More is masked than is kept, because a private key is recognised by its first line.
  const read = wholeLines(whole, 2 * KEPT_CHARS);
  const masked = clean(read);
  const output = wholeLines(masked, KEPT_CHARS);
  return {
    run: { id, isFinished: Boolean(row.endTime), output, isCut: read !== whole || output !== masked },
  };
}

/** Like `readOutput`, with Deck's own account. Output can contain data, so call `requireAllScripts` first. */
export async function lastOutputOf(clusterId: string, asked: OfSchedule): Promise<JobOutput> {
  await requireFeature(clusterId, 'jobOutput');
  const [node] = (await nodesByAlias(clusterId, [asked.node])) as [ResolvedNode];
  if (node.role === 'agent') throw noSchedule(asked);
  const account = await consoleAccount(clusterId, [node]);
  const clean = await messageCleaner(clusterId);
  return onNode(node, account, ASK_MS, (session) => readOutput(session, asked, clean));
}
