// What a restore does not bring back. The review and the run's result use the same words. Pure.
import { dequal } from 'dequal';
import { joined } from '@/lib/cluster/workloads/words';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted, type Remedy, type Text } from '@/lib/core/text';
import type { CatalogSchema } from '@/lib/protocols/dolphindb/accounts';
import { type RetentionPolicy, setRetentionCall } from '@/lib/protocols/dolphindb/retention';
import { literal } from '@/lib/protocols/dolphindb/server-jobs';
import { some } from '@/lib/table-backups/backup/names';
import type { JobList, ManifestJob } from '@/lib/table-backups/restore-points/manifest';
import { fullName, nameState } from './names';
import type { Wanted, WantedName } from './wanted';

/** What a cluster has. Anything absent was not read. */
export interface Present {
  names?: CatalogSchema[] | undefined;
  /** By database; null if it has none. */
  policies: Record<string, RetentionPolicy | null | undefined>;
  jobs?: JobList | undefined;
  users?: string[] | undefined;
}

const MAX_SENTENCES = 10;

/** The details list everything, so the message may stop early. */
export const sentences = (all: Text[]): Text =>
  joined(
    [...all.slice(0, MAX_SENTENCES), ...(all.length > MAX_SENTENCES ? [{ en: '…', zh: '…' }] : [])],
    ' ',
    '',
  );

function whyNot(name: WantedName, present: Present['names']): Text | undefined {
  const found = nameState(name, present);
  switch (found.state) {
    case 'attached':
      return undefined;
    case 'copy':
      return { en: 'a copy under another name never gets it', zh: '以其他名称恢复的副本不会获得该名称' };
    case 'taken':
      return { en: `it belongs to ${found.other} now`, zh: `该名称现在属于 ${found.other}` };
    case 'renamed':
      return { en: `the database is called ${found.other} now`, zh: `该数据库现在名为 ${found.other}` };
    case 'unknown':
      return { en: 'Deck could not read the catalogs', zh: 'Deck 无法读取 catalog' };
    case 'free':
      return { en: 'the attempt failed, as the run’s log shows', zh: '关联失败，原因见任务日志' };
  }
}

function nameGaps({ names }: Wanted, present: Present): Finding[] {
  const left = names.flatMap((name) => {
    const why = whyNot(name, present.names);
    return why ? { name, why, database: name.copy ?? name.database } : [];
  });
  if (left.length === 0) return [];
  // Nothing is lost while the originals of copies have their names.
  const isHarmless = left.every(
    ({ name }) => nameState({ ...name, copy: undefined }, present.names).state === 'attached',
  );
  return [
    finding.warning('RESTORE-CATALOG-SKIPPED', {
      ...sentences(
        left.map(({ name, why, database }) => ({
          en: `The catalog name ${fullName(name)} is not restored for ${database}: ${why.en}.`,
          zh: `${database} 的 catalog 名称 ${fullName(name)} 不会恢复：${why.zh}。`,
        })),
      ),
      seen: left.map(({ name, database }) => `catalog name ${fullName(name)}: ${database}`).join('\n'),
      remedy: {
        en: 'Queries that use such a name do not reach the restored tables. Use loadTable, or give the database a free name with createSchema(catalog, dbUrl, schema).',
        zh: '使用这些名称的查询访问不到恢复后的表。请改用 loadTable，或用 createSchema(catalog, dbUrl, schema) 为数据库指定一个未被占用的名称。',
      },
    }),
  ].map((each) => (isHarmless ? { ...each, severity: 'info' } : each));
}

function policyText(policy: RetentionPolicy | null | undefined): Text {
  if (policy === undefined) return { en: 'unknown', zh: '未知' };
  if (!policy) return { en: 'none', zh: '无' };
  const { hours, hoursToCold } = policy;
  return {
    en: `${counted(hours, 'hour')}${hoursToCold ? `, cold after ${hoursToCold}` : ''}`,
    zh: `保留 ${hours} 小时${hoursToCold ? `，${hoursToCold} 小时后转为冷数据` : ''}`,
  };
}

