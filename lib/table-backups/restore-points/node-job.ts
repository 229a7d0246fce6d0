import 'server-only';
import { setTimeout as delay } from 'node:timers/promises';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { AppError, type ErrorFacts, isAppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import { cancelJob } from '@/lib/protocols/dolphindb/activity';
import { unreadableReply } from '@/lib/protocols/dolphindb/cannot-tell';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { ifUntold } from '@/lib/protocols/dolphindb/if-untold';
import { redactError } from '@/lib/protocols/dolphindb/redact';
import { repliesLate } from '@/lib/protocols/dolphindb/reply-times';
import { isMisfit } from '@/lib/protocols/dolphindb/server-faults';
import {
  type JobRequest,
  type JobState,
  jobById,
  jobResult,
  jobState,
  jobsOn,
  submitJob,
} from '@/lib/protocols/dolphindb/server-jobs';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { badChunks, checkBackupCall, runCheckBackup } from '@/lib/protocols/dolphindb/table-backups';
import type { DdbValue } from '@/lib/protocols/dolphindb/value';
import type { ActionContext } from '@/lib/runs/action';
import { requireMounted } from './mounted';

/** How long a step waits for a node that is down, and for a partition that is locked. */
const TIMEOUT_MS = 15 * 60_000;
const CALL_MS = 30_000;
/** A job that keeps disappearing may be what crashes the node. */
const MAX_LOST = 3;
const CHECK_MS = 72 * 3_600_000;
const LOCKED = /S00002|ChunkInTransaction/;
const UNAVAILABLE = /NotAvail|NotReady|NotLeader|UnknownLeader|ChunkInRecovery|S0100[58]|S01012/;

const LAST_JOB_FILE = '.last-job';

type Context = Pick<ActionContext, 'clusterId' | 'signal' | 'log' | 'connect'>;

interface Job extends JobRequest {
  /** The directory on the node's host below which the call reads and writes. */
  resource: string;
  /** Runs just before every submission, also after a retry. It throws to keep the call from running. */
  beforeSubmit?: () => Promise<void>;
}

const isOutage = (error: unknown) =>
  isDdbError(error, 'DDB-UNREACHABLE', 'DDB-TIMEOUT', 'DDB-CLOSED', 'DDB-NOT-READY', 'DDB-NOT-LEADER');

function jobFailed(alias: string, seen: string, facts?: ErrorFacts): AppError {
  if (mentionsError(seen, 'full')) {
    return new AppError('SERVER-JOB-DISK-FULL', {
      en: `The job on ${alias} failed because a disk is full.`,
      zh: `磁盘空间已满，${alias} 上的作业失败。`,
      seen,
      remedy: { en: 'Free up disk space, then resume the run.', zh: '请释放磁盘空间，然后继续执行该任务。' },
    });
  }
  return new AppError('SERVER-JOB-FAILED', {
    ...facts,
    en: `The job on ${alias} failed.`,
    zh: `${alias} 上的作业失败。`,
    seen,
    remedy: {
      en: 'Check the details and the node’s log. Fix the cause, then resume the run.',
      zh: '请查看详情和该节点的日志，排除原因后继续执行该任务。',
    },
  });
}

/** A step's signed-in connection to one node. It waits for the node to come back after a restart. Close it with `closeAfter`. */
export class NodeLink {
  private session: DdbSession | undefined;
  /** The directories checked during this session. After a restart, the node may be in another container. */
  private readonly mounted = new Set<string>();

  /** The resource on which this session has just seen its job end, so that no other can be running there. */
  private free: string | undefined;

  /** The node's list of jobs cannot be read, so the id of the last one is kept on its host. */
  private isUnlisted = false;

  constructor(
    private readonly ctx: Context,
    private readonly node: NodeArgs,
    private readonly timeoutMs = TIMEOUT_MS,
  ) {}

  get isSlow(): boolean {
    return repliesLate(`${this.node.address}:${this.node.port}`);
  }

  close(): void {
    this.session?.close();
  }

  /** Runs `work`, and runs it again if the connection breaks, so it must be safe to repeat. Throws SERVER-JOB-NODE-DOWN. */
  async ask<T>(work: (session: DdbSession) => Promise<T>): Promise<T> {
    const { ctx, node } = this;
    let since: number | undefined;
    for (;;) {
      ctx.signal.throwIfAborted();
      try {
        return await work(await this.connect());
      } catch (error) {
        // A call that times out on a healthy node would time out again.
        if (!isOutage(error) || (since && this.session && isDdbError(error, 'DDB-TIMEOUT'))) throw error;
        this.close();
        this.session = undefined;
        if (since === undefined) {
          ctx.log({
            en: `${node.alias} is not responding. Deck is waiting for the node to come back. You can start the node on the Overview tab while this run waits.`,
            zh: `${node.alias} 无响应，Deck 正在等待。本任务执行期间可以在“概览”页启动该节点。`,
          });
        }
        since ??= performance.now();
        if (performance.now() - since > this.timeoutMs) throw this.stillDown(error);
        await delay(1000, undefined, { signal: ctx.signal });
      }
    }
  }

  /**
   * Runs a call as a server job and returns its result, unless the node withholds it. The call must be safe to repeat: it is submitted again after a restart of the node or a lock conflict.
   * A job left by an earlier attempt is awaited first. Aborting cancels the job, and so does an error from `onPoll`. Throws SERVER-JOB-FAILED,
   * SERVER-JOB-DISK-FULL, and as `ask` and `requireMounted`.
   */
  async runJob(
    job: Job,
    onPoll?: () => Promise<void>,
    onAttempt?: () => void,
  ): Promise<DdbValue | undefined> {
    const { alias } = this.node;
    let lost = 0;
    let blockedSince: number | undefined;
    for (let attempt = 0; ; attempt++) {
      onAttempt?.();
      const { done, error } = await this.attempt(job, onPoll);
      if (done) return done.result;
      if (error === undefined) {
        if (++lost > MAX_LOST)
          throw jobFailed(alias, `${alias} restarted ${lost} times during the job`, { keptRestarting: true });
        this.ctx.log({
          en: `${alias} restarted and lost the job that Deck had submitted to it. Deck is submitting the job again.`,
          zh: `${alias} 已重启，Deck 提交给它的作业已丢失，正在重新提交。`,
        });
        continue;
      }
      if (!LOCKED.test(error) && !UNAVAILABLE.test(error)) throw jobFailed(alias, error);
      if (blockedSince === undefined)
        this.ctx.log({ en: `Deck will retry the job: ${error}`, zh: `Deck 将重试该作业：${error}` });
      blockedSince ??= performance.now();
      if (performance.now() - blockedSince > this.timeoutMs) throw jobFailed(alias, error);
      const pause = Math.min(100 * 2 ** attempt, LOCKED.test(error) ? 2000 : 5000);
      // Random, so that retries do not fall into step with a periodic writer.
      await delay(pause * (0.5 + Math.random()), undefined, { signal: this.ctx.signal });
    }
  }

  /** Returns the chunks of a backup whose checksums are wrong. Throws as `runJob`, or "cannot tell". */
  async checkBackup(dir: string, database: string, resource: string): Promise<ReturnType<typeof badChunks>> {
    const call = checkBackupCall(dir, database);
    const result = await this.runJob({ call, resource }).catch((error: unknown) => {
      if (!isAppError(error) || error.code !== 'SERVER-JOB-FAILED') throw error;
      const { seen, keptRestarting } = error.detail;
      if (!seen || keptRestarting || !isMisfit('checkBackup', seen)) throw error;
      throw unreadableReply('checkBackup', redactError(seen));
    });
    const options = { timeoutMs: CHECK_MS, signal: this.ctx.signal };
    return badChunks(
      result ?? (await this.ask((session) => runCheckBackup(session, dir, database, options))),
    );
  }

  /** Cancels the jobs that still work on a resource, and waits until they have ended. */
  async endJobs(resource: string): Promise<void> {
    for (;;) {
      const running = await this.ask(async (session) => {
        const jobs = (await this.jobsOn(session, { call: '', resource })).filter(({ ended }) => !ended);
        // A job may end before it is cancelled.
        for (const { id } of jobs) await cancelJob(session, id).catch(() => {});
        return jobs.length;
      });
      if (running === 0) return;
      await delay(200, undefined, { signal: this.ctx.signal });
    }
  }

  private async lastJob({ resource }: JobRequest, id?: string): Promise<string> {
    const file = `${resource}/${LAST_JOB_FILE}`;
    const command = id ? shell`echo ${id} > ${file}` : shell`[ ! -e ${file} ] || cat ${file}`;
    const conn = await this.ctx.connect(this.node.hostId);
    return (await conn.exec(command, { timeoutMs: CALL_MS, signal: this.ctx.signal })).stdout.trim();
  }

  private jobsOn(session: DdbSession, job: JobRequest): Promise<JobState[]> {
    return jobsOn(session, job).catch(
      ifUntold(async () => {
        this.isUnlisted = true;
        const id = await this.lastJob(job);
        const last = id && (await jobById(session, job, id));
        return last ? [last] : [];
      }),
    );
  }

  /** Returns neither `done` nor `error` if the node has forgotten the job. */
  private async attempt(
    job: Job,
    onPoll?: () => Promise<void>,
  ): Promise<{ done?: { result: DdbValue | undefined }; error?: string }> {
    let id: string | undefined;
    try {
      for (let pause = 20; ; pause = Math.min(pause * 1.5, 2000)) {
        const wasSubmitted = id !== undefined;
        const outcome = await this.ask(async (session) => {
          if (!this.mounted.has(job.resource)) await requireMounted(this.ctx, this.node, job.resource);
          this.mounted.add(job.resource);
          if (id === undefined) {
            const jobs = this.free === job.resource ? [] : await this.jobsOn(session, job);
            this.free = undefined;
            const running = jobs.filter(({ ended }) => !ended);
            if (running.length === 0) await job.beforeSubmit?.();
            id = running.length > 0 ? running.find(({ same }) => same)?.id : await submitJob(session, job);
            if (id && this.isUnlisted) await this.lastJob(job, id);
            return undefined;
          }
          const own = await jobState(session, job, id);
          if (!own) return {};
          if (!own.ended) return undefined;
          this.free = job.resource;
          if (own.error) return { error: own.error };
          // Without the list's word that the job succeeded, only its result shows that.
          const result = jobResult(session, id);
          return {
            done: { result: await (own.error === '' ? result.catch(ifUntold(() => undefined)) : result) },
          };
        });
        if (outcome) return outcome;
        // By the time that a busy node has answered, a small job is over.
        if (wasSubmitted || id === undefined || !this.isSlow) await onPoll?.();
        await delay(pause, undefined, { signal: this.ctx.signal });
      }
    } catch (error) {
      // The job may hold locks. If it cannot be cancelled, the next attempt waits for it.
      if (id !== undefined && this.session?.open) await cancelJob(this.session, id).catch(() => {});
      throw error;
    }
  }

  private async connect(): Promise<DdbSession> {
    if (this.session?.open) return this.session;
    this.session = undefined;
    this.mounted.clear();
    this.free = undefined;
    const account = await consoleAccount(this.ctx.clusterId, [this.node]);
    this.session = await openSignedIn(this.node, account, CALL_MS, { signal: this.ctx.signal });
    return this.session;
  }

  private stillDown(cause: unknown): AppError {
    const { alias } = this.node;
    return new AppError('SERVER-JOB-NODE-DOWN', {
      en: `${alias} stopped responding and has not come back.`,
      zh: `${alias} 失去响应，且一直未恢复。`,
      remedy: { en: 'Start the node, then resume the run.', zh: '请启动该节点，然后继续执行该任务。' },
      cause,
    });
  }
}
