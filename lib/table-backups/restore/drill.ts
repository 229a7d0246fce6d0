import 'server-only';
import { finding } from '@/lib/core/findings/make-finding';
import { formatDuration } from '@/lib/core/format/units';
import { drillDatabase, workspaceIn } from '@/lib/core/names/restore-names';
import type { Case, Operation } from '@/lib/operations/operation';
import { harmless } from '@/lib/operations/review/words';
import { db } from '@/lib/platform/db/client';
import { type DescribeResult, to } from '@/lib/runs/result';
import { stage, stepOn } from '@/lib/runs/steps';
import { json } from '@/lib/runs/store';
import type { ManifestDatabase } from '@/lib/table-backups/restore-points/manifest';
import { POINT_NOTE, tablesText } from '@/lib/table-backups/restore-points/words';
import { rehearsalGate, restoreKinds } from '../rehearsal/gate';
import type { DrillArgs } from './args';
import { defectFindings } from './defect-findings';
import { drillOneDatabase } from './drill-database';
import { type DrillReport, listDrills } from './drill-report';
import { SourceInput } from './input';
import { ownRightsFindings } from './own-rights';
import { LONG_STEP_MS } from './plan';
import { loadOf, partitionsIn, selectPart, total } from './select';
import { directoryFor, gatherSource, type Source } from './source';
import { sourceFindings } from './source-findings';

/** A drill counts as proof for its own cluster, so it reads only that cluster's restore points. */
const DrillInput = SourceInput.omit({ sourceClusterId: true });
type DrillInput = Omit<SourceInput, 'sourceClusterId'>;

const databasesOf = ({ input, facts }: Case<DrillInput, Source>): ManifestDatabase[] =>
  selectPart(facts.manifest, { database: input.database }).filter(({ tables }) => tables.length > 0);

const sizeOf = (database: ManifestDatabase): number => total(partitionsIn([database]), 'bytes');

/** A drill holds one database at a time. */
const largestOf = (it: Case<DrillInput, Source>): ManifestDatabase[] =>
  databasesOf(it)
    .sort((a, b) => sizeOf(b) - sizeOf(a))
    .slice(0, 1);

const nothing = finding.error('DRILL-NOTHING', {
  en: 'This restore point has no tables to test.',
  zh: '该恢复点中没有可演练的表。',
});

const usesScratch = finding.info('DRILL-SCRATCH', {
  en: 'Deck restores each database into a temporary database and checks the row count of every partition. Deck then drops the temporary database. Live tables are not changed or locked, but the drill uses the data nodes’ disks. Deck stops it if one of them runs low.',
  zh: 'Deck 将每个数据库恢复到临时库，逐个分区核对行数，然后删除临时库。在用的表不会被修改或锁定，但演练会占用数据节点的磁盘；磁盘空间不足时 Deck 会停止演练。',
});

const describe: DescribeResult = async ({ id, clusterId }) => {
  const row = await db().restoreDrill.findFirst({ where: { clusterId, runId: id }, select: { id: true } });
  const [found] = row ? await listDrills({ clusterId, id: row.id }) : [];
  if (found?.durationMs === undefined) return undefined;
  const { en, zh } = tablesText(
    found.report.results.flatMap(({ tables = [], error }) => (error ? [] : tables)),
  );
  const took = formatDuration(found.durationMs);
  return {
    text: { en: `The drill restored ${en} in ${took}.`, zh: `演练已恢复 ${zh}，耗时 ${took}。` },
    links: [{ path: `${to.drills.path}/${found.id}`, label: { en: 'Open the report', zh: '查看报告' } }],
  };
};

/** Verifies that a restore point can be restored, and measures how long that takes. */
export const restoreDrill: Operation<DrillInput, Source> = {
  kind: 'restore-drill',
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop'] },
  help: {
    summary: {
      en: 'Test a restore point by restoring it into a temporary database',
      zh: '将恢复点恢复到临时数据库，进行恢复演练',
    },
    notes: POINT_NOTE,
  },
  example: { pointId: 'POINT_ID' },
  outcome: {
    changes: {
      en: 'Deck restores into temporary databases, checks them and drops them.',
      zh: 'Deck 将数据恢复到临时数据库，校验后删除。',
    },
    back: harmless,
  },
  clientEffect: {
    impact: 'some',
    text: {
      en: 'No node stops, but queries and writes may be slower meanwhile.',
      zh: '不会停止任何节点，但期间查询和写入可能变慢。',
    },
  },
  result: { text: { en: 'The drill is complete.', zh: '演练已完成。' }, links: [to.drills], describe },
  family: 'tableRestore',
  actions: [drillOneDatabase],
  input: DrillInput,
  title: ({ cluster: { name } }) => ({ en: `Restore drill on ${name}`, zh: `${name} 的恢复演练` }),
  gatherFacts: (cluster, input) => gatherSource(cluster, input),
  validate(it) {
    const largest = largestOf(it);
    const load = loadOf(partitionsIn(largest));
    return [
      ...sourceFindings(it.cluster, it.input, it.facts, { load, copyBytes: load.bytes, isDestructive: true }),
      ...defectFindings(it.facts.serverVersion, []),
      ...ownRightsFindings(it.facts.account, [{ database: 'dfs://deck_drill_*', replaces: [], drops: true }]),
      largest.length > 0 ? usesScratch : nothing,
    ];
  },
  plan(it) {
    const { node, point } = it.facts;
    const directory = directoryFor(it.facts, total(partitionsIn(largestOf(it)), 'bytes')).path;
    const workspace = workspaceIn(directory, 'drill', it.cluster.id);
    return databasesOf(it).map((each, i) => {
      const database = each.path;
      const args: DrillArgs = {
        node,
        point,
        workspace,
        database,
        drillId: it.id,
        scratch: drillDatabase(it.id, i),
        sizeBytes: sizeOf(each),
      };
      const key = `drill:${database}`;
      const title = { en: `Test the restore of ${database}`, zh: `演练恢复 ${database}` };
      return stage(key, title, [{ ...stepOn(node, drillOneDatabase, title, args, LONG_STEP_MS), key }], 1);
    });
  },
  prerequisites: (it) =>
    rehearsalGate(
      it.cluster.id,
      {
        node: it.facts.node,
        directory: directoryFor(it.facts, 0).path,
        version: it.facts.serverVersion,
        restores: databasesOf(it).flatMap((database) => restoreKinds(database, 'new-database')),
      },
      { isDrill: true },
    ),
  async record(tx, it, run) {
    const { point, policyId, manifest, node, serverVersion } = it.facts;
    const report: DrillReport = {
      requestedBy: run.actor.userName,
      clusterName: it.cluster.name,
      nodeAlias: node.alias,
      serverVersion,
      point: {
        id: point.id,
        takenAt: manifest.takenAt,
        manifestSha256: point.manifestSha256,
        clusterName: manifest.cluster.name,
        policyName: manifest.policy.name,
      },
      results: [],
    };
    await tx.restoreDrill.create({
      data: {
        id: it.id,
        clusterId: it.cluster.id,
        policyId,
        restorePointId: point.id,
        runId: run.id,
        databases: databasesOf(it).map(({ path }) => path),
        report: json(report),
      },
    });
  },
};
