// @needs hosts=0

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { resume } from '@/lib/cli/client/runs';
import { startOperation as startFromCommand } from '@/lib/cli/client/start';
import { AppError } from '@/lib/core/errors/errors';
import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import { tokenOf, tokensOf } from '@/lib/core/findings/consent';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { type RuleContext, registerRule } from '@/lib/runs/rules';
import { resumeAccepting } from '@/lib/testing/case';
import { withStubbedRestart } from '@/lib/testing/change-control';
import { failed, withClient } from '@/lib/testing/client-context';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { approveRequest } from './decide';
import { resumeOperation, reviewOperation, startFromPage, startOperation } from './start';

const { scene, setRules, runs, audit } = withStubbedRestart();
const client = withClient();
let hazards: Finding[] = [];
let reviewed: RuleContext | undefined;

beforeEach(() => {
  hazards = [];
  registerRule({
    name: 'test',
    async review(ctx) {
      reviewed = ctx;
      return hazards;
    },
  });
});
afterEach(() => registerRule({ name: 'test' }));

const text = { en: 'hazard', zh: '风险' };
const missing = (alias: string, ...covers: string[]) =>
  finding.error('START-DATA-MISSING', { ...text, accept: 'word', alias, covers });
const away = finding.warning('AWAY', { ...text, accept: 'read', routine: true });
const down = finding.warning('DOWN', { ...text, accept: 'word', alias: 'n1', routine: true });
const loss = finding.warning('LOSS', { ...text, accept: 'read' });
const restart = () => ({ kind: 'restart', input: { clusterId: scene.clusterId } }) as const;

/** Starts or requests a restart with every confirmation given. */
async function confirmRestart(alsoAccepted: string[] = []) {
  const { findings, word } = await reviewOperation(restart(), scene.olga);
  const consent = { accepted: [...findings.map(tokenOf), ...alsoAccepted], word };
  const started = await startOperation({ ...restart(), consent }, scene.olga);
  return { clusterId: scene.clusterId, id: started.state === 'waiting' ? started.requestId : '' };
}

/** Returns a run whose second step fails in every attempt. */
async function failedRun(): Promise<string> {
  scene.world.behaviours.set('two', () => Promise.reject(new AppError('DISK-FULL', text)));
  const request = await confirmRestart();
  if (request.id) await approveRequest(request, scene.otto);
  return (await ended((await runs())[0]?.id ?? '')).id;
}

test('a resume asks for a new hazard once, asks again when it grows, and is audited', async () => {
  hazards = [missing('n1', '/a')];
  const runId = await failedRun();
  const resumed = (word?: string) =>
    outcome(
      resumeOperation(
        { runId, consent: { accepted: word ? hazards.map(tokenOf) : [], word } },
        scene.olga,
      ).then(() => ended(runId)),
    );
  hazards.push(missing('n2', '/a'));
  expect([await resumed(), await resumed('wrong')]).toEqual(['START-DATA-MISSING', 'START-DATA-MISSING']);
  expect(reviewed?.pending.map(({ key }) => key)).toEqual(['two']);
  expect(reviewed?.plan.stages[0]?.steps).toHaveLength(2);
  expect([await resumed('n2'), await resumed()]).toEqual(['done', 'done']);
  hazards = [missing('n2', '/a', '/b')];
  expect(await resumed()).toBe('START-DATA-MISSING');
  expect(await audit()).toContain('olga run.resume refused');
  const where = { objectId: scene.clusterId, outcome: 'begun', action: { in: ['run.create', 'run.resume'] } };
  expect(await db().auditEntry.findMany({ where, orderBy: { id: 'asc' }, take: 2 })).toMatchObject([
    { details: { accepted: ['START-DATA-MISSING n1'] } },
    { details: { accepted: ['START-DATA-MISSING n2'] } },
  ]);
});

test.each(['start', 'resume'])(
  'only an administrator can %s against a block that rests on an assumption',
  async (verb) => {
    const intent =
      verb === 'start' ? restart() : ({ kind: 'resume', input: { runId: await failedRun() } } as const);
    hazards = [
      inDoubt(finding.error('GUESS', { ...text, alias: 'n1' }), { assumption: 'START-01', because: text }),
    ];
    const confirm = (actor: Actor, word?: string) =>
      outcome(startFromPage(intent, { consent: { accepted: hazards.map(tokenOf), word } }, actor));
    expect((await reviewOperation(intent, scene.olga)).findings.filter(forbids)).toHaveLength(1);
    expect([await confirm(scene.olga, 'n1'), await confirm(scene.ada)]).toEqual(['GUESS', 'GUESS']);
    expect(await confirm(scene.ada, 'n1')).toBe('done');
    await ended((await runs())[0]?.id ?? '');
    const where = { objectId: scene.clusterId, userName: 'ada', outcome: 'begun' };
    expect(await db().auditEntry.findFirst({ where, orderBy: { id: 'asc' } })).toMatchObject({
      details: { accepted: ['GUESS n1'] },
    });
  },
);

