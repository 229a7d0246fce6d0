import { expect, onTestFinished, test, vi } from 'vitest';
import type { WebSocket } from 'ws';
import { closeAfter } from '@/lib/core/async/closing';
import type { FakeHandler } from '@/lib/testing/dolphindb/fake-peer';
import { fittingAnswer, testPeer } from '@/lib/testing/dolphindb/peers';
import { recentForMs } from './reply-times';
import type { DdbSession } from './session';
import { borrowSession, idleSessions, sharingSessions, whileStopping } from './session-pool';

vi.mock('./reply-times', async (original) => ({ ...(await original()), recentForMs: vi.fn(() => 0) }));

async function fakeNode() {
  const sockets: WebSocket[] = [];
  const asked: string[] = [];
  const node = {
    answer: (({ text }) => fittingAnswer(text)) as FakeHandler,
    verify: vi.fn(
      (session: DdbSession): Promise<void> =>
        session.call('getHomeDir', [], { timeoutMs: node.timeoutMs }).then(() => {}),
    ),
    timeoutMs: 30_000,
  };
  const { host, port } = await testPeer(
    (request, socket) => {
      asked.push(request.text);
      return node.answer(request, socket);
    },
    (socket) => sockets.push(socket),
  );
  const borrow = (more = {}): Promise<DdbSession> =>
    borrowSession({
      host,
      port,
      alias: 'node1',
      key: 'own',
      timeoutMs: node.timeoutMs,
      verify: node.verify,
      ...more,
    });
  const use = async (
    work = (session: DdbSession): Promise<unknown> => session.call('now'),
  ): Promise<unknown> => closeAfter(await borrow(), work);
  const untilOpen = (count: number): Promise<void> =>
    expect
      .poll(() => sockets.filter((each) => each.readyState === each.OPEN).length, { timeout: 20_000 })
      .toBe(count);
  return Object.assign(node, { sockets, asked, borrow, use, untilOpen });
}

type FakeNode = Awaited<ReturnType<typeof fakeNode>>;

/** Runs `work` in a scope that holds one idle session, and checks that none outlives it. */
async function withIdle(work: (node: FakeNode) => Promise<void>): Promise<void> {
  const node = await fakeNode();
  await sharingSessions(async () => {
    await node.use();
    await work(node);
  });
  await node.untilOpen(0);
}

/** On a busy machine, a slow response would otherwise cause a second connection. */
function stopTimers(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
}

test('callers take turns with one verified session, also in a nested scope, and each signs in itself', () =>
  withIdle(async (node) => {
    stopTimers();
    for (const password of ['old', 'new'])
      await sharingSessions(() =>
        node.use((session) => {
          expect(session.user).toBe('guest');
          return session.login('admin', password);
        }),
      );
    vi.useRealTimers();
    expect(node.sockets).toHaveLength(1);
    expect(node.asked).toEqual(['getHomeDir', 'now', 'getNodeAlias', 'login', 'getNodeAlias', 'login']);
  }));

test('a distant node that has just replied is pinged only for a caller that asks nothing, and checks only a new password', () =>
  withIdle(async (node) => {
    stopTimers();
    vi.mocked(recentForMs).mockReturnValue(Number.POSITIVE_INFINITY);
    onTestFinished(() => void vi.mocked(recentForMs).mockReset());
    for (const password of ['old', 'old', 'new'])
      await closeAfter(await node.borrow({ willAsk: true }), (session) => session.login('admin', password));
    (await node.borrow()).close();
    vi.useRealTimers();
    expect(node.asked).toEqual(['getHomeDir', 'now', 'login', 'login', 'getNodeAlias']);
  }));

/** Begins other work that shares sessions, and returns a function that ends it. */
function otherWork(): () => Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const work = sharingSessions(() => promise);
  const end = (): Promise<void> => {
    resolve();
    return work;
  };
  onTestFinished(end);
  return end;
}

test('work that overlaps borrows an idle session, and gives it back', async () => {
  const node = await fakeNode();
  const end = otherWork();
  stopTimers();
  await node.use();
  await sharingSessions(node.use);
  await node.use();
  vi.useRealTimers();
  expect(node.sockets).toHaveLength(1);
  await end();
  await node.untilOpen(0);
});

test('later work does not keep a session that it has not used', async () => {
  const node = await fakeNode();
  await sharingSessions(async () => {
    await node.use();
    otherWork();
  });
  expect(idleSessions()).toHaveLength(0);
});

test('another identity at the same address, and a check of new connections, get their own sessions', () =>
  withIdle(async (node) => {
    (await node.borrow({ key: 'other' })).close();
    (await node.borrow({ unshared: true })).close();
    expect(node.verify).toHaveBeenCalledTimes(3);
    expect(idleSessions()).toHaveLength(2);
  }));

test('simultaneous callers never share a session, and only three are kept', () =>
  withIdle(async (node) => {
    const all = await Promise.all([1, 2, 3, 4, 5].map(() => node.borrow()));
    await node.untilOpen(5);
    for (const session of [...all, ...all]) session.close();
    await node.untilOpen(3);
    await expect(all[0]?.call('now')).rejects.toMatchObject({ code: 'DDB-CLOSED' });
  }));

