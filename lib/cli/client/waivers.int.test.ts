// @needs hosts=0
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { approveRequest } from '@/lib/change-control/decide';
import type { RoleName } from '@/lib/core/access/roles';
import { AppError } from '@/lib/core/errors/errors';
import { unclearReply } from '@/lib/core/findings/cannot-tell';
import { cannotTellFinding } from '@/lib/core/findings/cannot-tell-findings';
import { db } from '@/lib/platform/db/client';
import { getRunView } from '@/lib/runs/queries';
import { registerRule, requireAccepted } from '@/lib/runs/rules';
import { skippable } from '@/lib/runs/wait';
import { waiversOf } from '@/lib/runs/waivers';
import { tradingHours, withStubbedRestart } from '@/lib/testing/change-control';
import { withClient } from '@/lib/testing/client-context';
import { outcome } from '@/lib/testing/outcome';
import { readArguments } from '../commands/arguments';
import { EXIT } from './failure';
import { runClient } from './main';

const { scene, setRules, audit, runs } = withStubbedRestart();
const client = withClient();
let name = '';

async function serverRuns(version: string): Promise<void> {
  const { clusterId } = scene;
  const report = { checkedAt: new Date().toISOString(), nodes: [{ alias: 'dn1', version }], functions: [] };
  await db().compatibilityCheck.upsert({
    where: { clusterId },
    create: { clusterId, report },
    update: { report },
  });
}

beforeEach(async () => {
  // The client's tokens expire by the real clock.
  vi.useRealTimers();
  // The engine's own test cluster has no valid spec, so it cannot be listed.
  await db().cluster.deleteMany({ where: { installations: { none: {} } } });
  ({ name } = await db().cluster.findUniqueOrThrow({ where: { id: scene.clusterId } }));
  await serverRuns('3.00.2');
});
afterEach(() => void vi.unstubAllEnvs());

async function deck(line: string, role: RoleName = 'administrator'): Promise<{ code: number; text: string }> {
  for (const [key, value] of Object.entries(client({}, role).env)) vi.stubEnv(key, value);
  const { words, flags } = readArguments(line.split(' ').slice(1));
  let text = '';
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((chunk) => {
      text += chunk;
      return true;
    }),
  );
  const code = await runClient(words, flags, 'en').finally(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return { code, text };
}

const printed = (start: string, { text }: { text: string }): string =>
  new RegExp(`deck ${start}[^"\\n]*`).exec(text)?.[0] ?? `deck missing in ${text}`;
const optionsIn = ({ text }: { text: string }): string =>
  text.match(/ --(confirm|accept) [\w-]+/g)?.join('') ?? '';
/** Runs a printed command without a terminal, and again with the flags that it then asks for. */
async function follow(command: string) {
  const text = await deck(command).catch((error) => error.message);
  return deck(`${command}${/add: --yes/.test(text) ? ' --yes' : ''}${optionsIn({ text })}`);
}
const waived = async (): Promise<string[]> => [...(await waiversOf(scene))];
const restart = (flags = ''): string => `deck run restart --cluster ${name} --wait${flags}`;
const untold = unclearReply('getRecoveryTaskStatus', 'no column Status');
const GIVES_UP = 'Deck may stop a node while a replica is being copied';

test('an administrator reads what a waiver gives up, waives one check for one version, and revokes it', async () => {
  const add = `deck waivers add ${name} recovery`;
  expect(await deck(add)).toMatchObject({ code: EXIT.rejected, text: expect.stringContaining(GIVES_UP) });
  expect((await deck(`${add} --yes`, 'operator')).code).toBe(EXIT.rejected);
  await expect(deck(`deck waivers add ${name} identity --yes`)).rejects.toThrow('give one of replicas');
  expect(await waived()).toEqual([]);
  for (const _ of [1, 2]) expect((await deck(`${add} --yes`)).code).toBe(EXIT.ok);
  expect(await waived()).toEqual(['recovery']);
  expect((await deck(`deck waivers list ${name}`, 'viewer')).text).toMatch(
    /recovery +3\.00\.2 +in force +administrator/,
  );

  await serverRuns('3.00.3');
  expect(await waived()).toEqual([]);
  expect(JSON.parse((await deck(`deck waivers list ${name} --json`)).text)).toMatchObject({
    version: '3.00.3',
    waivers: [{ check: 'recovery', version: '3.00.2', inForce: false }],
  });
  await deck(`${add} --yes`);
  const revoke = `deck waivers revoke ${name} recovery`;
  expect((await deck(revoke, 'operator')).code).toBe(EXIT.rejected);
  expect((await deck(revoke)).code).toBe(EXIT.ok);
  await serverRuns('3.00.2');
  expect(await waived()).toEqual([]);
  expect((await deck(revoke)).code).toBe(EXIT.usage);
  expect((await audit()).flatMap((entry) => /waiver\.\w+ ok/.exec(entry) ?? [])).toEqual([
    'waiver.add ok',
    'waiver.add ok',
    'waiver.revoke ok',
  ]);
});

