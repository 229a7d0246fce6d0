import type { Cluster } from '@/lib/api/requests/clusters';
import type { Review } from '@/lib/api/requests/operation-schemas';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { forbids } from '@/lib/core/findings/finding';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';
import { UsageError } from '../../usage-error';
import type { ClientCommand, Context } from '../context';
import { EXIT, Failure } from '../failure';
import type { Outcome } from '../follow';
import { layoutOf } from './layout';
import { perform, verb } from './perform';

interface Policy {
  id: string;
  name: string;
  nodeAlias: string;
  directory: string;
}

const DEFAULT_NAME = 'daily';
const pathOf = ({ id }: Cluster): string => `/clusters/${id}/backup-policies`;

function howToChoose({ name }: Cluster, policies: Policy[]): Text {
  const names = policies.map((each) => show(each.name)).join(', ');
  if (names)
    return {
      en: `choose a backup policy with --policy: ${names}`,
      zh: `请用 --policy 选择备份策略：${names}`,
    };
  const command = deckCommand.firstBackup(name, '/backup/dolphindb');
  return {
    en: `${name} has no backup policy yet. To create one and back up all databases, name a directory on a data node’s host: ${command}`,
    zh: `${name} 还没有备份策略。如需创建策略并备份全部数据库，请指定数据节点所在主机上的目录：${command}`,
  };
}

/** A new cluster has no tables yet, which is no reason to drop its schedule. */
async function firstBackup(cluster: Cluster, policyId: string, context: Context): Promise<Outcome> {
  const input = { policyId };
  const path = `/clusters/${cluster.id}/operations/table-backup/review`;
  const blockers = (await context.api.query<Review>(path, { input })).findings.filter(forbids);
  if (blockers.length !== 1 || blockers[0]?.rule !== 'TABLE-BACKUP-EMPTY')
    return perform(cluster, 'table-backup', input, context);
  context.out.line({
    en: 'The policy is saved. There are no tables to back up yet.',
    zh: '策略已保存。目前还没有需要备份的表。',
  });
  return { exitCode: EXIT.ok };
}

async function withNewPolicy(
  cluster: Cluster,
  name: string,
  directory: string,
  context: Context,
): Promise<Outcome> {
  const { api, out, flags } = context;
  const data = (await layoutOf(cluster, context)).nodes.filter(holdsData);
  const nodeAlias = flags.node ?? (data.find(({ health }) => health === 'running') ?? data[0])?.alias;
  const { timeZone = 'UTC' } = Intl.DateTimeFormat().resolvedOptions();
  out.progress({
    en: `New backup policy ${show(name)}: all databases, to ${directory} on the host of ${nodeAlias}, every day at 02:00 (${timeZone}).`,
    zh: `新建备份策略 ${show(name)}：每天 02:00（${timeZone}）将全部数据库备份到 ${nodeAlias} 所在主机的 ${directory}。`,
  });
  if (flags['dry-run']) {
    out.line({
      en: 'A dry run creates no policy, so the backup was not reviewed.',
      zh: '试运行不会创建策略，因此尚未检查此次备份。',
    });
    return { exitCode: EXIT.unfinished };
  }
  const retention = { keepDaily: 7, keepWeekly: 4, keepMonthly: 12 };
  const { id } = await api.post<Policy>(pathOf(cluster), {
    name,
    nodeAlias,
    directory,
    cron: '0 2 * * *',
    timeZone,
    ...retention,
  });
  return firstBackup(cluster, id, context).catch(async (error: unknown) => {
    // A policy with an unusable directory would stand in the way of the next attempt.
    if (error instanceof Failure && error.exitCode === EXIT.rejected)
      await api.post(`${pathOf(cluster)}/${id}/delete`).then(
        () => out.progress({ en: 'The new policy was not kept.', zh: '新建的策略未保留。' }),
        (kept: Failure) => out.problem(kept.problem),
      );
    throw error;
  });
}

/** Runs a backup policy now. With --dir it creates a daily one, unless a policy has that directory or name. */
export const createBackup: ClientCommand = verb(async (cluster, _, context) => {
  const { api, flags } = context;
  const policies = await api.list<Policy>(pathOf(cluster));
  const dir = flags.dir?.replace(/\/+$/, '');
  const there = policies.find(
    (each) => each.directory === dir && each.nodeAlias === (flags.node ?? each.nodeAlias),
  );
  const wanted = flags.policy ?? there?.id ?? (flags.dir && DEFAULT_NAME);
  const [policy, other] = policies.filter(({ id, name }) => !wanted || name === wanted || id === wanted);
  if (!policy && wanted && flags.dir) return withNewPolicy(cluster, wanted, flags.dir, context);
  if (!policy || other) throw new UsageError(howToChoose(cluster, policies));
  const { id, name, directory, nodeAlias } = policy;
  if ((dir ?? directory) !== directory || (flags.node ?? nodeAlias) !== nodeAlias)
    throw new UsageError({
      en: `the policy ${show(name)} backs up to ${directory} on the host of ${nodeAlias}. For another place, give --dir and a new name in --policy`,
      zh: `策略 ${show(name)} 备份到 ${nodeAlias} 所在主机的 ${directory}。如需备份到其他位置，请指定 --dir，并用 --policy 指定新名称`,
    });
  return perform(cluster, 'table-backup', { policyId: id }, context);
});
