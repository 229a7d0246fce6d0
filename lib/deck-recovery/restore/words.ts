import { type RoleName, roleNames } from '@/lib/core/access/roles';
import { deckCommand } from '@/lib/core/commands/deck-command';
import type { Text } from '@/lib/core/text';
import type { Comparison } from '@/lib/platform/settings/restore-hold';
import type { Held } from './place-hold';

export const RECOVERY_PATH = '/settings/recovery';

const undone: Text = {
  en: 'Users who were disabled, deleted or demoted after the backup may be back as they were, with their old passwords and second factors, so check each before you confirm them. Change control rules and other protective settings may be out of date too, and the audit log may lack later entries. Deck may not know which DolphinDB accounts and tokens were withdrawn since, so check them after you restore a cluster.',
  zh: '备份之后被停用、删除或降级的用户可能已回到原状，并使用旧的密码和双重认证，请逐个核对后再确认。变更管控规则及其他保护性设置也可能已过时，审计日志可能缺少之后的记录。Deck 也可能不知道此后收回了哪些 DolphinDB 账户和令牌，恢复集群后请自行核对。',
};

const blind = (en: string, zh: string): Text => ({ en: `${en} ${undone.en}`, zh: `${zh}${undone.zh}` });

export const comparisonWords: Record<Comparison, Text> = {
  compared: {
    en: 'Deck compared the backup with the replaced database, and kept what had been revoked, closed or tightened since.',
    zh: 'Deck 已将备份与被替换的数据库比对，并沿用了备份之后的吊销、关闭和收紧操作。',
  },
  partial: blind(
    'The replaced database is damaged or does not hold everything that happened after the backup.',
    '被替换的数据库已损坏，或未包含备份之后的全部变更。',
  ),
  unreadable: blind('The replaced database could not be read.', '无法读取被替换的数据库。'),
  'other-deck': blind(
    'The replaced database belonged to another installation of Deck.',
    '被替换的数据库属于另一套 Deck。',
  ),
  none: blind('There was no earlier database to compare the backup with.', '没有可与备份比对的原数据库。'),
};

export const roleWords = (role: string): Text =>
  roleNames[role as RoleName] ?? { en: 'Roles per cluster', zh: '按集群授权' };

export const holdSummary: Text = {
  en: 'Users, API tokens, open requests, unfinished runs, restore drills and the deletion of old backups wait until an administrator confirms them. Scheduled backups keep running.',
  zh: '用户、API 令牌、未处理的申请、未完成的任务、恢复演练和旧备份的删除均已挂起，需管理员确认。定时备份照常执行。',
};

/** Says when a request starts by itself, if it is confirmed at `now`. */
export function startNote(
  { title, isScheduled, startAt }: { title: Text; isScheduled?: boolean; startAt?: string },
  now: number,
): Text | undefined {
  if (!isScheduled) return undefined;
  return startAt && Date.parse(startAt) > now
    ? { en: `“${title.en}” starts at its scheduled time.`, zh: `“${title.zh}”将按排期时间开始。` }
    : { en: `“${title.en}” is overdue and starts at once.`, zh: `“${title.zh}”已过排期时间，将立即开始。` };
}

const item = ({ en, zh }: Text): Text => ({ en: `  - ${en}`, zh: `  - ${zh}` });

function wayIn({ administrator, rescuer }: Held): Text[] {
  const command = deckCommand.resetPassword(rescuer ?? 'USER');
  if (administrator)
    return [
      {
        en: `Only ${administrator} can sign in. If that fails, stop Deck and run “${command}”, or name another local administrator in that command.`,
        zh: `目前只有 ${administrator} 可以登录。如果无法登录，请停止 Deck 并执行“${command}”，也可在该命令中指定其他本地管理员。`,
      },
    ];
  const nobody = {
    en: `No administrator can sign in. Run “${command}” to enable one.`,
    zh: `没有可登录的管理员。请执行“${command}”启用该用户。`,
  };
  return rescuer ? [nobody] : [];
}

/** Returns the lines that a command prints after it has put a database on hold. */
export function heldNotes(held: Held): Text[] {
  const { comparison, carried, changes, users, tokens, requests, work } = held;
  const settings = changes.map(({ title, detail }) =>
    item({ en: `${title.en}: ${detail.en}`, zh: `${title.zh}：${detail.zh}` }),
  );
  const undecided: Text = {
    en: 'These settings differed, and neither version is stricter. An administrator must confirm them:',
    zh: '以下设置存在差异，且无法判断哪一方更严格，需由管理员确认：',
  };
  const waiting: Text = {
    en: 'These runs and requests may have ended since the backup. None continues until it is confirmed:',
    zh: '以下任务和申请在备份之后可能已结束，逐项确认之前均不会继续：',
  };
  return [
    comparisonWords[comparison],
    ...carried.map(item),
    ...(settings.length > 0 ? [undecided, ...settings] : []),
    ...(work.length > 0 ? [waiting, ...work.map(item)] : []),
    holdSummary,
    {
      en: `Users on hold: ${users}. API tokens on hold: ${tokens}. Requests on hold: ${requests}. Confirm them on the “Review after restore” page (${RECOVERY_PATH}).`,
      zh: `已挂起 ${users} 个用户、${tokens} 个 API 令牌和 ${requests} 个申请，请在“恢复后确认”页（${RECOVERY_PATH}）确认。`,
    },
    ...wayIn(held),
  ];
}
