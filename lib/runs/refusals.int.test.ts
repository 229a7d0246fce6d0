// @needs hosts=0
import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { db } from '@/lib/platform/db/client';
import { localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { startRun, withEngine } from '@/lib/testing/runs/engine';
import { anna, ended, type FakeWorld, fakeDeps, gate, planOf } from '@/lib/testing/runs/plans';
import { dirForTest } from '@/lib/testing/temp-dir';
import { abandonRun } from './abandon';
import { cancelRun } from './cancel';
import { RunConnections } from './connections';
import { requireRoleFor } from './guards';
import { unmetNeeds } from './needs';
import { registerPolicy } from './policy';
import { PreviewHosts } from './preview-hosts';
import { getRunPlan, getRunView } from './queries';
import { registerAction } from './registry';
import { remainingWork, resumeRun } from './resume';
import { runStage } from './stage';
import { runHook, runStep } from './step';

let world: FakeWorld;
let clusterId: string;
withEngine((scene) => {
  ({ world, clusterId } = scene);
});

const { signal } = new AbortController();
const text = { en: 'No.', zh: '否。' };
const oneStep = (more = {}) => planOf({ steps: [{ key: 'a', ...more }] });
const unknown = { runId: 'unknown', actor: anna };

test.each([
  ['abandoning an unknown run', () => abandonRun(unknown)],
  ['cancelling an unknown run', () => cancelRun(unknown)],
  ['resuming an unknown run', () => resumeRun(unknown)],
  ['viewing an unknown run', () => getRunView('unknown')],
  ['reading the plan of an unknown run', () => getRunPlan('unknown')],
  ['starting a run on an unknown cluster', () => startRun(oneStep(), 'unknown')],
])('%s finds nothing', async (_, act) => {
  expect(await outcome(act())).toBe('NOT-FOUND');
});

test.each([
  ['its kind', { ...oneStep(), kind: 'for-administrators' }, /^(?!This change deletes data)/],
  ['a step', oneStep({ action: 'deletes-data' }), /^This change deletes data/],
])('an operator cannot run a plan if %s needs an administrator', (_, plan, message) => {
  registerPolicy('for-administrators', { effect: 'change', resumeAfter: [], role: 'administrator' });
  registerAction({
    name: 'deletes-data',
    impact: 'disruptive',
    args: z.object({}),
    needsAdministrator: () => true,
    describe: () => ({ commands: [] }),
    apply: async () => {},
  });
  requireRoleFor(plan, { ...anna, role: 'administrator' });
  const en = expect.stringMatching(message);
  expect(() => requireRoleFor(plan, { ...anna, role: 'operator' })).toThrow(
    expect.objectContaining({ code: 'AUTH-FORBIDDEN', text: expect.objectContaining({ en }) }),
  );
});

test('no run starts with a secret that could not be decrypted', async () => {
  const plan = oneStep({ args: { password: 'deck-sealed:v1.other' } });
  expect(await outcome(startRun(plan, clusterId))).toBe('SECRET-UNREADABLE');
  expect(await db().run.count({ where: { clusterId } })).toBe(0);
});

test('a run cannot be resumed while a newer one is active', async () => {
  world.behaviours.set('a', () => Promise.reject(new AppError('STEP-FAILED', text)));
  const { id: runId } = await ended(await startRun(oneStep(), clusterId));
  await db().run.update({ where: { id: runId }, data: { createdAt: new Date(0) } });
  const hold = gate();
  world.behaviours.set('a', () => hold.opened);
  const newer = await startRun(oneStep(), clusterId);
  const code = await outcome(resumeRun({ runId, actor: anna }));
  hold.open();
  await ended(newer);
  expect(code).toBe('RUN-ACTIVE');
});

test.each([
  ['step', (run, { steps }) => runStep(run, steps[0])],
  ['stage', (run, stage) => runStage(run, stage, () => false)],
])('a %s that has been carried out does not begin again', async (_, again) => {
  const plan = oneStep();
  const { id: runId } = await ended(await startRun(plan, clusterId));
  const run = { runId, clusterId, plan, signal, pauses: new Map(), skipped: new Set() };
  await expect(again(run, plan.stages[0])).rejects.toThrow('step a was not pending');
  expect(world.effects).toEqual(['a']);
});

test('a hook ends with the problem of a step that it asks to guard', async () => {
  const [step] = oneStep().stages[0].steps;
  const hooks = { before: () => async () => new AppError('NOT-SAFE', text) };
  const run = {
    runId: 'r1',
    clusterId,
    signal,
    hooks,
    redact: (line) => line,
    stopGraceMs: 300,
    connections: new RunConnections(new Map(), {}, signal),
    log: { write() {} },
  };
  expect(await runHook(run, step, (ctx) => ctx.guard(step))).toMatchObject({ error: { code: 'NOT-SAFE' } });
});

test('a run that has ended opens no further connection', async () => {
  const connectHost = vi.fn(async () => ({ alive: true, close() {} }));
  const targets = new Map([['h1', await fakeDeps.targetFor('h1')]]);
  const connections = new RunConnections(targets, { connectHost }, signal);
  await connections.get('h1', signal);
  connections.close();
  await expect(connections.get('h1', signal)).rejects.toThrow();
  expect(connectHost).toHaveBeenCalledOnce();
});

test.each([
  ['nothing', '', true, []],
  ['a file system that is read-only', '', true, [['PREFLIGHT-WRITE', /is read-only/]]],
  ['sudo', '', false, [['PREFLIGHT-ROOT', /needs root/]]],
  [
    'a disk that does not report its space',
    'stat() { false; }; df() { false; }',
    true,
    [['PREFLIGHT-SPACE', /could not tell/]],
  ],
])('the needs of a plan on a host whose fault is %s', async (fault, prelude, hasSudo, expected) => {
  const dir = dirForTest('deck-needs-');
  const local = localHost();
  const exec = async (command, options) => {
    if (options.root && !hasSudo) throw new AppError('SSH-NO-SUDO', text);
    if (options.root) return { stdout: '' };
    // Root can write anywhere, and a test cannot mount a file system.
    if (fault.includes('read-only')) return { stdout: `closed\t${dir}\t${dir}\tro,relatime\n` };
    return local.exec(`${prelude}\n${command}`, options);
  };
  const needs = [{ root: true, writable: [dir], space: [{ dir, bytes: 1 }] }];
  expect(await unmetNeeds({ ...local, exec }, needs, signal)).toMatchObject(
    expected.map(([rule, en]) => ({ rule, severity: 'error', message: { en: expect.stringMatching(en) } })),
  );
});

test('a run that has succeeded has no work to resume', async () => {
  const { id } = await ended(await startRun(oneStep(), clusterId));
  expect(await outcome(remainingWork(id))).toBe('RUN-NOT-RESUMABLE');
});

test('a review connects only once to a host that fails', async () => {
  const connectHost = vi.fn().mockRejectedValue(new AppError('SSH-AUTH', text));
  const targetFor = async () => ({ address: '127.0.0.1', port: 1, username: 'deck' });
  const preview = new PreviewHosts({ connectHost, targetFor }, signal);
  expect(await outcome(preview.get('h', signal))).toBe('SSH-AUTH');
  expect(await outcome(preview.get('h', signal))).toBe('SSH-AUTH');
  preview.close();
  expect(connectHost).toHaveBeenCalledOnce();
});