test.each<[string, FakeHandler]>([
  ['is reset, as after a power cut', (_, socket) => void socket.terminate()],
  ['has fallen silent', () => undefined],
  ['has lost its login', () => ({ error: '<NotAuthenticated>' })],
])('a session that %s is replaced by a verified one before the caller sends anything', (_, stale) =>
  withIdle(async (node) => {
    node.answer = (request, socket) =>
      socket === node.sockets[0] ? stale(request, socket) : fittingAnswer(request.text);
    await node.use((session) => session.call('addNode'));
    expect(node.asked.slice(2)).toEqual(['getNodeAlias', 'getHomeDir', 'addNode']);
    await node.untilOpen(1);
  }),
);

test('a slow session is still used if it responds before a new one', () =>
  withIdle(async (node) => {
    node.answer = ({ text }) => void (text === 'getHomeDir' && node.sockets[0]?.send(fittingAnswer(text)));
    (await node.borrow()).close();
    node.sockets[1]?.send(fittingAnswer('getHomeDir'));
    await node.untilOpen(1);
  }));

test('a frozen node does not look alive', () =>
  withIdle(async (node) => {
    Object.assign(node, { answer: () => undefined, timeoutMs: 400 });
    await expect(node.borrow()).rejects.toMatchObject({
      code: expect.stringMatching(/^DDB-(TIMEOUT|UNREACHABLE)$/),
    });
  }));

test('another node that has taken the port is rejected', () =>
  withIdle(async (node) => {
    node.sockets[0]?.terminate();
    node.verify.mockRejectedValue(new Error('stranger'));
    await expect(node.borrow()).rejects.toThrow('stranger');
  }));

test('a call whose connection breaks is not sent again', () =>
  withIdle(async (node) => {
    node.answer = ({ text }, socket) => (text === 'addNode' ? void socket.terminate() : fittingAnswer(text));
    await expect(node.use((session) => session.call('addNode'))).rejects.toMatchObject({
      code: 'DDB-CLOSED',
    });
    await node.use();
    expect(node.asked.filter((text) => text === 'addNode')).toHaveLength(1);
  }));

test.each<[string, number, (session: DdbSession) => Promise<unknown>]>([
  ['a query', 1, (session) => session.run('select a\nfrom t where a = 1')],
  ['a variable', 0, (session) => session.run('rows = select * from t')],
  ['a variable after a query', 0, (session) => session.run('select * from t\nrows = f(1)')],
  ['a rejected login', 0, (session) => session.login('admin', 'wrong')],
  ['a timeout', 0, (session) => session.call('hang', [], { timeoutMs: 20 })],
  ['an abort', 0, (session) => session.call('hang', [], { signal: AbortSignal.timeout(20) })],
  ['an abandoned call', 0, async (session) => void session.call('hang').catch(() => {})],
])('sessions kept after %s: %i', (_, kept, work) =>
  withIdle(async (node) => {
    const refusal = { error: 'The user name or password is incorrect.' };
    node.answer = ({ text }) => {
      if (text === 'hang') return undefined;
      return text === 'login' ? refusal : fittingAnswer(text);
    };
    await node.use(work).catch(() => {});
    expect(idleSessions()).toHaveLength(kept);
  }),
);

test('no session waits on a node while it stops', () =>
  withIdle(async (node) => {
    await whileStopping(['node2'], async () => expect(idleSessions()).toHaveLength(1));
    await whileStopping(['node1'], async () => {
      await node.untilOpen(0);
      await node.use();
      await node.untilOpen(0);
    });
    await node.use();
    expect(idleSessions()).toHaveLength(1);
  }));

test('an unused session is closed after a minute', () =>
  withIdle(async (node) => {
    stopTimers();
    await node.use();
    vi.advanceTimersByTime(60_000);
    vi.useRealTimers();
    await node.untilOpen(0);
  }));

test('work that outlives a failed scope can finish, and leaves no session open', async () => {
  const node = await fakeNode();
  let later = async (): Promise<unknown> => undefined;
  const failing = sharingSessions(async () => {
    const session = await node.borrow();
    await node.use();
    later = () => closeAfter(session, () => session.call('now').then(() => node.use()));
    throw new Error('failed');
  });
  await expect(failing).rejects.toThrow('failed');
  await later();
  await node.untilOpen(0);
});

test('an old session is not kept, because the server may end it during a call', () =>
  withIdle(async (node) => {
    const session = await node.borrow();
    const now = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 6 * 60_000);
    session.close();
    now.mockRestore();
    expect(idleSessions()).toHaveLength(0);
  }));

test('a stop also closes the idle sessions of a check that runs beside it', () =>
  withIdle(() =>
    sharingSessions(() => whileStopping(['node1'], async () => expect(idleSessions()).toHaveLength(0))),
  ));