test('a waiver needs a second user and is void if the version changes first, but revoking needs nobody', async () => {
  await setRules({ ...tradingHours, approval: true });
  const request = async (): Promise<{ clusterId: string; id: string }> => {
    const { code, text } = await deck(`deck waivers add ${name} recovery --yes --json`);
    expect(code).toBe(EXIT.unfinished);
    return { clusterId: scene.clusterId, id: JSON.parse(text.slice(text.indexOf('{'))).request.id };
  };
  const first = await request();
  await serverRuns('3.00.3');
  expect(await outcome(approveRequest(first, scene.olga))).toBe('CHANGE-PLAN-CHANGED');
  const { id } = await request();
  expect(await waived()).toEqual([]);
  const approved = await deck(`deck requests approve ${id} --cluster ${name} --yes`, 'operator');
  expect(approved.text).toContain(GIVES_UP);
  expect(await waived()).toEqual(['recovery']);
  await deck(`deck waivers revoke ${name} recovery`);
  expect(await waived()).toEqual([]);
});

test('a draft can have a waiver', async () => {
  await db().compatibilityCheck.deleteMany();
  await db().cluster.update({ where: { id: scene.clusterId }, data: { deployedAt: null } });
  expect((await deck(`deck waivers add ${name} readiness --yes`)).code).toBe(EXIT.ok);
  expect(await waived()).toEqual(['readiness']);
});

test('the options that a review prints accept “cannot tell” for one run', async () => {
  scene.stub.findings = [cannotTellFinding(untold)];
  const { text } = await deck(restart());
  expect(text).toContain(GIVES_UP);
  expect(text).toContain(`deck waivers add ${name} recovery --interactive`);
  expect((await deck(restart(optionsIn({ text })))).code).toBe(EXIT.ok);
  expect([...(await waiversOf({ ...scene, runId: (await runs())[0]?.id ?? '' }))]).toEqual(['recovery']);
  expect(await waived()).toEqual([]);
});

test('a run that a wait has failed succeeds after the two commands that it prints', async () => {
  const text = { en: 'recovery to end', zh: '恢复结束' };
  scene.world.behaviours.set('one', async (ctx) => {
    await skippable(ctx, { name: 'gate', what: text, risk: text, checks: ['recovery'] }, () =>
      Promise.reject(new AppError('ROLLING-GATE', { ...text, cannotTell: untold })),
    );
  });
  const failed = await deck(restart());
  expect(failed.text).toContain(GIVES_UP);
  expect(failed.text).toContain('for the rest of this run');
  expect((await follow(printed('waivers add', failed))).code).toBe(EXIT.ok);
  expect((await follow(printed('runs resume', failed))).code).toBe(EXIT.ok);
  const { warning } = await getRunView((await runs())[0]?.id ?? '');
  expect(warning?.text.en).toMatch(/^This run went without a check that is waived.\nDeck did not wait/);
});

test.each(['waiver', 'options'])(
  'a run that halts on the finding resumes with the printed %s',
  async (way) => {
    const findings = [cannotTellFinding(untold)];
    registerRule({ name: 'untold', review: async ({ runId }) => (runId ? findings : []) });
    onTestFinished(() => registerRule({ name: 'untold' }));
    scene.world.behaviours.set('one', ({ runId }) => requireAccepted(runId, findings));
    const failed = await deck(restart());
    const resume = printed('runs resume', failed);
    await expect(deck(resume)).rejects.toThrow('--accept CANNOT-TELL');
    if (way === 'waiver') {
      await follow(printed('waivers add', failed));
      await expect(deck(resume)).rejects.toThrow(/add: --yes$/);
    }
    expect((await follow(resume)).code).toBe(EXIT.ok);
  },
);
