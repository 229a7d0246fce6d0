import type { Cluster } from '@/lib/api/requests/clusters';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { show } from '@/lib/core/show';
import type { Text } from '@/lib/core/text';
import type { RestoreInput } from '@/lib/table-backups/restore/input';
import { UsageError } from '../../usage-error';
import type { ClientCommand, Context } from '../context';
import { EXIT, Failure } from '../failure';
import type { Outcome } from '../follow';
import { perform, verb } from './perform';

interface Point {
  id: string;
  status: string;
  condition: string;
  takenAt: string;
  databases: { path: string; tables: { name: string }[] }[];
}

/** What one run restores. */
type Part = Pick<RestoreInput, 'database' | 'table'>;

const pathOf = (database: string): string => (database.startsWith('dfs://') ? database : `dfs://${database}`);
const namesOf = (parts: Part[]): string =>
  parts.map(({ database, table }) => [database, table].filter(Boolean).join('/')).join(', ');

function partsOf({ flags }: Context): Part[] {
  const databases = [...new Set(flags.database?.map(pathOf))];
  const tables = [...new Set(flags.table)];
  if (flags.database?.includes('') || tables.includes(''))
    throw new UsageError({
      en: '--database and --table need a value',
      zh: '--database 和 --table 需要一个值',
    });
  if (Boolean(flags.all) === databases.length > 0)
    throw new UsageError({
      en: 'say what to restore with either --database DATABASE [--table TABLE] or --all',
      zh: '请用 --database DATABASE [--table TABLE] 或 --all 之一指定要恢复的内容',
    });
  if ((tables.length > 0 || flags.into) && databases.length !== 1)
    throw new UsageError({
      en: '--table and --into need exactly one --database',
      zh: '使用 --table 或 --into 时，须且只能指定一个 --database',
    });
  if (flags.all) return [{}];
  const parts = databases.flatMap((database): Part[] =>
    tables.length > 0 ? tables.map((table) => ({ database, table })) : [{ database }],
  );
  const single = (['no-wait', 'start-at', 'idempotency-key'] as const).find((flag) => flags[flag]);
  if (single && parts.length > 1)
    throw new UsageError({
      en: `with --${single}, restore one database or table at a time`,
      zh: `使用 --${single} 时，每次只能恢复一个数据库或一张表`,
    });
  return parts;
}

const holds = ({ databases }: Point, { database, table }: Part): boolean =>
  databases.some(
    ({ path, tables }) =>
      path === (database ?? path) && (!table || tables.some(({ name }) => name === table)),
  );

/** Returns how to restore a point that belongs to another cluster, if it does. */
async function fromOtherCluster(
  cluster: Cluster,
  pointId: string,
  [part]: Part[],
  { api, flags }: Context,
): Promise<Text | undefined> {
  for (const { id, name } of await api.list<Cluster>('/clusters')) {
    const points = id === cluster.id ? [] : await api.list<Point>(`/clusters/${id}/restore-points`);
    if (!points.some((point) => point.id === pointId)) continue;
    const input = { sourceClusterId: name, pointId, ...part, newDatabase: flags.into && pathOf(flags.into) };
    const command = deckCommand.operation({ operation: 'table-restore', input }, cluster.name);
    return {
      en: `That restore point belongs to ${name}. To restore it into ${cluster.name}: ${command}`,
      zh: `该恢复点属于 ${name}。如需恢复到 ${cluster.name}：${command}`,
    };
  }
  return undefined;
}

async function choosePoint(
  cluster: Cluster,
  wanted: string,
  parts: Part[],
  context: Context,
): Promise<Point> {
  const { api, out } = context;
  const isLatest = wanted === 'latest';
  const points = await api.list<Point>(`/clusters/${cluster.id}/restore-points`);
  const holding = points.filter(
    (point) => point.status !== 'deleting' && parts.every((part) => holds(point, part)),
  );
  for (const point of holding) {
    const { id, condition, takenAt } = point;
    if (isLatest ? condition === 'verified' : id === wanted) return point;
    if (isLatest)
      out.progress({
        en: `Skipping restore point ${id} of ${takenAt}, which is not verified (${condition}).`,
        zh: `跳过 ${takenAt} 的恢复点 ${id}：其状态不是已校验（${condition}）。`,
      });
  }
  const names = namesOf(parts);
  const text = {
    en: `${cluster.name} has no ${isLatest ? 'verified restore point' : `restore point ${show(wanted)}`}${names && ` that holds ${names}`}.`,
    zh: `${cluster.name} 没有${names && `包含 ${names} 的`}${isLatest ? '已校验恢复点' : `恢复点 ${show(wanted)}`}。`,
  };
  const list = deckCommand.onCluster('backups list', cluster.name);
  const foreign = isLatest ? undefined : await fromOtherCluster(cluster, wanted, parts, context);
  const remedy = foreign ?? { en: `To see the restore points: ${list}`, zh: `查看恢复点：${list}` };
  throw new Failure({ code: 'NOT-FOUND', text, remedy }, EXIT.usage);
}

/** Restores each database or table in a run of its own, and stops at the first that does not succeed. */
export const restoreBackup: ClientCommand = verb(async (cluster, [wanted = ''], context) => {
  const { out, flags } = context;
  const parts = partsOf(context);
  const { id, takenAt } = await choosePoint(cluster, wanted, parts, context);
  out.progress({ en: `Restore point ${id}, taken at ${takenAt}.`, zh: `恢复点 ${id}，备份于 ${takenAt}。` });
  const shared = {
    pointId: id,
    newDatabase: flags.into && pathOf(flags.into),
    includeGrants: true,
    ...(flags['with-users'] && { includeSettings: true }),
  };
  const restores: Omit<Outcome, 'exitCode'>[] = [];
  let exitCode: number = EXIT.ok;
  try {
    for (const part of parts) {
      const { exitCode: code, ...result } = await perform(
        cluster,
        'table-restore',
        { ...shared, ...part },
        context,
      );
      restores.push(result);
      exitCode = code;
      if (exitCode !== EXIT.ok) break;
    }
  } finally {
    const left = namesOf(parts.slice(restores.length));
    if (left && restores.length > 0)
      out.progress({ en: `Still to restore: ${left}`, zh: `尚未恢复：${left}` });
  }
  return { exitCode, ...restores.at(-1), ...(parts.length > 1 && { restores }) };
});
