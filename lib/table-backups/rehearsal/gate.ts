import 'server-only';
import { storedRehearsal } from '@/lib/cluster/compatibility/check';
import { failuresFor, type RestoreKind } from '@/lib/cluster/compatibility/rehearsal';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import type { Prerequisites } from '@/lib/operations/operation';
import type { PlanStage } from '@/lib/runs/plan';
import { MINUTE, stage, stepOn } from '@/lib/runs/steps';
import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import { rehearseAction } from './action';
import type { RehearseArgs } from './args';
import { failedFinding } from './errors';

const title = { en: 'Rehearse backup and restore on scratch databases', zh: '在临时库上预演备份与恢复' };

export const rehearsalStage = (args: RehearseArgs): PlanStage =>
  stage(
    'rehearse',
    title,
    [{ ...stepOn(args.node, rehearseAction, title, args, 30 * MINUTE), key: 'rehearse' }],
    1,
  );

export const rehearsalNote: Finding = finding.info('REHEARSAL-DUE', {
  en: 'Deck rehearses its backup and restore procedure on this server, using small scratch databases that it drops afterwards. Your tables are not changed or locked.',
  zh: 'Deck 将在此服务器上用小型临时库预演备份与恢复流程，结束后删除这些临时库。现有的表不会被修改或锁定。',
});

const unrehearsed = (engine: string): Finding =>
  finding.warning('REHEARSAL-UNAVAILABLE', {
    en: `The server rejected Deck’s scratch tables for the ${engine} engine, so this restore has not been rehearsed.`,
    zh: `服务器拒绝创建或修改 ${engine} 引擎的临时表，因此该恢复方式未经预演。`,
    remedy: {
      en: 'Restore into a new database first and check the values there.',
      zh: '建议先恢复到新的数据库，并在其中核对数据。',
    },
  });

/** Returns the kinds of restore of a database's tables. */
export function restoreKinds(
  { tables, scheme }: Pick<ManifestDatabase, 'tables' | 'scheme'>,
  into: RestoreKind['into'],
): RestoreKind[] {
  const isOdd = (value: string | string[]) => /[/%?]/.test(String(value));
  const inScheme = scheme?.some(
    ({ type, partitionSchema }) => type === 'VALUE' && partitionSchema.some(isOdd),
  );
  return tables.map(({ engine, partitionedBy, partitions }) => ({
    engine,
    into,
    oddValues:
      partitionedBy.length > 0 &&
      (inScheme === true ||
        partitions.some(({ path, chunkPath }) => {
          const below = chunkPath.slice(chunkPath.lastIndexOf(path));
          // After the levels comes only the table's physical index.
          return /[%?]/.test(path) || below.split('/').length > partitionedBy.length + 2;
        })),
  }));
}

/** Returns what the last rehearsal means for a run, and the stage to put first if this version has not been rehearsed. */
export async function rehearsalGate(clusterId: string, need: RehearseArgs): Promise<Prerequisites> {
  const rehearsal = await storedRehearsal(clusterId);
  const restores = [...new Map(need.restores.map((each) => [JSON.stringify(each), each])).values()];
  if (rehearsal?.result?.version !== need.version)
    return { findings: [rehearsalNote], stages: [rehearsalStage({ ...need, restores })] };
  const skipped = rehearsal.result.checks
    .filter(({ state, check }) => state === 'unavailable' && check === 'backup')
    .filter(({ engine }) => restores.some((restore) => restore.engine === engine));
  return {
    findings: [
      ...failuresFor(rehearsal, restores).slice(0, 1).map(failedFinding),
      ...skipped.map(({ engine }) => unrehearsed(engine)),
    ],
    stages: [],
  };
}
