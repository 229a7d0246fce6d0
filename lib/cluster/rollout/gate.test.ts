import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { recoveryTasks, tallyChunks } from '@/lib/protocols/dolphindb/chunks';
import type { ActionContext } from '@/lib/runs/action';
import { awaitGate } from './gate';
import { dropScan, keepScan } from './last-scan';

vi.mock('@/lib/protocols/dolphindb/chunks');
vi.mock('@/lib/cluster/installations/sessions/controllers', () => ({
  askControllers: vi.fn(),
  onLeaderInRun: (_ctx: unknown, _id: unknown, _all: unknown, work: (session: unknown) => unknown) =>
    work({}),
}));
// Waits on the test's clock.
vi.mock('@/lib/cluster/installations/wait', () => ({
  poll: async (_ctx: unknown, until: number, ask: () => Promise<unknown>, everyMs: number) => {
    for (; performance.now() <= until; vi.advanceTimersByTime(everyMs)) {
      const found = await ask();
      if (found !== undefined) return found;
    }
    return undefined;
  },
}));

const node = (alias: string, role: NodeArgs['role']) =>
  ({ alias, role, address: 'h', port: 1, hostId: 'h', dir: '/d' }) as NodeArgs;
const leaving = [node('dn1', 'datanode')];
const controllers = ['ctl1', 'ctl2', 'ctl3'].map((alias) => node(alias, 'controller'));
const HOUR = 3_600_000;

/** Where the replicas of the only chunk are. */
let replicas: string[];
let online: string[];
let incomplete: number;
let duringScan: () => void;
const openWrites = vi.fn<() => Promise<string[]>>();
const ctx = {
  signal: new AbortController().signal,
  log: () => {},
  progress: () => {},
} as unknown as ActionContext;

const seconds = () => (performance.now() - begun) / 1000;
let begun: number;

const wait = (confirmed = false) =>
  awaitGate(ctx, { clusterId: 'c', controllers, confirmed, leaving }, begun + HOUR);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
  begun = performance.now();
  dropScan(ctx);
  [replicas, online, incomplete] = [['dn1', 'dn2'], ['dn1', 'dn2', 'dn3'], 0];
  vi.mocked(askControllers).mockImplementation(
    async () =>
      ({
        leader: { host: 'h', port: 1, alias: 'ctl1' },
        controllers: controllers.map(() => ({ reachable: true })),
        nodes: ['dn1', 'dn2', 'dn3'].map((alias) => ({
          alias,
          role: 'datanode',
          online: online.includes(alias),
        })),
      }) as never,
  );
  openWrites.mockResolvedValue([]);
  vi.mocked(recoveryTasks).mockReset().mockResolvedValue(0);
  duringScan = () => {};
  vi.mocked(tallyChunks)
    .mockReset()
    .mockImplementation(async (_session, outages) => {
      duringScan();
      // The leader lists no replicas of an offline node.
      const lone = outages.map(({ away, online: there }) =>
        Number(
          !replicas.some((alias) => online.includes(alias) && there.includes(alias) && !away.includes(alias)),
        ),
      );
      return { tally: { chunks: 1, incomplete, writes: await openWrites(), lone }, rows: [] };
    });
});
afterEach(() => vi.useRealTimers());

