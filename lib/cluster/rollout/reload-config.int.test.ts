// @needs hosts=0
import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as sessions from '@/lib/cluster/installations/sessions/login-session';
import * as records from '@/lib/cluster/records/sources';
import { unclearReply } from '@/lib/core/findings/cannot-tell';
import * as calls from '@/lib/protocols/dolphindb/cluster-config';
import { DdbError } from '@/lib/protocols/dolphindb/errors';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { reloadConfig } from './reload-config';

afterEach(() => void vi.restoreAllMocks());

function written() {
  const saved = {
    path: `${dirForTest('deck-reload-')}/cluster.cfg`,
    base: 'workerNum=4\n',
    text: 'workerNum=6\n',
  };
  put(saved.path, saved.text);
  vi.spyOn(records, 'sources').mockReturnValue({ consoleAccount: async () => ({}) });
  const args = { clusterId: 'c1', controllers: [nodeArgs('c1', 'controller')], saved };
  return {
    onNode: vi.spyOn(sessions, 'onNode').mockImplementation((_node, _account, _ms, work) => work('session')),
    loadClusterNodesConfigs: vi.spyOn(calls, 'loadClusterNodesConfigs').mockResolvedValue([]),
    reloadClusterConfig: vi.spyOn(calls, 'reloadClusterConfig').mockResolvedValue(),
    reload: () => reloadConfig.apply(localContext(), args),
    file: () => readFileSync(saved.path, 'utf8'),
  };
}

const failure = (seen: string, more = {}) => new DdbError('DDB-ERROR', { en: 'no', zh: 'no', seen, ...more });

test.each([
  ['loadClusterNodesConfigs', 'Not supported.', { cannotTell: unclearReply('load', '') }, /stop the cluster/],
  ['reloadClusterConfig', 'Invalid value of workerNum.', {}, /^Correct the line/],
])('if %s fails, the step fails with “%s”, and the file goes back', async (call, seen, more, advice) => {
  const it = written();
  it[call].mockRejectedValue(failure(seen, more));
  await expect(it.reload()).rejects.toMatchObject({
    code: 'CONFIG-REFUSED',
    detail: { seen, remedy: { en: expect.stringMatching(advice) } },
  });
  expect(it.file()).toBe('workerNum=4\n');

  it.onNode.mockRejectedValue(new DdbError('DDB-UNREACHABLE', { en: 'down', zh: 'down' }));
  await it.reload();
  expect(it.file(), 'a resume with the controller stopped writes it again').toBe('workerNum=6\n');
});

test('a reply that Deck cannot read does not fail the change', async () => {
  const it = written();
  it.loadClusterNodesConfigs.mockRejectedValue(failure('expected vector', { unread: {} }));
  await it.reload();
  expect(it.file()).toBe('workerNum=6\n');
});
