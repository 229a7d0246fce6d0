import { describeMissing } from '@/lib/cluster/workloads/words';
import { groupBy } from '@/lib/core/group-by';
import { jobFamily, jobName } from '@/lib/monitoring/streams/job-names';
import type { FailedJob } from '../observe/types';
import { type Checks, type Observed, type Scene, type Setting, standard } from './check';
import { wasMissedInMaintenance } from './excuses';
import { allClear, hasLeft, isIgnored, listing, minuteOf, onceRead } from './results';
import { OF_STREAMS } from './streams';

const hourMs = 3_600_000;
const SHOWN = 5;

const nameOf = (job: FailedJob): string => `${jobName(job)} (${job.node})`;

export const jobChecks = {
  'job-failed': {
    name: { en: 'Job failed', zh: '作业失败' },
    explanation: {
      en: 'A background or scheduled job has failed. The alert clears after the number of hours set in this rule, unless the job fails again. Deck checks jobs every five minutes.',
      zh: '后台作业或定时作业执行失败。若在本规则设定的小时数内未再失败，告警解除。Deck 每五分钟检查一次作业。',
    },
    remedy: {
      en: 'Find the error on the cluster’s “Data → Jobs & sessions” page, fix the cause and submit the job again.',
      zh: '请在集群的“数据 → 作业与会话”页查看错误信息，排除原因后重新提交作业。',
      targets: ['page jobs'],
    },
    limit: { unit: { en: 'h', zh: '小时' }, min: 1, max: 168, step: 1, stricter: 'higher' },
    standard: standard('warning', 0, 0, 24),
    nature: 'past',
    source: 'streams',
    page: 'work',
    isOver: onceRead('failedJobs'),
    /** Observes recently failed background jobs. Jobs that differ only in their number or node share an alert. */
    judge({ facts, now }: Scene, { threshold }: Setting): Observed[] {
      const recent = (facts.failedJobs ?? []).filter(({ at }) => now - at <= (threshold ?? 0) * hourMs);
      recent.sort((a, b) => a.at - b.at);
      return [...groupBy(recent, jobFamily)].map(([subject, jobs]) => {
        const last = jobs.at(-1) as FailedJob;
        const { node, text, at, error } = last;
        const names = [...new Set(jobs.map(nameOf))];
        const others = names.filter((name) => name !== nameOf(last));
        const also =
          others.slice(0, SHOWN).join(', ') + (others.length > SHOWN ? ` (+${others.length - SHOWN})` : '');
        return {
          subject,
          state: 'bad',
          names,
          message: {
            en: `Job ${text || subject} failed on ${node}. ${error}${also && ` Also failed: ${also}.`}`.trim(),
            zh: `作业 ${text || subject} 在 ${node} 上执行失败。${error}${also && ` 同样失败的还有：${also}。`}`,
          },
          seen: minuteOf(at),
        };
      });
    },
  },
  'job-missed': {
    name: { en: 'Scheduled job missed', zh: '定时作业未执行' },
    explanation: {
      en: 'A node has no record of a run that was due. The alert clears when the job next runs or is deleted, or after the number of hours set in this rule.',
      zh: '定时作业已到执行时间，但节点上没有执行记录。作业再次执行、被删除，或经过本规则设定的小时数后，告警解除。',
    },
    remedy: {
      en: 'Check batchJob.log on the node, because a restart empties its job list. If the job did not run, run it by hand.',
      zh: '节点重启会清空作业列表，请先查看节点的 batchJob.log。如果确实未执行，请手动补跑。',
    },
    limit: { unit: { en: 'h', zh: '小时' }, min: 1, max: 168, step: 1, stricter: 'higher' },
    standard: standard('warning', 0, 0, 24),
    nature: 'past',
    source: 'streams',
    page: 'work',
    isOver: hasLeft,
    *judge(scene: Scene, { threshold }: Setting): Iterable<Observed> {
      const { facts, now } = scene;
      for (const { alias: subject, remembered } of facts.streams?.nodes.values() ?? []) {
        const jobs = remembered.schedules.filter(
          ({ missed }) => missed && now - missed.at <= (threshold ?? 0) * hourMs,
        );
        const due = jobs[0]?.missed?.due;
        if (due !== undefined)
          yield {
            isQuiet: wasMissedInMaintenance(scene, subject),
            ...listing(
              subject,
              jobs.map(({ id }) => id),
              `${jobs[0]?.id}: ${new Date(due).toISOString().slice(0, 16).replace('T', ' ')}`,
              (list) => ({
                en: `${subject} has no record of the last due run of ${list.en}.`,
                zh: `${subject} 上的定时作业 ${list.zh} 已到执行时间，但没有执行记录。`,
              }),
            ),
          };
        else if (!isIgnored(scene, subject)) yield allClear(subject);
      }
    },
  },
  'work-missing': {
    name: { en: 'Work missing after a restart', zh: '重启后业务未恢复' },
    explanation: {
      en: 'A run restarted a node, and some of its tables, subscriptions, engines, jobs or plugins did not come back or could not be checked, or a start-up script failed.',
      zh: '任务重启节点后，该节点原有的部分表、订阅、引擎、作业或插件没有恢复或无法确认，或启动脚本出错。',
    },
    remedy: {
      en: 'Create them again, and add them to the node’s start-up script. If you do not need them, select “No longer needed” on the Data → Streams page.',
      zh: '请重新创建，并写入节点的启动脚本。如已不再使用，请在“数据 → 流数据”页点击“不再需要”。',
      targets: ['POST /clusters/{clusterId}/streams/dismiss-missing'],
    },
    standard: standard('critical', 0, 0),
    nature: 'broken',
    ...OF_STREAMS,
    isOver: onceRead('missingWork'),
    judge({ facts }: Scene): Observed[] {
      return (facts.missingWork ?? []).map((row) => ({
        subject: row.alias,
        state: 'bad',
        message: describeMissing(row),
        seen: row.scriptError ?? '',
        names: [
          ...row.items.map(({ kind, name }) => `${kind} ${name}`),
          ...(row.scriptError ? ['script'] : []),
          ...(row.unchecked ? ['unchecked'] : []),
        ],
      }));
    },
  },
} satisfies Checks;