test('a confirmation does not cover an edit that was saved after its review', async () => {
  const { clusterId: id, olga } = scene;
  const { basis } = await reviewOperation(restart(), olga);
  await db().cluster.update({ where: { id }, data: { installDir: '/opt/elsewhere' } });
  expect(await outcome(startFromPage(restart(), { basis }, olga))).toBe('CHANGE-REVIEW-OUTDATED');
  const scripted = { ...restart(), consent: { accepted: [] }, basis };
  expect(await outcome(startOperation(scripted, olga))).toBe('CHANGE-REVIEW-OUTDATED');
  expect(await runs()).toEqual([]);
  const again = await reviewOperation(restart(), olga);
  expect(await outcome(startFromPage(restart(), { basis: again.basis }, olga))).toBe('done');
  await ended((await runs())[0].id);
});

test('nor does the confirmation of a resume, which gets the new review', async () => {
  const { clusterId: id, olga } = scene;
  const intent = { kind: 'resume', input: { runId: await failedRun() } } as const;
  const { basis } = await reviewOperation(intent, olga);
  await db().cluster.update({ where: { id }, data: { installDir: '/opt/elsewhere' } });
  expect(await outcome(resumeOperation({ ...intent.input, basis }, olga))).toBe('CHANGE-REVIEW-OUTDATED');
  expect(await startFromPage(intent, { ask: true, basis }, olga)).toMatchObject({ state: 'held' });
  expect(await runs()).toMatchObject([{ attempt: 1 }]);
});

test('a blocker rejects a resume whatever is confirmed', async () => {
  const runId = await failedRun();
  hazards = [finding.error('BLOCKED', text)];
  expect(await outcome(resumeAccepting(runId, scene.olga))).toBe('BLOCKED');
});

test.each(['start', 'resume'])(
  'a button to %s returns the review until all of it is confirmed',
  async (verb) => {
    const intent =
      verb === 'start' ? restart() : ({ kind: 'resume', input: { runId: await failedRun() } } as const);
    const held = { state: 'held', needsConsent: true, review: { word: 'n1' } };
    const confirm = (seen: Finding[]) =>
      startFromPage(intent, { ask: true, consent: { accepted: tokensOf(seen), word: 'n1' } }, scene.olga);
    hazards = [missing('n1', '/a', '/b')];
    expect(await startFromPage(intent, { ask: true }, scene.olga)).toMatchObject(held);
    expect(await confirm([missing('n1', '/a')])).toMatchObject(held);
    expect(await confirm(hazards)).toMatchObject({ state: 'started' });
  },
);

test.each([
  ['is the same', [missing('n1', '/a')], [missing('n1', '/a')], 'done'],
  ['is gone', [missing('n1', '/a')], [], 'done'],
  ['shrank', [missing('n1', '/a', '/b'), missing('n2')], [missing('n1', '/a')], 'done'],
  ['has gained a stake', [loss], [{ ...loss, covers: ['a'] }], 'LOSS'],
  ['now needs the word', [loss], [{ ...loss, accept: 'word' as const }], 'LOSS'],
  ['has other data at stake', [{ ...loss, covers: ['a'] }], [{ ...loss, covers: ['b'] }], 'LOSS'],
  ['was routine', [away], [{ ...away, routine: false }], 'AWAY'],
  ['is routine now', [loss], [{ ...loss, routine: true }], 'done'],
  ['is routine, but nobody typed its word', [], [down], 'DOWN'],
  ['grew', [missing('n1', '/a')], [missing('n1', '/a', '/b')], 'START-DATA-MISSING'],
  [
    'appeared, though its key was sent',
    [],
    [{ ...missing('n1'), accept: 'read' as const }],
    'START-DATA-MISSING',
  ],
])('approving a request whose hazard %s', async (_, before, after, expected) => {
  await setRules({ approval: true });
  hazards = before;
  const request = await confirmRestart(after.length > before.length ? after.map(tokenOf) : []);
  hazards = after;
  expect(await outcome(approveRequest(request, scene.otto))).toBe(expected);
  expect(await runs()).toHaveLength(expected === 'done' ? 1 : 0);
});

