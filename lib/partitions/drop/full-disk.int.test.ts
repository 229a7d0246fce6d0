// @needs hosts=1

import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { examineIntent } from '@/lib/change-control/intent';
import { showRun } from '@/lib/cli/client/lists/runs';
import { isHazard } from '@/lib/core/findings/finding';
import { examineWhole, review, startExamined } from '@/lib/operations/operation';
import { resultOfRun } from '@/lib/page-data/run-result';
import { db } from '@/lib/platform/db/client';
import * as scratch from '@/lib/protocols/dolphindb/scratch-scheme';
import { getRunView } from '@/lib/runs/queries';
import { deletePoint } from '@/lib/table-backups/backup/delete';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { pinPoint } from '@/lib/table-backups/policies/policies';
import { tableRestore } from '@/lib/table-backups/restore/operation';
import * as space from '@/lib/table-backups/restore/space';
import { pointsOf } from '@/lib/table-backups/restore-points/store';
import { beginAccepting, resumeAccepting } from '@/lib/testing/case';
import { withClient } from '@/lib/testing/client-context';
import { askNode } from '@/lib/testing/data';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { fault, onHost, until } from '@/lib/testing/ssh/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { newPolicy } from '@/lib/testing/table-backups';
import { admin, logOf, withWorld } from '@/lib/testing/world';
import { dropPartitions } from './operation';
import { wayBack } from './way-back';

const DB = 'dfs://market';
const NO_SPACE = 'DROP-REHEARSAL-NO-SPACE';
const operator = { ...admin, role: 'operator' } as const;
let clusterId: string;
let chunks: string;

const ask = (script: string) => askNode(addresses[0], 8848, script);
const count = async () => Number(await ask(`exec count(*) from loadTable("${DB}", "t")`));
const write = (day: string) => ask(`loadTable("${DB}", "t").append!(table([${day}] as day, [0] as v))`);
const input = (day: number, database = DB) => ({ clusterId, database, before: `2024-01-0${day}` });
const asksForSpace = async (day: number, database = DB) =>
  (await review(dropPartitions, input(day, database))).findings.some(
    (each) => each.rule === NO_SPACE && isHazard(each),
  );
const rehearsalOf = async (runId: string) =>
  (await db().runStep.findFirstOrThrow({ where: { runId, key: 'rehearse-drop' } })).status;

async function succeeds(runId: string): Promise<string> {
  expect((await ended(runId)).status, await logOf(runId)).toBe('succeeded');
  return runId;
}

/** Fills the small disk to 98%, which leaves room for files but not for new chunks. */
async function fill(): Promise<void> {
  await onHost(0, `head -c $(( $(stat -f -c '%a * %S' ${chunks}) - 160000 )) /dev/zero > ${chunks}/.padding`);
  await until(() => asksForSpace(2, 'dfs://months'), 'the server to report a full disk');
}
async function free(): Promise<void> {
  await onHost(0, `rm ${chunks}/.padding`);
  await until(async () => !(await asksForSpace(2, 'dfs://months')), 'the server to report free space');
}

withWorld();
const client = withClient();
beforeAll(async () => {
  buildPackage('3.00.2');
  clusterId = await deployStandalone({ pkg: packageOf('3.00.2') });
  chunks = await onHost(0, 'find /opt/dolphindb/server -type d -name CHUNKS');
  await fault(0, 'smalldisk', '8m', chunks);
  await ask(`t = table(2024.01.01..2024.01.09 as day, 1..9 as v)
database("${DB}", VALUE, 2024.01.01..2024.01.31).createPartitionedTable(t, "t", "day").append!(t)
old = table([2023.12.05] as day, [1] as v)
database("dfs://months", VALUE, 2023.12M..2024.01M).createPartitionedTable(old, "t", "day").append!(old)`);
});
afterEach(() => vi.restoreAllMocks());
afterAll(() => onHost(0, `umount -l ${chunks}`));

test('a disk that fills after the review stops the run, and an administrator resumes it without a rehearsal', async () => {
  expect(await asksForSpace(2)).toBe(false);
  const examined = await examineWhole(dropPartitions, input(2));
  await fill();
  await expect(write('2024.01.20')).rejects.toThrow('usage of the volumes');
  const runId = await startExamined(dropPartitions, examined, admin);
  expect((await ended(runId)).error).toMatchObject({ code: NO_SPACE });
  expect(await count()).toBe(9);
  const resume = await examineIntent({ kind: 'resume', input: { runId } }, admin);
  expect(resume.review.findings.map(({ rule }) => rule)).toContain(NO_SPACE);
  await expect(resumeAccepting(runId, operator)).rejects.toMatchObject({ code: 'AUTH-FORBIDDEN' });
  await succeeds(await resumeAccepting(runId, admin));
  expect([await count(), await rehearsalOf(runId)]).toEqual([8, 'skipped']);
  expect((await wayBack(runId))?.text.en).toBe(
    'No restore point holds 1 dropped partition (t /20240101), so that data is gone.',
  );
});

test('a rehearsal that was left out does not count, and one that passed serves the same scheme and version', async () => {
  expect(await asksForSpace(3)).toBe(true);
  await free();
  const passed = await succeeds(await beginAccepting(dropPartitions, input(3), admin));
  expect(await rehearsalOf(passed)).toBe('succeeded');
  await fill();
  expect(await asksForSpace(4)).toBe(false);
  const reused = await succeeds(await beginAccepting(dropPartitions, input(4), admin));
  expect([await count(), await logOf(reused)]).toEqual([6, expect.stringContaining(passed)]);

  const where = { runId: passed, name: { startsWith: 'drop-rehearsed:' } };
  await db().runObservation.updateMany({ where, data: { name: 'drop-rehearsed:2.00.16:0' } });
  expect(await asksForSpace(5)).toBe(true);
  await free();
});

