import { expect, test, vi } from 'vitest';
import { point, run, text } from '@/lib/testing/verb-scene';
import type { Flags } from '../../usage';
import { startOperation } from '../start';
import { createBackup } from './create-backup';
import { operate } from './nodes';
import { restoreBackup } from './restore-backup';
import { rollback, upgrade } from './upgrade';

const standalone = { draft: { packageId: 'old', spec: { nodes: [{ alias: 'up', role: 'single' }] } } };
const hazard = {
  rule: 'LOSS',
  key: 'LOSS',
  severity: 'warning',
  accept: 'read',
  message: text('Loses rows.'),
};
const blocker = { rule: 'BAD', key: 'BAD', severity: 'error', message: text('Blocked.') };
const outage = { impact: 'outage', changes: text(''), interrupts: text(''), back: text('') };

const refused = (name: string): object => ({ result: { name }, posts: [] });

test.each([[''], ['upp'], ['up', '']])('the node name %j stops nothing', async (...words) => {
  expect(await run(operate('stop'), words, { flags: { confirm: 'lab' } })).toMatchObject(
    refused('UsageError'),
  );
});

test.each([
  [[], {}, 'rolling-restart'],
  [['up'], {}, 'rolling-restart'],
  [['dead'], {}, 'restart'],
  [[], standalone, 'restart'],
])('a restart of %j rolls where it can, and is followed by host', async (aliases, responses, kind) => {
  const { posts, printed } = await run(operate('restart'), aliases, { responses });
  expect(posts).toMatchObject([[kind, { input: aliases.length > 0 ? { aliases } : {} }]]);
  expect(printed).toContain('h1  [1/1] Stop: done\nRun r1 succeeded.');
});

test.each([
  [rollback, {}],
  [operate('restart'), { summary: outage }],
])('a script needs the name to stop the cluster (%#)', async (command, review) => {
  for (const flags of [{ yes: true }, { confirm: 'prod' }])
    expect(await run(command, [], { review, flags })).toMatchObject({
      result: { exitCode: 3, problem: { remedy: { en: 'To confirm, add: --confirm lab' } } },
      posts: [],
    });
  const { posts } = await run(command, [], { review, flags: { confirm: 'lab' } });
  expect(posts).toMatchObject([[expect.any(String), { consent: { routine: true } }]]);
});

test('a terminal must accept each hazard and type the name, even with --yes', async () => {
  const scene = { review: { findings: [hazard] }, flags: { yes: true } };
  for (const typed of ['', '\nlab\n', 'n\nlab\n', 'y\n', 'y\ny\n'])
    expect(await run(rollback, [], { ...scene, typed })).toMatchObject(refused('Failure'));
  expect((await run(rollback, [], { ...scene, typed: 'y\nlab\n' })).posts).toMatchObject([
    ['upgrade-rollback', { consent: { accepted: ['LOSS'], word: 'lab' } }],
  ]);
});

test('what was typed before a question does not answer it', async () => {
  expect(await run(operate('start'), [], { ahead: 'y\n', typed: 'n\n' })).toMatchObject(refused('Failure'));
  expect((await run(operate('start'), [], { ahead: 'n\n', typed: 'y\n' })).posts).toHaveLength(1);
});

test('an answer covers only the review that was shown, with its duration and hand edits', async () => {
  const summary = {
    ...outage,
    duration: { text: text('2 min') },
    handEdits: [{ text: text('workerNum=8') }],
  };
  const { posts, printed } = await run(rollback, [], { review: { basis: 'b1', summary }, typed: 'lab\n' });
  expect(posts).toMatchObject([['upgrade-rollback', { basis: 'b1' }]]);
  expect(printed).toMatch(/workerNum=8.*2 min|2 min.*workerNum=8/s);
});

test('a refusal names the flags without repeating the hazards, which --json keeps', async () => {
  const { result } = await run(rollback, [], { review: { findings: [hazard] } });
  expect(result.shown.remedy.en).toMatch(/--confirm lab\n.*\n {2}--accept LOSS$/);
  expect(result.problem.remedy.en).toContain('--accept LOSS  Loses rows.');
});

const BRIEF =
  /\[check\] Before\. Too\n\[needed\] Start\n {4}new.sh\n {4}a.cfg\n {4}\+x=1\n\[check\] After\n.*--verbose.*\n/
    .source;
const FULL =
  /\[check\] Before\. Too\n\[needed\] Start\n {4}sh start.sh\n {4}new.sh\n {4}\+x=1\n {4}a.cfg\n {4}\+x=1\n\[check\] After\n/
    .source;

test.each([
  [undefined, false, `^Review\n${BRIEF}$`],
  [undefined, true, `^Review\n${FULL}$`],
  ['', false, `^${BRIEF}\nReview\n$`],
  ['', true, `^${FULL}\nReview\n$`],
])(
  'a dry run prints commands only on request, and ends with its review on a terminal (%#)',
  async (typed, verbose, expected) => {
    const lines = [{ op: 'add', text: 'x=1' }];
    const files = [
      { path: 'new.sh', state: 'new', lines },
      { path: 'a.cfg', state: 'changed', lines },
    ];
    const checks = [text('Before'), text('Too')];
    const steps = [{ state: 'needed', title: text('Start'), checks, commands: ['sh start.sh'], files }];
    const review = { title: text('Review'), findings: [] };
    const responses = { 'dry-run': { review, steps, finalChecks: [text('After')] }, review: undefined };
    const scene = { typed, flags: { 'dry-run': true, verbose }, responses };
    expect((await run(operate('start'), [], scene)).printed).toMatch(new RegExp(expected));
  },
);