function policyGaps({ policies }: Wanted, present: Present): Finding[] {
  const differing = policies
    .map((each) => ({ ...each, now: present.policies[each.database] }))
    .filter(({ recorded, now }) => (recorded ? !dequal(recorded, now) : now));
  if (differing.length === 0) return [];
  return [
    finding.warning('RESTORE-RETENTION-DIFFERS', {
      ...sentences(
        differing.map(({ database, recorded, now }) => ({
          en: `Deck does not set the retention policy of ${database} (in the backup: ${policyText(recorded).en}; on the cluster: ${policyText(now).en}).`,
          zh: `Deck 不会设置 ${database} 的数据保留策略（备份时：${policyText(recorded).zh}；集群当前：${policyText(now).zh}）。`,
        })),
      ),
      seen: differing
        .map(({ database, recorded }) =>
          recorded ? setRetentionCall(database, recorded) : `schema(database(${literal(database)}))`,
        )
        .join('\n'),
      remedy: {
        en: 'A retention policy deletes old partitions. Decide which one you want, and set it with the operation set-retention. That keeps the cold age, which only setRetentionPolicy on a data node changes.',
        zh: '数据保留策略会删除旧分区。请确定所需的策略，并用 set-retention 操作设置。该操作不改变转为冷数据的时间；如需修改，请在数据节点上执行 setRetentionPolicy。',
        targets: ['operation set-retention'],
      },
    }),
  ];
}

export function missingJobs({ jobs, onAnyNode }: Wanted, present: Present): ManifestJob[] {
  const found = present.jobs?.jobs ?? [];
  return jobs.filter(
    (job) => !found.some(({ id, node }) => id === job.id && (onAnyNode || node === job.node)),
  );
}

const clock = (minute: number): string => new Date(minute * 60_000).toISOString().slice(11, 16);
const jobLine = ({ node, id, user, frequency, days, minutes }: ManifestJob): string =>
  `job ${id}: ${[node, user, frequency, days.join(), some(minutes.map(clock), ',')].filter(Boolean).join(' ')}`;

function jobGaps(wanted: Wanted, present: Present): Finding[] {
  const missing = missingJobs(wanted, present);
  if (missing.length === 0) return [];
  const ids = [...new Set(missing.map(({ id }) => id))];
  const unread = present.jobs?.unread ?? [];
  const doubt = unread.length > 0 && {
    en: `Deck could not ask ${some(unread)}, where some of them may still exist.`,
    zh: `Deck 无法查询 ${some(unread, '、')}，部分作业可能仍在这些节点上。`,
  };
  const fact = {
    en: `A restore does not bring back scheduled jobs. These existed at the time of the backup, but were not found on the cluster: ${some(ids)}.`,
    zh: `恢复不包括定时作业。以下作业在备份时存在，但未在集群中找到：${some(ids, '、')}。`,
  };
  return [
    finding.warning('RESTORE-JOBS-MISSING', {
      ...sentences(doubt ? [fact, doubt] : [fact]),
      seen: missing.map(jobLine).join('\n'),
      remedy: {
        en: 'Create the jobs that you still need with scheduleJob. A restore point holds their schedules, but not their code.',
        zh: '请用 scheduleJob 重新创建仍需要的作业。恢复点只记录作业的时间安排，不含其代码。',
      },
    }),
  ];
}

export const missingUsers = ({ users }: Wanted, present: Present): string[] =>
  users.filter((name) => !present.users?.includes(name));

export const usersRemedy: Remedy = {
  en: 'If the restore point includes users, tick “Also restore users, permissions and function views”, add --with-users to “deck backups restore”, or set includeSettings in the API. Otherwise create them on the Data → Accounts page.',
  zh: '如果恢复点包含用户，请勾选“同时恢复集群中缺少的用户、权限和函数视图”、为“deck backups restore”加上 --with-users，或在 API 中设置 includeSettings；否则请在“数据 → 账户”页创建这些用户。',
  targets: ['operation table-restore includeSettings', 'page accounts'],
};

function userGaps(wanted: Wanted, present: Present): Finding[] {
  const missing = missingUsers(wanted, present);
  if (missing.length === 0) return [];
  return [
    finding.warning('RESTORE-USERS-MISSING', {
      ...(present.users
        ? {
            en: `These users existed at the time of the backup, and this restore does not bring them back: ${some(missing)}.`,
            zh: `以下用户在备份时存在，本次恢复不会将其找回：${some(missing, '、')}。`,
          }
        : {
            en: `Deck could not check whether the cluster has these users of the backup: ${some(missing)}.`,
            zh: `Deck 无法确认集群中是否有备份时的以下用户：${some(missing, '、')}。`,
          }),
      seen: missing.map((name) => `user ${name}`).join('\n'),
      remedy: usersRemedy,
    }),
  ];
}

export const gapFindings = (wanted: Wanted, present: Present): Finding[] =>
  [nameGaps, policyGaps, jobGaps, userGaps].flatMap((gaps) => gaps(wanted, present));