test('a lack of space that only a rehearsal meets is a hazard in the next review, unlike any other failure', async () => {
  const months = input(2, 'dfs://months');
  vi.spyOn(space, 'disksOf').mockReturnValue([]);
  await onHost(0, `head -c 9000000 /dev/zero > ${chunks}/.padding || true`);
  const stopped = await ended(await beginAccepting(dropPartitions, months, admin));
  expect(stopped.error).toMatchObject({ code: NO_SPACE });
  const accepted = await examineWhole(dropPartitions, months);
  expect(accepted.findings.map(({ rule }) => rule)).toContain(NO_SPACE);

  const broken = vi.spyOn(scratch, 'fillScratchScript').mockReturnValue('noSuchFunction()');
  const runId = await startExamined(dropPartitions, accepted, admin);
  expect((await ended(runId)).error).toMatchObject({ code: 'DROP-REHEARSAL-FAILED' });
  broken.mockRestore();
  await succeeds(await resumeAccepting(runId, admin));
  expect(await rehearsalOf(runId)).toBe('skipped');
  expect(Number(await ask('exec count(*) from loadTable("dfs://months", "t")'))).toBe(0);
  await onHost(0, `rm ${chunks}/.padding`);
});

test('a drop offers exactly its partitions for as long as a restore point holds them', async () => {
  const policyId = await newPolicy(clusterId, { nodeAlias: 'local8848', includeSettings: false });
  await succeeds(await beginAccepting(tableBackup, { clusterId, policyId }, admin));
  const pointId = (await pointsOf({ clusterId }))[0]?.id ?? '';
  await write('2024.01.06');
  const runId = await succeeds(await beginAccepting(dropPartitions, input(7), admin));
  const offer = { pointId, database: DB, table: 't', partitions: ['/20240104', '/20240105'] };
  expect((await resultOfRun(await getRunView(runId)))?.dropped).toEqual({
    text: expect.objectContaining({
      en: expect.stringMatching(`${pointId} holds some.*${pointId} has a copy.*t /20240106.*may be older`),
    }),
    restores: [offer],
    older: [{ ...offer, partitions: ['/20240106'] }],
    notHeld: [{ table: 't', partitions: ['/20240106'] }],
  });

  const context = client({}, 'viewer');
  await showRun(runId, context);
  expect(context.stdout.join('\n')).toContain(
    `--set pointId=${pointId} --set database=${DB} --set table=t --set partitions=/20240104,/20240105 `,
  );

  const said = async (partitions: string[]) =>
    (await review(tableRestore, { clusterId, ...offer, partitions })).findings
      .filter(({ rule }) => ['RESTORE-ADDS', 'RESTORE-REPLACES'].includes(rule))
      .map(({ message }) => message.en);
  expect(await said(offer.partitions)).toEqual([expect.stringContaining('nothing is replaced')]);
  expect(await said([...offer.partitions, '2024-01-08'])).toEqual([
    expect.stringContaining('replaces 1 partition that exists now, with 1 row: /20240108. The other 2'),
  ]);
  await succeeds(await beginAccepting(tableRestore, { clusterId, ...offer }, admin));
  expect(await count()).toBe(5);
  expect(await wayBack(runId)).toMatchObject({
    restores: [],
    text: { en: expect.stringContaining('has since restored 2 dropped partitions') },
  });

  await expect(pinPoint(clusterId, pointId, false, operator)).rejects.toMatchObject({
    code: 'AUTH-FORBIDDEN',
  });
  await pinPoint(clusterId, pointId, false, admin);
  await succeeds(await beginAccepting(deletePoint, { clusterId, pointId }, admin));
  expect(await wayBack(runId)).toMatchObject({ restores: [], text: { en: expect.stringContaining('gone') } });
});

const backedUp = async () => {
  const { id: policyId } = await db().backupPolicy.findFirstOrThrow();
  await succeeds(await beginAccepting(tableBackup, { clusterId, policyId }, admin));
  return (await pointsOf({ clusterId }))[0];
};

test('a drop reads the files that it relies on, and stops if their content has changed', async () => {
  const point = await backedUp();
  const { opCase } = await examineWhole(dropPartitions, input(6));
  const [first, second] = opCase.facts.found.selection.chunks;
  const spoil = ({ id }) =>
    onHost(
      0,
      `f=$(find ${point.path}/data -path '*${id}*' -type f -size +0 | head -n 1) && printf '~' | dd of="$f" conv=notrunc status=none`,
    );
  await spoil(second);
  await succeeds(await beginAccepting(dropPartitions, input(5), admin));
  expect([first.partition, await count()]).toEqual(['/20240104', 4]);

  const runId = await beginAccepting(dropPartitions, input(6), admin);
  expect((await ended(runId)).error).toMatchObject({ code: 'DROP-BACKUP-LOST' });
  expect(await count()).toBe(4);
  expect((await pointsOf({ clusterId }))[0].status).toBe('damaged');
  await succeeds(await resumeAccepting(runId, admin));
  expect(await count()).toBe(3);
});

test('the result of a drop finds a table that was renamed after its backup', async () => {
  const point = await backedUp();
  await ask(`renameTable(database("${DB}"), "t", "t2")`);
  const runId = await succeeds(await beginAccepting(dropPartitions, input(8), admin));
  expect((await wayBack(runId))?.text.en).toContain(`${point.id} has the table as t.`);
});