describe('the safety gate before stopping a data node', () => {
  test('opens once another online node has its data', async () => {
    await wait();
    expect(seconds()).toBeLessThan(5);
  });

  test('opens after two scans if they are slow', async () => {
    duringScan = () => vi.advanceTimersByTime(20_000);
    await wait();
    expect(tallyChunks).toHaveBeenCalledTimes(2);
  });

  test('stays closed if the other replica’s node goes down during the last slow scan', async () => {
    duringScan = () => {
      vi.advanceTimersByTime(20_000);
      if (seconds() > 30) online = ['dn1', 'dn3'];
    };
    await expect(wait()).rejects.toMatchObject({ code: 'ROLLING-GATE' });
  });

  test('opens while a chunk is continuously written, as long as its version advances', async () => {
    openWrites.mockImplementation(async () => [`/db/1 (version ${seconds()})`]);
    await wait();
    expect(seconds()).toBeLessThan(5);
  });

  test('waits for a long transaction, and names a chunk whose transaction never ends', async () => {
    openWrites.mockImplementation(async () => [`/db/1 (version ${Math.floor(seconds() / 300)})`]);
    await wait();
    expect(seconds()).toBe(300);
    openWrites.mockResolvedValue(['/db/1 (version 7)']);
    await expect(wait()).rejects.toMatchObject({
      code: 'ROLLING-GATE',
      detail: { seen: expect.stringContaining('/db/1 (version 7)') },
    });
  });

  test('fails within minutes, not an hour, when the node holds the only replica of some data', async () => {
    replicas = ['dn1'];
    await expect(wait()).rejects.toMatchObject({
      code: 'ROLLING-LAST-REPLICA',
      text: { en: expect.stringContaining('only on dn1') },
      detail: { seen: expect.stringContaining('1 chunk only on dn1') },
    });
    expect(seconds()).toBeLessThan(180);
  });

  test('opens for a node with the only replica once the user has accepted the risk', async () => {
    replicas = ['dn1'];
    await wait(true);
    expect(seconds()).toBeLessThan(5);
  });

  test('waits while the other replica’s node is offline, and opens when it is back', async () => {
    online = ['dn1', 'dn3'];
    const back = wait();
    duringScan = () => {
      if (seconds() > 600) online = ['dn1', 'dn2', 'dn3'];
    };
    await back;
    expect(seconds()).toBeGreaterThan(600);
  });

  test('stays closed while a controller that responds is cut off, unless it is the one that stops', async () => {
    const view = await askControllers([]);
    view.controllers[2].cutOff = true;
    vi.mocked(askControllers).mockResolvedValue(view);
    await awaitGate(
      ctx,
      { clusterId: 'c', controllers, confirmed: false, leaving: [controllers[2]] },
      begun + HOUR,
    );
    await expect(wait()).rejects.toMatchObject({
      detail: { seen: expect.stringContaining('ctl3 is cut off') },
    });
  });

  test('fails within a minute when the controller majority is lost', async () => {
    vi.mocked(askControllers).mockImplementation(
      async () =>
        ({ leader: null, controllers: controllers.map(() => ({ reachable: false })), nodes: [] }) as never,
    );
    await expect(wait()).rejects.toMatchObject({ code: 'ROLLING-GATE' });
    expect(seconds()).toBeLessThan(60);
  });

  test('keeps waiting for data that is being recovered, even if some data has only one replica', async () => {
    replicas = ['dn1'];
    incomplete = 1;
    await expect(wait()).rejects.toMatchObject({ code: 'ROLLING-GATE' });
    expect(seconds()).toBeGreaterThan(3000);
  });
});

describe('a slow scan that has just ended', () => {
  const args = { clusterId: 'c', controllers, confirmed: false, leaving };
  const rightBeforeStop = (more = {}) => awaitGate(ctx, { ...args, ...more }, performance.now() + 1000, 1);
  const scans = () => vi.mocked(tallyChunks).mock.calls.length;
  const counted = async (tally = {}) =>
    keepScan(ctx, leaving, {
      view: await askControllers([]),
      tally: { chunks: 1, incomplete: 0, writes: [], lone: [0], ...tally },
      began: performance.now() - 20_000,
      ended: performance.now(),
    });
  beforeEach(() => {
    duringScan = () => vi.advanceTimersByTime(20_000);
  });

  test('serves the check right before the stop, once', async () => {
    await wait();
    await rightBeforeStop();
    expect(scans()).toBe(2);
    await rightBeforeStop();
    expect(scans()).toBe(3);
  });

  test('is the first of the gate’s two readings, and shows which transactions are stuck', async () => {
    await counted();
    await wait();
    expect(scans()).toBe(1);
    await counted({ writes: ['/db/1 (version 7)'] });
    openWrites.mockResolvedValueOnce(['/db/1 (version 7)']);
    await wait();
    expect(scans()).toBe(3);
  });

  test('holds back the stop if it found a last replica', async () => {
    replicas = ['dn1'];
    await counted({ lone: [1] });
    await expect(rightBeforeStop()).rejects.toMatchObject({ code: 'ROLLING-GATE' });
  });

  test.each([
    ['some seconds have passed', () => vi.advanceTimersByTime(6000)],
    ['a data node has gone offline', () => online.pop()],
    ['a node has been stopped or started', () => dropScan(ctx)],
    ['a check has needed only the controllers', () => rightBeforeStop({ quorumOnly: true })],
  ])('is repeated if %s', async (_, change) => {
    await counted();
    await change();
    await rightBeforeStop();
    expect(scans()).toBe(1);
  });

  test('is too old for the stop if the questions after it were slow', async () => {
    vi.mocked(recoveryTasks).mockImplementation(async () => vi.advanceTimersByTime(6000) && 0);
    await wait();
    await rightBeforeStop();
    expect(scans()).toBe(3);
  });

  test('does not hide a recovery that has begun since', async () => {
    await counted();
    vi.mocked(recoveryTasks).mockResolvedValue(1);
    await expect(rightBeforeStop()).rejects.toMatchObject({ code: 'ROLLING-GATE' });
  });

  test('serves neither the stop of another node nor another run', async () => {
    await counted();
    await rightBeforeStop({ leaving: [node('dn2', 'datanode')] });
    await counted();
    await awaitGate({ ...ctx, runId: 'other' }, args, begun + HOUR, 1);
    expect(scans()).toBe(2);
  });

  test('is repeated if it was quick', async () => {
    duringScan = () => {};
    await wait();
    await rightBeforeStop();
    expect(scans()).toBe(4);
  });
});
