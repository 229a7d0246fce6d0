import { describe, expect, test, vi } from 'vitest';
import { partState } from '@/lib/cluster/backup-files/files';
import { runCheck } from '@/lib/cluster/installations/remote';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { holdServices } from '@/lib/cluster/rollout/hold';
import { AppError } from '@/lib/core/errors/errors';
import { isHazard } from '@/lib/core/findings/finding';
import { completedSites } from '@/lib/core/topology/change-sites';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { combineHooks, type HookContext } from '@/lib/runs/hooks';
import { planSteps } from '@/lib/runs/plan-schema';
import { registerAction } from '@/lib/runs/registry';
import { caseOf } from '@/lib/testing/case';
import { hosts } from '@/lib/testing/hosts';
import { localContext } from '@/lib/testing/local-host';
import { decideNodes } from '@/lib/testing/nodes';
import { outcome } from '@/lib/testing/outcome';
import { awaitGroup, groupFaults } from './await-group';
import type { SiteFacts } from './gather-facts';
import { returnSitesRule } from './return-sites';
import { returned } from './return-words';
import { editsRaftFiles, leftBehind } from './site-review';

const stored = vi.hoisted(() => ({ observed: new Map<string, object>(), failed: [] as object[] }));

vi.mock('@/lib/runs/observations', () => ({
  observation: async (_: string, name: string) => stored.observed.get(name),
  saveObservation: async (_: string, name: string, value: object) => stored.observed.set(name, value),
}));
vi.mock('@/lib/platform/db/client', async (original) => ({
  ...(await original<object>()),
  db: () => ({ runStep: { findMany: async () => stored.failed } }),
}));
vi.mock('@/lib/cluster/rollout/running', async (original) => ({
  ...(await original<object>()),
  runningOf: async (_: unknown, nodes: object[]) => nodes.map((node) => ({ node })),
}));
vi.mock('@/lib/cluster/backup-files/files', async (original) => ({
  ...(await original<object>()),
  needManifest: async () => ({ items: [{ kind: 'chunkMeta' }] }),
  partState: vi.fn(),
}));
vi.mock('@/lib/cluster/installations/remote', { spy: true });
vi.mock('@/lib/cluster/installations/sessions/controllers', { spy: true });
vi.mock('@/lib/cluster/records/resolve-cluster', { spy: true });

const OLD = '10.0.0.81';
const spec = defaultHaSpec(hosts(3).map((host) => ({ ...host, publicName: host.address })));
const addresses = [{ host: OLD, address: '10.0.0.91' }];

const known = {
  cluster: { id: 'c', name: 'c', installDir: '/opt/dolphindb', spec },
  hosts: spec.hosts.map(({ address }) => ({ id: address, address })),
};

function decided(more: Partial<SiteFacts>, undoes?: string) {
  const change = completedSites(spec, { hosts: [], add: [], remove: [], addresses });
  const inPlace = { from: spec, sites: [], lost: [OLD], ...more };
  return decideNodes(known, change, { facts: { inPlace }, input: { undoes } }).plan;
}

test('the plan asks no controller before the files are written, and starts no agent before the group is whole', () => {
  expect(
    decided({ group: 'files' })
      .stages.map(({ key }) => key)
      .join(' '),
  ).toMatch(
    /^check-sites hold .* backup record-backup switch stopped record release controllers leader await-group group-save agents /,
  );
});

test.each([
  [[OLD], 'controller controller agent agent start-nodes'],
  [[OLD, '10.0.0.82'], 'controller agent'],
])('a revert before the first rewrite leaves out the nodes at %s', (lost, starts) => {
  const steps = planSteps(decided({ isUntouched: true, lost }, 'run')).filter(({ action }) =>
    /^start-/.test(action),
  );
  expect(steps.map(({ action }) => action.replace(/start-(?!nodes)/, '')).join(' ')).toBe(starts);
  expect(steps.map(({ host }) => host)).not.toContain(OLD);
});

test.each([
  ['whole', {}, []],
  ['without a leader', { leader: null }, ['no leader']],
  [
    'split',
    { controllers: [{ host: 'b', port: 1, reachable: true, cutOff: true }] },
    ['not in contact: b:1'],
  ],
  ['at its old sites', { nodes: [{ host: OLD, site: `${OLD}:1:a` }] }, [`still listed: ${OLD}:1:a`]],
])('a group that is %s', (_, more, faults) => {
  const view = { leader: {}, controllers: [{ reachable: true }], nodes: [{ host: 'b' }], ...more };
  expect(groupFaults(view as LeaderView, [OLD])).toEqual(faults);
});

