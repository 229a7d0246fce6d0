import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import * as records from '@/lib/cluster/records/resolve-cluster';
import { AppError } from '@/lib/core/errors/errors';
import { localContext } from '@/lib/testing/local-host';
import { knownCluster } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { denialsOn, drillDenials, withDenials } from './copy-denials';

const deny = (account, right, object) => ({ account, right, allowed: false, object });

beforeEach(() => {
  const { cluster, hosts } = knownCluster();
  vi.spyOn(records, 'resolveCluster').mockResolvedValue(records.resolveLayout(cluster, hosts));
});
afterEach(() => vi.restoreAllMocks());

test('a drill’s table is denied to users who are or were denied the table, its database or its catalog', async () => {
  vi.spyOn(controllers, 'onLeaderInRun').mockResolvedValue([
    deny('ann', 'TABLE_READ', 'dfs://a/t'),
    deny('bob', 'CATALOG_READ', 'trading'),
    deny('cy', 'TABLE_READ', 'dfs://a/other'),
    { ...deny('dee', 'TABLE_READ', 'dfs://a/t'), allowed: true },
  ]);
  const rights = [deny('ann', 'TABLE_READ', 'dfs://a/t'), deny('eve', 'DB_READ', 'dfs://a')];
  const saved = { path: 'dfs://a', rights, catalogNames: [{ catalog: 'trading', schema: 'stock' }] };
  const denials = await drillDenials(localContext(), saved);
  expect(denialsOn({ database: 'dfs://x', name: 't' }, { database: 'dfs://a', name: 't' }, denials)).toEqual([
    deny('ann', 'TABLE_READ', 'dfs://x/t'),
    deny('bob', 'DB_READ', 'dfs://x'),
    deny('eve', 'DB_READ', 'dfs://x'),
  ]);
});

test.each([
  ['DDB-ERROR', 'done', ['deny', 'fill', 'deny']],
  ['DDB-TIMEOUT', 'DDB-TIMEOUT', ['deny']],
])('if a denial fails with %s, filling the copy ends with %s', async (code, end, expected) => {
  const calls: string[] = [];
  vi.spyOn(controllers, 'onLeaderInRun').mockImplementation(async () => {
    calls.push('deny');
    throw new AppError(code, { en: '', zh: '' });
  });
  const denials = [deny('ann', 'TABLE_READ', 'dfs://a/copy')];
  expect(await outcome(withDenials(localContext(), denials, async () => calls.push('fill')))).toBe(end);
  expect(calls).toEqual(expected);
});
