// @needs hosts=0

import { expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { monday, tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { failed, withClient } from '@/lib/testing/client-context';
import { ended } from '@/lib/testing/runs/plans';
import { EXIT } from './failure';
import { requests } from './lists/changes';
import { approve } from './requests';

const { scene, request, setRules, runs } = withStubbedRestart();
const client = withClient();

test('the approver is shown that a request overrides a freeze, and why', async () => {
  await setRules({ ...tradingHours, approval: true });
  const { id } = await request(scene.ada, { overrideReason: 'INC-99' });
  const context = client({ cluster: scene.clusterId });
  expect(await approve(id, context)).toBe(EXIT.rejected);
  expect(context.stderr).toContain(
    `  This request overrides the change freeze that lasts until ${monday('15:00')}. Reason given by ada: INC-99`,
  );
});

test('--override-freeze leaves the request waiting until a second user approves it', async () => {
  await setRules({ ...tradingHours, approval: true });
  const { id } = await request(scene.olga);
  const flags = { cluster: scene.clusterId, yes: true };
  const admin = client({ ...flags, 'override-freeze': 'INC-99' }, 'administrator');
  expect(await approve(id, admin)).toBe(EXIT.unfinished);
  expect(admin.stdout).toEqual([`Request ${id} is waiting for a second user to approve it.`]);
  await expect(approve(id, admin)).rejects.toMatchObject(failed('CHANGE-SELF-OVERRIDE', 'another operator'));
  expect(await runs()).toEqual([]);
  expect(await approve(id, client(flags))).toBe(EXIT.ok);
  expect((await ended((await runs())[0]?.id ?? '')).status).toBe('succeeded');
});

test('the approver is shown a setting before and after', async () => {
  await setRules({ ...tradingHours, approval: true });
  const { detail } = await setRules({ approval: true, timeZone: 'UTC' }).catch((error) => error);
  const context = client({ cluster: scene.clusterId });
  await approve(detail.requestId, context);
  expect(context.stderr).toEqual(
    expect.arrayContaining([
      '  Time zone: Asia/Shanghai → UTC',
      '  Freeze windows: Mon Tue Wed Thu Fri 09:00–15:00, holds running operations → none',
    ]),
  );
});

test('the approver is shown what has changed, and why a request is void', async () => {
  await setRules({ approval: true });
  const { id } = await request(scene.olga);
  scene.stub.findings = [
    finding.warning('NO-QUORUM', { en: 'A controller is down.', zh: '控制节点已停止。' }),
  ];
  scene.stub.args = { node: 'datanode2' };
  const flags = { cluster: scene.clusterId };
  const before = client(flags);
  await approve(id, before);
  expect(before.stderr.join('\n')).toMatch(
    /Changed since the request was made\n {2}A controller is down.*out of date/s,
  );
  expect(before.stderr).not.toContain('To approve, add: --yes');
  await expect(approve(id, client({ ...flags, yes: true }))).rejects.toMatchObject({
    problem: { code: 'CHANGE-PLAN-CHANGED' },
  });
  for (const [command, argument] of [
    [approve, id],
    [requests, ''],
  ]) {
    const after = client(flags);
    await command(argument, after);
    expect([...after.stdout, ...after.stderr].join('\n')).toContain('the request is out of date');
  }
});
