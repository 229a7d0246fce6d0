import { beforeEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokenOf } from '@/lib/core/findings/consent';
import type { Finding } from '@/lib/core/findings/finding';
import { begin, type Operation, review } from '@/lib/operations/operation';
import { auditRefused, createRun } from '@/lib/runs/create';

vi.mock('@/lib/safety/state-guard', () => ({
  requireNotDestroyed: async () => {},
  withRefusals: (_state: unknown, _request: unknown, { findings }: { findings: Finding[] }) => findings,
}));
vi.mock('@/lib/cluster/records/resolve-cluster');
vi.mock('@/lib/cluster/compatibility/check', () => ({ compatibilityFindings: async () => [] }));
vi.mock('@/lib/inventory/hosts/connections');
vi.mock('@/lib/cluster/observe/fresh', () => ({
  freshState: async () => ({ hosts: [], nodes: [], placements: [], unfinished: [] }),
}));
vi.mock('@/lib/operations/review/arrivals', () => ({ arrivalFindings: async () => [] }));
vi.mock('@/lib/operations/review/downtime', () => ({ downtimeFindings: () => [] }));
vi.mock('@/lib/operations/review/duration');
vi.mock('@/lib/operations/review/predict-outcome', () => ({
  predictOutcome: async () => ({ notes: [], summary: {} }),
}));
vi.mock('@/lib/runs/create');
vi.mock('@/lib/runs/preview');
vi.mock('@/lib/operations/review/ended-work', () => ({ waitingWorkFindings: async () => [] }));

const anna = { userName: 'anna' };
const input = { clusterId: 'c' };
const text = (en: string) => ({ en, zh: en });
/** The findings that the next check returns. */
let found: Finding[] = [];
const record = vi.fn(async () => {});

const operation: Operation<typeof input, Finding[]> = {
  kind: 'configure',
  policy: { effect: 'change', resumeAfter: [] },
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
  begin(operation, input, { accepted: accepted.map(tokenOf), word }, anna).catch(({ code }) => code);

beforeEach(() => {
  vi.clearAllMocks();
  vi.mocked(resolveCluster).mockResolvedValue({
    id: 'c',
    name: 'demo',
    spec: { nodes: [] },
    installations: [],
  } as never);
  vi.mocked(createRun).mockResolvedValue('run');
});

test('a blocking finding prevents the run even if it was accepted, and the rejection is audited', async () => {
  found = [restarts('dn1'), finding('GONE'), finding('FULL')];
  expect(await outcome(found, 'demo')).toBe('GONE');
  expect(createRun).not.toHaveBeenCalled();
  expect(auditRefused).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ clusterId: 'c', kind: 'configure', actor: anna }),
    'demo',
    expect.objectContaining({ code: 'GONE', text: finding('GONE').message }),
  );
  await expect(
    begin(operation, input, { accepted: found.map(tokenOf), word: 'demo' }, anna),
  ).rejects.toMatchObject({
    detail: { seen: 'FULL: FULL' },
  });
  expect(await review(operation, input)).toMatchObject({ findings: found, stages: [] });
});

test('a run starts only after every finding is acknowledged and the exact confirmation text is typed', async () => {
  found = [restarts('dn1'), loses];
  expect((await review(operation, input)).word).toBe('demo');
  expect(await outcome([])).toBe('RESTART');
  expect(await outcome([restarts('dn1')], 'demo')).toBe('LOSES');
  expect(await outcome(found)).toBe('LOSES');
  expect(await outcome(found, 'Demo')).toBe('LOSES');
  expect(auditRefused).toHaveBeenCalledTimes(4);
  expect(await outcome(found, 'demo')).toBe('run');
});

test('the confirmation text is the affected node or host, or the cluster name if several are affected', async () => {
  const words: unknown[] = [];
  for (const about of [[{ alias: 'dn1' }], [{ host: 'h1' }], [{ alias: 'dn1' }, { host: 'h1' }]]) {
    found = about.map((change) => ({ ...loses, ...change }));
    words.push((await review(operation, input)).word);
  }
  expect(words).toEqual(['dn1', 'h1', 'demo']);
});

test('consent covers only the reviewed findings, so a new or changed finding blocks the run', async () => {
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

test('the run is created from the latest facts, and the operation’s records are stored in the same transaction', async () => {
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

test('blocks a plan with a step on a host that Deck has no login for, and names the host', async () => {
  found = [];
  const installations = [{ hostId: 'h9', address: '10.0.0.9', watchedOnly: true }];
  vi.mocked(resolveCluster).mockResolvedValue({
    id: 'c',
    name: 'demo',
    spec: { nodes: [] },
    installations,
  } as never);
  expect(await outcome([])).toBe('run');
  const step = { key: 'two', title: text('two'), hostId: 'h9', action: 'x', args: {}, timeoutMs: 1 };
  const there: typeof operation = {
    ...operation,
    plan: (it) => [{ ...operation.plan(it)[0]!, steps: [step] }],
  };
  const shown = await review(there, input);
  expect(shown).toMatchObject({ findings: [{ rule: 'HOST-WATCHED', host: '10.0.0.9' }], stages: [] });
  await expect(begin(there, input, { accepted: shown.findings.map(tokenOf) }, anna)).rejects.toMatchObject({
    code: 'HOST-WATCHED',
  });
});

test('a cluster in containers rejects an operation that does not declare support for it', async () => {
  vi.mocked(resolveCluster).mockResolvedValue({
    id: 'c',
    spec: { nodes: [] },
    installations: [],
    containerized: true,
  } as never);
  await expect(review({ ...operation, kind: 'install-plugin' }, input)).rejects.toMatchObject({
    code: 'CONTAINER-NOT-YET',
  });
});
