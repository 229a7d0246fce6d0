import type { Text } from '@/lib/core/text';
import { type DatabaseProtection, isOverdue } from '@/lib/table-backups/policies/assess';
import type { Attempt } from '@/lib/table-backups/policies/state';
import type { Observed, Rule, Scene } from './types';

const NAMED = 5;
const fine: Text = { en: 'Table backups are in order.', zh: '库表备份正常。' };
const good: Observed = { state: 'good', message: fine, seen: '' };

/** One alert names all that is affected, so that one fault sends one message. */
export function aboutAll(names: string[], sentence: (names: Text) => Text): Observed[] {
  if (names.length === 0) return [good];
  const first = names.slice(0, NAMED);
  const rest = names.length - NAMED;
  const list = {
    en: `${first.join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`,
    zh: `${first.join('、')}${rest > 0 ? ` 等 ${names.length} 个` : ''}`,
  };
  return [{ state: 'bad', message: sentence(list), seen: '', names }];
}

const aboutDatabases = (databases: DatabaseProtection[], sentence: (names: Text) => Text): Observed[] =>
  aboutAll(
    databases.map(({ path }) => path),
    sentence,
  );

/** Only a success clears the alert: a new attempt that is running or was cancelled proves nothing. */
function aboutAttempt(subject: string, attempt: Attempt | undefined, failed: Text): Observed {
  if (!attempt || attempt.state === 'succeeded') return { ...good, subject };
  if (attempt.state !== 'failed') return { ...good, subject, state: 'between' };
  const { text, code = '' } = attempt.error ?? {};
  const message = text ? { en: `${failed.en} ${text.en}`, zh: `${failed.zh}${text.zh}` } : failed;
  return { subject, state: 'bad', message, seen: code };
}

export function observeProtection(
  { facts: { protection }, now }: Scene,
  { kind, threshold }: Rule,
): Observed[] {
  if (!protection?.inUse) return [];
  const { policies, databases } = protection;
  const late = (field: 'backupDueAt' | 'drillDueAt') =>
    databases.filter((each) => isOverdue(each[field], threshold ?? 0, now));
  switch (kind) {
    case 'table-backup-failed':
      return policies.map(({ policy: { name }, backup }) =>
        aboutAttempt(name, backup, {
          en: `The last backup for the backup policy ${name} failed.`,
          zh: `策略 ${name} 最近一次备份失败。`,
        }),
      );
    case 'restore-drill-failed':
      return policies.map(({ policy: { name }, drill }) =>
        aboutAttempt(name, drill, {
          en: `The last restore drill (test restore) for the backup policy ${name} failed.`,
          zh: `策略 ${name} 最近一次恢复演练失败。`,
        }),
      );
    case 'table-backup-overdue':
      return aboutDatabases(late('backupDueAt'), ({ en, zh }) => ({
        en: `These databases are overdue for their scheduled backup: ${en}.`,
        zh: `以下数据库的定时备份已逾期：${zh}。`,
      }));
    case 'restore-drill-overdue':
      return aboutDatabases(late('drillDueAt'), ({ en, zh }) => ({
        en: `These databases are overdue for their scheduled restore drill (test restore): ${en}.`,
        zh: `以下数据库的恢复演练已逾期：${zh}。`,
      }));
    default:
      return aboutDatabases(
        databases.filter(({ uncovered }) => uncovered.length > 0),
        ({ en, zh }) => ({
          en: `These databases have tables that are not covered by a backup policy: ${en}.`,
          zh: `以下数据库有表未被备份策略覆盖：${zh}。`,
        }),
      );
  }
}
