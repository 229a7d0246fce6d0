// @needs hosts=0
import { beforeAll, expect, test } from 'vitest';
import { updateRehearsal } from '@/lib/cluster/compatibility/check';
import type { Check, RehearsalResult, RestoreKind } from '@/lib/cluster/compatibility/rehearsal';
import { dataHoldersOf } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { rehearsalGate } from './gate';

const version = '3.00.2';
let clusterId: string;

const failed = (check: Check): Partial<RehearsalResult> => ({
  checks: [{ check, engine: 'TSDB', state: 'failed' }],
});
const failedWith = (...codes: string[]): Partial<RehearsalResult> => ({
  checks: codes.map((code) => ({
    check: 'values',
    engine: 'TSDB',
    state: 'failed',
    reason: { code, text: { en: '', zh: '' } },
  })),
});
const without = { withoutRehearsal: true };

withDatabase();
beforeAll(async () => {
  ({ clusterId } = await storeCluster(defaultHaSpec([{ name: 'P1', address: '127.0.0.5' }])));
});

test.each<[Partial<RehearsalResult>, RestoreKind['into'][], object, string[]]>([
  // A result of an earlier Deck covers every engine.
  [{}, ['table'], {}, []],
  [{ engines: ['TSDB'] }, ['new-database'], without, []],
  [{ engines: ['OLAP'] }, ['new-database'], {}, ['rehearse']],
  [{ engines: ['OLAP'] }, ['new-database'], without, ['ask']],
  [{ engines: ['OLAP'] }, ['new-database', 'new-table'], without, ['rehearse']],
  [{ ...failed('values'), version: '3.00.1' }, ['table'], {}, ['rehearse']],
  [failed('values'), ['new-database'], {}, ['ask']],
  [failed('backup'), ['new-database'], {}, ['ask']],
  [failed('values'), ['new-database', 'table'], without, ['block']],
  [failedWith('RESTORE-ROWS'), ['table'], {}, ['RES-04']],
  [failedWith('RESTORE-ROWS', 'REHEARSAL-VALUES'), ['table'], {}, ['block']],
  [failed('added-column'), ['table'], {}, ['ask']],
  [failed('added-column'), ['new-database'], { isDrill: true }, []],
])('after %j, a restore into %j with %j must %j', async (result, kinds, options, expected) => {
  await updateRehearsal(clusterId, { result: { at: '', version, checks: [], ...result } });
  const node = dataHoldersOf(await resolveCluster(clusterId))[0] as NodeArgs;
  const restores = kinds.map((into) => ({ engine: 'TSDB', into, oddValues: false }));
  const { findings, stages } = await rehearsalGate(
    clusterId,
    { node, directory: '/tmp', version, restores },
    options,
  );
  const demands = findings.flatMap((each) =>
    forbids(each) ? 'block' : each.accept ? (each.assumption ?? 'ask') : [],
  );
  expect([...demands, ...stages.map(({ key }) => key)]).toEqual(expected);
});
