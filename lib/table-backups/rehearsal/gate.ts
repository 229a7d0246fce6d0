import 'server-only';
import { storedRehearsal } from '@/lib/cluster/compatibility/check';
import {
  failuresFor,
  isConfirmable,
  type RehearsalResult,
  type RestoreKind,
} from '@/lib/cluster/compatibility/rehearsal';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Prerequisites } from '@/lib/operations/operation';
import type { PlanStage } from '@/lib/runs/plan';
import { MINUTE, stage, stepOn } from '@/lib/runs/steps';
import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import { rehearseAction } from './action';
import type { RehearseArgs } from './args';
import { dueEngines } from './engines';
import { blockingFinding, doubtfulFinding } from './errors';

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

const skipped: Finding = finding.warning('REHEARSAL-SKIPPED', {
  en: 'This restore starts without a rehearsal. It overwrites nothing, and Deck checks the files and row counts, but it has not compared restored values on this server.',
  zh: '本次恢复不经预演直接开始。它不会覆盖任何数据，Deck 也会校验文件和行数，但尚未在此服务器上核对过恢复后的值。',
  accept: 'read',
  routine: true,
  remedy: {
    en: 'Check the restored values before you use them.',
    zh: '使用恢复的数据之前，请先核对其中的值。',
  },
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

interface GateOptions {
  /** The engines of the tables that a backup copies. */
  backedUp?: string[];
  /** It counts only if every table goes into a new database. */
  withoutRehearsal?: boolean | undefined;
  /** A drill's copy is thrown away, so a column that may be wrong in it needs no confirmation. */
  isDrill?: boolean;
}

function resultFindings(result: RehearsalResult, restores: RestoreKind[], isDrill = false): Finding[] {
  const failures = failuresFor({ result }, restores).filter(
    ({ check }) => !isDrill || check !== 'added-column',
  );
  const blocking = blockingFinding(failures.filter((failure) => !isConfirmable(failure, restores)));
  const unavailable = result.checks
    .filter(({ state, check }) => state === 'unavailable' && check === 'backup')
    .filter(({ engine }) => restores.some((restore) => restore.engine === engine))
    .map(({ engine }) => unrehearsed(engine));
  if (failures.length === 0) return unavailable;
  return [blocking ?? doubtfulFinding(failures), ...unavailable];
}

/** Returns what the last rehearsal means for a run, and the stage to put first if one of its engines has not been rehearsed on this version. */
export async function rehearsalGate(
  clusterId: string,
  need: RehearseArgs,
  { backedUp, withoutRehearsal, isDrill }: GateOptions = {},
): Promise<Prerequisites> {
  const { result, incomplete } = (await storedRehearsal(clusterId)) ?? {};
  const restores = [...new Map(need.restores.map((each) => [JSON.stringify(each), each])).values()];
  const findings = result?.version === need.version ? resultFindings(result, restores, isDrill) : [];
  const due = dueEngines(result, backedUp ?? restores.map(({ engine }) => engine), need.version);
  if (due.length === 0 && !(backedUp && incomplete)) return { findings, stages: [] };
  const overwritesNothing = restores.length > 0 && restores.every(({ into }) => into === 'new-database');
  // A rehearsal would stop the run at the failure that the user has just confirmed.
  if (overwritesNothing && (withoutRehearsal || findings.some(isQuestion)))
    return { findings: [...findings, skipped], stages: [] };
  return { findings: [...findings, rehearsalNote], stages: [rehearsalStage({ ...need, restores })] };
}
