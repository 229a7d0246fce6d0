import 'server-only';
import { closest } from 'fastest-levenshtein';
import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { db } from '@/lib/platform/db/client';
import type { AlertKind } from '../checks/list';

/** Their subjects are jobs, tables, policies and the like, which need not exist yet. */
const FREELY_NAMED: AlertKind[] = [
  'job-failed',
  'table-backup-failed',
  'restore-drill-failed',
  'backup-rehearsal-failed',
  'table-rows-lost',
  'offsite-behind',
  'channel-failing',
  'deck-job-failing',
  'token-expiring',
  'certificate-expiring',
];

interface Scope {
  clusterId?: string | undefined;
  rule?: AlertKind | undefined;
  subject?: string | undefined;
}

/** Throws ALERT-SILENCE-SUBJECT unless the subject is a node or a host in the scope, or has had an alert there. */
export async function requireSubject({ clusterId, rule, subject }: Scope): Promise<void> {
  if (!subject || (rule && FREELY_NAMED.includes(rule))) return;
  const clusters = await db().cluster.findMany({ where: { id: clusterId }, select: { spec: true } });
  const names = clusters.flatMap(({ spec }) =>
    ((spec as Partial<ClusterSpec>).nodes ?? []).flatMap(({ alias, host }) => [alias, host]),
  );
  // The subject of a log alert is a node alias followed by the pattern.
  if (names.includes(rule === 'log-line' ? (subject.split(' ', 1)[0] ?? '') : subject)) return;
  if (await db().alert.findFirst({ where: { clusterId, subject }, select: { id: true } })) return;
  const near = names.length > 0 ? closest(subject, names) : undefined;
  throw new AppError('ALERT-SILENCE-SUBJECT', {
    en: `No node, host or earlier alert is named “${show(subject)}”.${near ? ` The closest name is ${near}.` : ''}`,
    zh: `没有名为“${show(subject)}”的节点、主机或历史告警对象。${near ? `最接近的名称是 ${near}。` : ''}`,
    remedy: {
      en: 'Enter the subject as alerts show it. For a job or a table, also choose its rule.',
      zh: '请按告警中的显示填写对象。若对象是作业或表，请同时选择相应的规则。',
    },
  });
}
