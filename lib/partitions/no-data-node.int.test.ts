// @needs hosts=0
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import * as sessions from '@/lib/cluster/installations/sessions/login-session';
import * as accounts from '@/lib/cluster/records/console-account';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import * as status from '@/lib/monitoring/status/working-nodes';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import { hosts } from '@/lib/testing/hosts';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { withDatabase } from '@/lib/testing/runs/with-database';
import * as data from '@/lib/workspace/data/data';
import { timeDatabases } from './ages/read';
import { onAnyNode } from './database-change';

withDatabase();
beforeEach(() => void vi.spyOn(accounts, 'consoleAccount').mockResolvedValue({}));
afterEach(() => void vi.restoreAllMocks());

let clusterId: string;
beforeAll(async () => {
  ({ clusterId } = await storeCluster(defaultHaSpec(hosts(2))));
});

test.each([
  [['datanode2'], 'done'],
  [[], 'DDB-UNREACHABLE'],
])('if %j respond, a change of a database ends with %s', async (running, code) => {
  vi.spyOn(sessions, 'openSignedIn').mockImplementation(async ({ alias }) => {
    if (running.includes(alias)) return { close() {} };
    throw new DdbError('DDB-UNREACHABLE', { en: 'No response.', zh: '无响应。' });
  });
  expect(await outcome(onAnyNode({ clusterId }, async () => {}))).toBe(code);
});

test.each([
  [['datanode2'], 'done'],
  [[], 'DATA-NO-NODE'],
])('if %j run, the list of databases ends with %s', async (running, code) => {
  vi.spyOn(status, 'workingNodes').mockResolvedValue(running.map((alias) => ({ alias })));
  vi.spyOn(data, 'dataOf').mockResolvedValue({ tables: [], empty: [], missed: [] });
  vi.spyOn(sessions, 'onNode').mockResolvedValue(undefined);
  expect(await outcome(timeDatabases(clusterId))).toBe(code);
});
