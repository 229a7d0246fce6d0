// @needs hosts=0
import { expect, test } from 'vitest';
import * as leaders from '@/lib/cluster/installations/sessions/leader';
import * as accounts from '@/lib/cluster/records/console-account';
import { forbids } from '@/lib/core/findings/finding';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import { caseOf } from '@/lib/testing/case';
import { knownCluster } from '@/lib/testing/operations/known';
import { replying } from '@/lib/testing/stubs';
import { balanceVolumes } from './balance';

const moves = [{ id: '1', from: '/a', to: '/b' }];
const older = new DdbError('DDB-ERROR', { en: 'Refused.', zh: '已拒绝。', seen: 'expects 1~2 argument(s)' });

test.each([
  [0, []],
  [3, ['DISK-BALANCE-AGE']],
])('an age of %i days, on a server that takes no age, is blocked by %j', async (olderThanDays, expected) => {
  replying(accounts, 'consoleAccount', {});
  replying(leaders, 'onProvenLeader', () => Promise.reject(older), moves);
  const it = caseOf(knownCluster(), { alias: 'datanode1', olderThanDays }, {});
  const facts = await balanceVolumes.gatherFacts(it.cluster, it.input);
  const found = balanceVolumes.validate({ ...it, facts });
  expect(found.filter(forbids).map(({ rule }) => rule)).toEqual(expected);
});
