// What people are shown of a check and its alerts. The browser gets it as data, and never loads the checks.
import type { Text } from '@/lib/core/text';
import { subjectLabel } from '../words';
import type { Check, Page } from './check';
import { type AlertKind, alertKinds, checkOf, checks } from './list';

interface Shown {
  rule: string;
  subject: string;
  seen: string;
  /** Only fresh results have them. */
  names?: string[] | undefined;
  hostId?: string | undefined;
  cluster: { id: string } | null;
}

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+(?:\.\d+)*/gu) ?? [];

/** Returns what the observed values add to a message, for people to read. Programs get `seen` whole. */
export function addedEvidence(alert: { rule: string; message: Text; seen?: string | undefined }): string {
  const { rule, message, seen = '' } = alert;
  const said = new Set(wordsOf(message.en));
  return checkOf(rule)?.evidence?.(seen) ?? (wordsOf(seen).every((word) => said.has(word)) ? '' : seen);
}

const hostOrLog: Page = ({ hostId, subject }) =>
  hostId ? `/hosts/${hostId}` : subject && `logs?node=${encodeURIComponent(subject)}`;

/** Returns the page that shows what an alert is about, or another `page` for it. Undefined for the overview. */
export function subjectHref(
  alert: Shown,
  page: Page = checkOf(alert.rule)?.page ?? hostOrLog,
): string | undefined {
  const path = typeof page === 'string' ? page : page(alert);
  if (path.startsWith('/')) return path;
  return path && alert.cluster ? `/clusters/${alert.cluster.id}/${path}` : undefined;
}

/** For links without a subject, by a part of the path. */
const PAGE_NAMES: [string, Text][] = [
  ['/health', { en: 'Health', zh: '健康' }],
  ['/backups', { en: 'Backups', zh: '备份' }],
  ['/compatibility', { en: 'Compatibility', zh: '兼容性' }],
  ['/streams', { en: 'Streams', zh: '流数据' }],
  ['/runs', { en: 'Runs', zh: '任务' }],
  ['/config', { en: 'Configuration', zh: '配置' }],
];

export interface Presented {
  evidence: string;
  link?: { label: Text; href?: string | undefined };
}

export function presented(alert: Shown & { message: Text }): Presented {
  const href = subjectHref(alert);
  const subject = checkOf(alert.rule)?.label?.(alert.subject) ?? alert.subject;
  const label = subject ? subjectLabel(subject) : PAGE_NAMES.find(([part]) => href?.includes(part))?.[1];
  return { evidence: addedEvidence(alert), ...(label && { link: { label, href } }) };
}

export type RuleTexts = Record<
  AlertKind,
  Pick<Check, 'name' | 'explanation' | 'remedy' | 'limit' | 'hasOwnSeverity' | 'nature'>
>;

export const ruleTexts = Object.fromEntries(
  alertKinds.map((kind) => {
    const { name, explanation, remedy, limit, hasOwnSeverity, nature } = checks[kind];
    return [kind, { name, explanation, remedy, limit, hasOwnSeverity, nature }];
  }),
) as RuleTexts;
