import { beforeEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { resolveCluster } from '@/lib/clusters/resolve-cluster';
import { type Finding, keyOf } from '@/lib/finding';
import { auditRefused, createRun } from '@/lib/runs/create';
import { begin, type Operation, review } from './operation';

vi.mock('@/lib/clusters/resolve-cluster');
vi.mock('@/lib/compatibility/check', () => ({ compatibilityFindings: async () => [] }));
vi.mock('@/lib/runs/create');
vi.mock('@/lib/runs/preview');

const anna = { userName: 'anna' };
const input = { clusterId: 'c' };
const text = (en: string) => ({ en, zh: en });
/** The findings that the next check returns. */
let found: Finding[] = [];
const record = vi.fn(async () => {});

const operation: Operation<typeof input, Finding[]> = {
  kind: 'configure',
  policy: { effect: 'change', resumeAfter: [], allowedDuring: [] },
  input: z.object({ clusterId: z.string() }),
  title: ({ cluster }) => text(`Fake ${cluster.name}`),
  gatherFacts: async () => found,
  validate: ({ facts }) => facts,
  plan: () => [{ key: 'one', title: text('one'), parallelism: 1, steps: [] }],
  record,
};

const finding = (rule: string, change: Partial<Finding> = {}): Finding => ({
  rule,
  severity: 'error',
  message: text(rule),
  ...change,
});
const restarts = (alias: string) => finding('RESTART', { severity: 'warning', accept: 'read', alias });
const loses = finding('LOSES', { accept: 'word' });

/** Starts it with these findings accepted; returns the run's id or the error code. */
const outcome = (accepted: Finding[], word?: string) =>
  begin(operation, input, { accepted: accepted.map(keyOf), word }, anna).catch(({ code }) => code);

beforeEach(() => {
  vi.clearAllMocks();
  vi.mocked(resolveCluster).mockResolvedValue({ id: 'c', name: 'demo', installations: [] } as never);
  vi.mocked(createRun).mockResolvedValue('run');
});

test('what is forbidden never begins, whatever was accepted, and the refusal is audited', async () => {
  found = [restarts('dn1'), finding('GONE'), finding('FULL')];
  expect(await outcome(found, 'demo')).toBe('GONE');
  expect(createRun).not.toHaveBeenCalled();
  expect(auditRefused).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ clusterId: 'c', kind: 'configure', actor: anna }),
    'demo',
    expect.objectContaining({ code: 'GONE', detail: { seen: 'FULL: FULL' } }),
  );
  expect(await review(operation, input)).toMatchObject({ findings: found, stages: [] });
});

test('what has to be accepted was read, and its word typed', async () => {
  found = [restarts('dn1'), loses];
  expect((await review(operation, input)).word).toBe('demo');
  expect(await outcome([])).toBe('RESTART');
  expect(await outcome([restarts('dn1')], 'demo')).toBe('LOSES');
  expect(await outcome(found)).toBe('LOSES');
  expect(await outcome(found, 'Demo')).toBe('LOSES');
  expect(auditRefused).toHaveBeenCalledTimes(4);
  expect(await outcome(found, 'demo')).toBe('run');
});

test('the word is what the finding is about, or the cluster’s name where that is several things', async () => {
  const words: unknown[] = [];
  for (const about of [[{ alias: 'dn1' }], [{ host: 'h1' }], [{ alias: 'dn1' }, { host: 'h1' }]]) {
    found = about.map((change) => ({ ...loses, ...change }));
    words.push((await review(operation, input)).word);
  }
  expect(words).toEqual(['dn1', 'h1', 'demo']);
});

test('consent covers nothing that was not shown: a case that has changed since the review is looked at again', async () => {
  found = [restarts('dn1')];
  const shown = (await review(operation, input)).findings;
  found = [restarts('dn2')];
  expect(await outcome(shown)).toBe('RESTART');
  found = [restarts('dn1'), loses];
  expect(await outcome(shown, 'demo')).toBe('LOSES');
  expect(createRun).not.toHaveBeenCalled();
  found = [];
  expect(await outcome(shown)).toBe('run');
});

test('the run has the plan of the last look, and rows of the operation are stored with it', async () => {
  found = [finding('NOTE', { severity: 'info' })];
  await outcome([]);
  const [run] = vi.mocked(createRun).mock.calls[0] ?? [];
  expect(run).toMatchObject({
    kind: 'configure',
    plan: { title: text('Fake demo'), stages: [{ key: 'one' }] },
  });
  const tx = {} as never;
  await run?.also?.(tx, 'run');
  expect(record).toHaveBeenCalledExactlyOnceWith(tx, expect.objectContaining({ input, facts: found }), {
    id: 'run',
    actor: anna,
  });
});

test('nothing begins that needs a host on which Deck has no login, and the refusal names it', async () => {
  found = [];
  const installations = [{ hostId: 'h9', address: '10.0.0.9', watchedOnly: true }];
  vi.mocked(resolveCluster).mockResolvedValue({ id: 'c', name: 'demo', installations } as never);
  expect(await outcome([])).toBe('run');
  const step = { key: 'two', title: text('two'), hostId: 'h9', action: 'x', args: {}, timeoutMs: 1 };
  const there: typeof operation = {
    ...operation,
    plan: (it) => [{ ...operation.plan(it)[0]!, steps: [step] }],
  };
  const shown = await review(there, input);
  expect(shown).toMatchObject({ findings: [{ rule: 'HOST-WATCHED', host: '10.0.0.9' }], stages: [] });
  await expect(begin(there, input, { accepted: shown.findings.map(keyOf) }, anna)).rejects.toMatchObject({
    code: 'HOST-WATCHED',
  });
});
