import { beforeAll, expect, test } from 'vitest';
import { tokensOf } from '@/lib/core/findings/consent';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Kind } from '@/lib/registry/kinds';
import { addUser, enforceChangeControl } from '@/lib/testing/change-control';
import { changeOf, groupLines, id, view, withDeployed } from '@/lib/testing/configured';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { sandboxSpec } from '@/lib/testing/sandbox';
import { giveProgram } from '@/lib/testing/world';
import { approveRequest } from './decide';
import { fingerprintOf } from './fingerprint';
import { impactOf } from './impact';
import { examineIntent } from './intent';
import { getRequest } from './queries';
import { saveRules } from './save-rules';
import type { Started } from './schemas';
import { reviewOperation, startOperation } from './start';

withDeployed(sandboxSpec({ computeNodes: 1 }));
let olga: Actor;
let ada: Actor;
beforeAll(async () => {
  enforceChangeControl();
  await giveProgram(id);
  [olga, ada] = [await addUser('olga', 'operator'), await addUser('ada', 'administrator')];
});

const always = [{ days: [1, 2, 3, 4, 5, 6, 7], from: '00:00', to: '00:00' }];
const setRules = (approval: boolean) =>
  saveRules(
    { clusterId: id, approval, lockDirect: true, timeZone: 'UTC', windows: always, exceptions: [] },
    ada,
  );

async function start(kind: Kind, given: object, actor: Actor, overrideReason?: string): Promise<Started> {
  const input = { clusterId: id, ...given };
  const { findings, word } = await reviewOperation({ kind, input }, actor);
  return startOperation(
    { kind, input, consent: { accepted: tokensOf(findings), word }, overrideReason },
    actor,
  );
}
const statusOf = async (started: Started) =>
  started.state === 'started' ? (await ended(started.runId)).status : started.state;
const refOf = (started: Started) => ({
  clusterId: id,
  id: started.state === 'waiting' ? started.requestId : '',
});

test('real operations have the expected impact, and the same fingerprint when planned twice', async () => {
  const change = changeOf(await view(), 'cluster.cfg', 'maxConnections', '600');
  const cases: [Kind, object, string][] = [
    ['start', {}, 'routine'],
    ['start', { aliases: ['datanode1'], startAgents: true }, 'routine'],
    ['backup', { mode: 'running', programs: false, note: '' }, 'routine'],
    ['configure', change, 'change'],
    ['configure', { ...change, restart: 'rolling' }, 'disruptive'],
    ['backup', { mode: 'stop', programs: false, note: '' }, 'disruptive'],
    ['set-online', { aliases: ['datanode1'], name: 'maxMemSize', value: '3' }, 'disruptive'],
    ['stop', {}, 'disruptive'],
    ['restart', { aliases: ['datanode1'] }, 'disruptive'],
    ['rolling-restart', {}, 'disruptive'],
    ['deploy', { until: 'start' }, 'disruptive'],
  ];
  for (const [kind, input, impact] of cases) {
    const examine = () => examineIntent({ kind, input: { clusterId: id, ...input } }, olga);
    const first = await examine();
    const second = await examine();
    expect.soft([kind, impactOf(first.plan)]).toEqual([kind, impact]);
    expect.soft(fingerprintOf(first), kind).toBe(fingerprintOf(second));
  }
});

test('a node that is down can be started during a freeze and without approval', async () => {
  const node = { aliases: ['computenode1'] };
  await setRules(false);
  expect(await outcome(start('stop', node, olga))).toBe('CHANGE-FROZEN');
  expect(await statusOf(await start('stop', node, ada, 'It hangs'))).toBe('succeeded');
  await setRules(true);
  expect(await statusOf(await start('start', node, olga))).toBe('succeeded');
});

test('an approver sees the diff, secrets stay encrypted and hidden from viewers, and a competing change voids the request', async () => {
  await setRules(true);
  const before = await view();
  const secret = 'planted-s3-secret';
  const first = refOf(
    await start('configure', changeOf(before, 'cluster.cfg', 's3SecretAccessKey', secret), olga),
  );
  const second = refOf(
    await start('configure', changeOf(before, 'controller.cfg:controller1', 'maxConnections', '601'), olga),
  );
  const added = async (role: 'viewer' | 'operator') =>
    (await getRequest(first, role)).review.diffs[0]?.lines.find(({ op }) => op === 'add')?.text;
  expect(await added('operator')).toBe(`s3SecretAccessKey=${secret}`);
  expect(await added('viewer')).toBe('s3SecretAccessKey=***');
  expect(JSON.stringify(await getRequest(first, 'viewer'))).not.toContain(secret);
  const stored = await db().$queryRaw<object[]>`SELECT * FROM "ChangeRequest"`;
  expect(stored).toHaveLength(2);
  expect(JSON.stringify(stored)).not.toContain(secret);
  expect(await statusOf(await approveRequest(first, ada))).toBe('succeeded');
  expect(await groupLines()).toContain(`s3SecretAccessKey=${secret}`);
  expect(await outcome(approveRequest(second, ada))).toBe('CHANGE-PLAN-CHANGED');
});
