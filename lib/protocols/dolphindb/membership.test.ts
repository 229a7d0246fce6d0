import { expect, test } from 'vitest';
import { T } from '@/e2e/simulator/script/values';
import { ok } from '@/lib/testing/dolphindb/fake-peer';
import { tableAnswer, testSession } from '@/lib/testing/dolphindb/peers';
import { saveNodeRows } from './membership';

/** A leader with an empty node list and one online agent. */
async function leaderWithAgent() {
  const asked: string[] = [];
  const agent = tableAnswer([
    ['site', T.STRING, ['h:8801:agent1']],
    ['mode', T.INT, [1]],
    ['state', T.INT, [1]],
  ]);
  const session = await testSession(({ text }) => {
    asked.push(text);
    return text === 'getClusterPerf' ? agent : ok();
  });
  return { session, asked };
}

test('a node list that only looks empty is not overwritten', async () => {
  const { session, asked } = await leaderWithAgent();
  await expect(saveNodeRows(session, { add: ['h:8802:d1,datanode'], remove: [] })).rejects.toMatchObject({
    detail: { cannotTell: { call: 'getClusterNodesCfg' } },
  });
  expect(asked).not.toContain('saveClusterNodes');
});

test('the first agent of an empty list gets its row, although it is already online', async () => {
  const { session, asked } = await leaderWithAgent();
  await saveNodeRows(session, { add: ['h:8801:agent1,agent'], remove: [] });
  expect(asked).toContain('saveClusterNodes');
});