test('editing the files is a hazard, and a change must name every lost address', () => {
  expect(isHazard(editsRaftFiles([OLD]))).toBe(true);
  expect(leftBehind([OLD, '10.0.0.82'], { hosts: [], add: [], remove: [], addresses })).toMatchObject([
    { rule: 'SETUP-SITES-ALSO-LOST', host: '10.0.0.82' },
  ]);
});

test('the wait for a group that keeps its old sites fails', async () => {
  const view = { leader: {}, controllers: [], nodes: [{ host: OLD }] };
  vi.mocked(askControllers).mockResolvedValue(view as never);
  const ctx = localContext();
  const brief = { ...ctx, step: { ...ctx.step, timeoutMs: 20 } };
  const waiting = awaitGroup.apply(brief, { clusterId: 'c', controllers: [], lost: [OLD] });
  expect(await outcome(waiting)).toBe('SETUP-SITES-NO-GROUP');
});

describe('after a failed start of the controllers', () => {
  const plan = decided({ group: 'files' });
  const hold = planSteps(plan).filter(({ action }) => action === holdServices.name)[0];
  const attempt = () => combineHooks([returnSitesRule.hooks(plan, Boolean, Boolean)]);
  registerAction(holdServices);

  async function failed({ code = 'DEPLOY-NO-LEADER', log = '', chunks = 'same', breaksAt = '' }) {
    stored.observed.clear();
    stored.failed = [{ error: { code, text: { en: '', zh: '' } } }];
    vi.mocked(resolveCluster).mockResolvedValue(caseOf(known, {}, undefined).cluster);
    vi.mocked(runCheck).mockResolvedValue(log);
    vi.mocked(partState).mockResolvedValue({ state: chunks } as never);
    const done: string[] = [];
    const ctx: HookContext = {
      ...localContext(),
      guard: async () => undefined,
      async reverse({ steps: [{ action, host = '' }] }) {
        if (action === breaksAt) throw new AppError('SSH-LOST', { en: 'Lost.', zh: '' });
        done.push(`${action} ${host}`);
      },
    };
    await attempt()?.before?.(hold)?.(ctx);
    const end = await attempt()
      ?.afterFailure?.(ctx)
      .catch((error: AppError) => error.code);
    return { end, done, resume: () => attempt()?.before?.(hold)?.(ctx) };
  }

  test.each([
    ['no data node has run', {}, true],
    ['a data node has written to its log', { log: 'NEWER' }, false],
    ['a data node’s chunks have changed', { chunks: 'changed' }, false],
  ])('Deck goes back, and restores the metadata only if it may: %s', async (_, seen, restores) => {
    const { end, done } = await failed(seen);
    expect(end).toBe('SETUP-SITES-RETURNED');
    expect(done.join()).toMatch(
      /stop-controller.*recall-files.*leave-sites.*record-setup.*release.*start-nodes/,
    );
    expect(done.join().includes('restore-backup')).toBe(restores);
    expect(done).not.toContain(`start-controller ${OLD}`);
  });

  test('a lost connection starts no return', async () => {
    expect(await failed({ code: 'SSH-LOST' })).toMatchObject({ end: undefined, done: [] });
  });

  test('a return that breaks off starts no node, and its resume takes no step forward', async () => {
    const { end, done, resume } = await failed({ breaksAt: 'recall-files' });
    expect(end).toBe('SETUP-SITES-RETURNING');
    expect(done.join()).not.toMatch(/release|start/);
    await expect(resume()).rejects.toMatchObject({ code: 'SETUP-SITES-RETURNING' });
  });
});

test('the account names what was kept, and the nodes that did not start', () => {
  const cause = { code: 'DEPLOY-NO-LEADER', text: { en: 'No leader.', zh: '' } };
  const { text, detail } = returned(
    { cause, phase: 'restored', keepsMetadata: true },
    { lost: [OLD], running: [], stranded: [], failed: [{ alias: 'agent1' }] },
  );
  expect(text.en).toMatch(
    /kept the controllers’ present metadata.*No node runs\..*could not start these again: agent1\.$/,
  );
  expect(detail.seen).toBe('DEPLOY-NO-LEADER: No leader.');
});