test('the approval of a run does not cover resuming it into a new hazard', async () => {
  await setRules({ approval: true });
  const runId = await failedRun();
  hazards = [missing('n1')];
  const consent = { accepted: hazards.map(tokenOf), word: 'n1' };
  const waiting = await resumeOperation({ runId, consent }, scene.olga);
  expect(await runs()).toMatchObject([{ attempt: 1, accepted: [] }]);
  const id = waiting.state === 'waiting' ? waiting.requestId : '';
  await approveRequest({ clusterId: scene.clusterId, id }, scene.otto);
  expect(await runs()).toMatchObject([{ attempt: 2, accepted: consent.accepted }]);
});

test('deck runs resume names the missing flags, takes unknown codes, and can be repeated', async () => {
  // The client's token was issued in real time.
  vi.useRealTimers();
  const runId = await failedRun();
  hazards = [missing('n1', '/a')];
  await expect(resume(runId, client())).rejects.toMatchObject(
    failed(
      'START-DATA-MISSING',
      '--confirm n1\nResolve each hazard, or accept it with its own option:\n  --accept START-DATA-MISSING',
    ),
  );
  await resume(runId, client({ accept: ['START-DATA-MISSING', 'NO-LONGER'], confirm: 'n1' }));
  await ended(runId);
  hazards = [missing('n2', '/a')];
  scene.world.behaviours.clear();
  const flags = { accept: [tokenOf(hazards[0])], confirm: 'n2', 'idempotency-key': 'once' };
  await resume(runId, client(flags));
  await ended(runId);
  await resume(runId, client(flags));
  expect(await runs()).toMatchObject([{ attempt: 3, status: 'succeeded' }]);
});

test.each(
  [
    [{}, [away], 'AWAY', '--yes'],
    [{ confirm: 'n1' }, [away], 'AWAY', '--yes'],
    [{ yes: true }, [away]],
    [{ accept: ['AWAY'] }, [away]],
    [{ yes: true }, [away, down], 'DOWN', '--confirm n1'],
    [{ confirm: 'n1' }, [away, down]],
    [{ yes: true, confirm: 'n1' }, [down, loss], 'LOSS', '--accept LOSS'],
    [{ yes: true }, [away, { ...away, routine: false }], 'AWAY', '--accept AWAY'],
    [{ yes: true, accept: ['LOSS'] }, [away, loss]],
  ].map(([flags, found, code, hint]) => ({ flags, found, code, hint })),
)('deck run with $flags still needs $hint', async ({ flags, found, code, hint }) => {
  vi.useRealTimers();
  hazards = found;
  const started = startFromCommand({ clusterId: scene.clusterId, name: 'restart', input: {} }, client(flags));
  if (code) await expect(started).rejects.toMatchObject(failed(code, hint));
  else await started;
  expect(await runs()).toHaveLength(code ? 0 : 1);
});

test.each([
  ['a hazard', (path: string) => ({ ...loss, covers: [path] })],
  ['a routine deletion', (path: string) => ({ ...loss, routine: true, covers: [path], deletes: 'copies' })],
])('the key that a dry run prints for %s starts a run only while the facts are the same', async (_, at) => {
  vi.useRealTimers();
  const request = { clusterId: scene.clusterId, name: 'restart', input: {} };
  hazards = [at('2 rows')];
  const dry = client({ 'dry-run': true });
  await startFromCommand(request, dry);
  const accept = dry.stderr.join('\n').match(/(?<=--accept )LOSS:\w+/g) ?? [];
  expect(accept).toHaveLength(1);
  hazards = [at('502 rows')];
  await expect(startFromCommand(request, client({ yes: true, accept }))).rejects.toMatchObject({
    ...failed('LOSS', `--accept ${tokenOf(hazards[0])}`),
    shown: { text: { en: expect.stringContaining('Nothing was deleted or changed') } },
  });
  expect(await runs()).toEqual([]);
  hazards = [at('2 rows')];
  await startFromCommand(request, client({ yes: true, accept }));
  await ended((await runs())[0].id);
});

test('a bare code does not accept the loss of rows, and the refusal prints the token that does', async () => {
  vi.useRealTimers();
  const request = { clusterId: scene.clusterId, name: 'restart', input: {} };
  hazards = [{ ...loss, covers: ['2 rows'], deletes: 'rows' }];
  const token = tokenOf(hazards[0]);
  await expect(startFromCommand(request, client({ accept: ['LOSS'] }))).rejects.toMatchObject(
    failed('LOSS', `--accept ${token}`),
  );
  const bare = { ...restart(), consent: { accepted: ['LOSS', 'LOSS||'] } };
  await expect(startOperation(bare, scene.olga)).rejects.toMatchObject({
    detail: { remedy: { en: expect.stringContaining('A code alone') } },
  });
  expect(await runs()).toEqual([]);
  await startFromCommand(request, client({ accept: [token] }));
  await ended((await runs())[0].id);
});