test('a restore point of another cluster leads to the command that restores it', async () => {
  const responses = {
    clusters: [{ id: 'o', name: 'old' }],
    '/clusters/o/restore-points': [point('p9', 'verified', 'a')],
  };
  const { result } = await run(restoreBackup, ['p9'], { responses, flags: { database: ['m'] } });
  expect(result.problem.remedy.en).toContain(
    'deck run table-restore --cluster lab --set sourceClusterId=old --set pointId=p9 --set database=dfs://m',
  );
});

test('other commands ask only with --interactive, which needs a terminal', async () => {
  const command: ClientCommand = async (_, context) =>
    (await startOperation({ clusterId: 'c', name: 'upgrade-rollback', input: {} }, context)).exitCode;
  const flags = { interactive: true };
  expect((await run(command, [], { typed: 'n\n' })).posts).toHaveLength(1);
  expect((await run(command, [], { flags, typed: 'y\n' })).posts).toHaveLength(1);
  expect(await run(command, [], { flags, typed: '\n' })).toMatchObject(refused('Failure'));
  expect(await run(command, [], { flags })).toMatchObject(refused('UsageError'));
  expect((await run(command, [], { flags: { ...flags, yes: true } })).posts).toHaveLength(1);
});

test.each([
  ['start', 'Deck may still start'],
  ['q1', 'deck requests withdraw q1 --cluster c'],
  ['r1', 'deck runs cancel r1'],
])('Ctrl-C while waiting for %s says what goes on, and raises the signal again', async (at, advice) => {
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const { printed } = await run(operate('start'), [], {
    responses: { start: { state: 'waiting', requestId: 'q1' }, q1: { state: 'started', runId: 'r1' } },
    onRequest: (name) => name === at && process.listeners('SIGINT')[0]?.('SIGINT'),
  });
  expect(printed).toContain(advice);
  expect(kill).toHaveBeenCalledWith(process.pid, 'SIGINT');
});

test('latest is the newest verified point that holds the dropped table', async () => {
  const { posts, printed } = await run(restoreBackup, ['latest'], {
    flags: { database: ['m'], table: ['a'] },
  });
  expect(posts).toMatchObject([
    ['table-restore', { input: { pointId: 'p1', database: 'dfs://m', table: 'a' } }],
  ]);
  expect(printed).toContain('Skipping restore point p2');
});

test('a restore includes users only on request', async () => {
  const { posts } = await run(restoreBackup, ['latest'], { flags: { all: true, 'with-users': true } });
  expect(posts).toMatchObject([['table-restore', { input: { includeSettings: true } }]]);
  const plain = await run(restoreBackup, ['latest'], { flags: { all: true } });
  expect(plain.posts).toHaveLength(1);
  expect(plain.posts).not.toHaveProperty('0.1.input.includeSettings');
});

test.each<Flags>([
  {},
  { all: true, table: ['a'] },
  { all: true, database: ['m'] },
  { database: ['m'], table: [''] },
])('a restore with %j starts nothing', async (flags) =>
  expect(await run(restoreBackup, ['latest'], { flags })).toMatchObject(refused('UsageError')),
);

test('the first backup creates its policy, and keeps it only if the backup starts', async () => {
  const responses = { 'backup-policies': [] };
  const flags = { dir: '/backup' };
  const created = ['backup-policies', { directory: '/backup', nodeAlias: 'up', cron: '0 2 * * *' }];
  expect(String((await run(createBackup, [], { responses })).result)).toContain(
    'deck backups create lab --dir',
  );
  expect((await run(createBackup, [], { responses, flags: { ...flags, 'dry-run': true } })).posts).toEqual(
    [],
  );
  expect((await run(createBackup, [], { responses, flags })).posts).toMatchObject([
    created,
    ['table-backup', { input: { policyId: 'new' } }],
  ]);
  const review = { blocked: true, findings: [blocker] };
  expect((await run(createBackup, [], { responses, flags, review })).posts).toMatchObject([
    created,
    ['backup-policies/new/delete', {}],
  ]);
});

test('a cluster without tables keeps its new policy', async () => {
  const review = { blocked: true, findings: [{ ...blocker, rule: 'TABLE-BACKUP-EMPTY' }] };
  const given = { responses: { 'backup-policies': [] }, flags: { dir: '/backup' }, review };
  expect(await run(createBackup, [], given)).toMatchObject({ result: 0, posts: [['backup-policies', {}]] });
});

test('a directory that a policy already uses gets no second policy', async () => {
  const policy = { id: 'old', name: 'manual', nodeAlias: 'up', directory: '/backup' };
  const given = { responses: { 'backup-policies': [policy] }, flags: { dir: '/backup/' } };
  expect((await run(createBackup, [], given)).posts).toMatchObject([
    ['table-backup', { input: { policyId: 'old' } }],
  ]);
});

test('a version selects the build that the cluster runs, and --method wins over the recommendation', async () => {
  const packages = [
    { id: 'old', version: '3.00.2', variant: 'JIT' },
    { id: 'plain', version: '3.00.3', variant: '' },
    { id: 'jit', version: '3.00.3', variant: 'JIT' },
  ];
  const responses = { ...standalone, packages };
  for (const method of [undefined, 'script-offline'])
    expect((await run(upgrade, ['3.00.3'], { responses, flags: { method } })).posts).toMatchObject([
      ['upgrade', { input: { packageId: 'jit', method: method ?? 'own' } }],
    ]);
  expect(await run(upgrade, ['3.00'], { responses })).toMatchObject(refused('Failure'));
});
