import { describe, expect, it, onTestFinished } from 'vitest';
import { type FakeHandler, printed } from '@/lib/testing/dolphindb/fake-peer';
import { tableAnswer, testPeer } from '@/lib/testing/dolphindb/peers';
import { DdbInt, DdbType } from './client';
import { openSession } from './session';
import {
  cancelShell,
  endShells,
  endShellsOf,
  openShell,
  runInShell,
  runInSomeShell,
  shellOutcome,
  shellPage,
} from './shell';
import { shellVariablePage } from './shell-variables';

const numbers = (count: number, from = 0) =>
  tableAnswer([['n', DdbType.int, Array.from({ length: count }, (_, i) => from + i)]]);

async function shellOn(handler: FakeHandler, owner = 'ann') {
  const peer = await testPeer(handler);
  const connect = () => openSession(peer);
  const id = await openShell(owner, connect);
  onTestFinished(() => endShellsOf(owner, owner));
  return { id, connect };
}

describe('a script', () => {
  it('returns printed output, result and duration, and caps the printed output', async () => {
    const { id } = await shellOn((_request, socket) => {
      for (let i = 0; i < 1005; i++) socket.send(printed(i === 0 ? 'x'.repeat(30_000) : String(i)));
      return new DdbInt(1);
    });
    const outcome = await runInShell(id, 'ann', 'x');
    expect(outcome).toMatchObject({ result: { form: 'scalar', value: 1 } });
    expect(outcome.prints).toHaveLength(1000);
    expect(outcome.prints[0]?.length).toBe(20_001);
    expect(outcome.durationMs).toBeGreaterThanOrEqual(0);
  });
});

describe('shells', () => {
  it('has no outcome before its first script', async () => {
    const { id } = await shellOn(() => new DdbInt(1));
    await expect(shellOutcome(id, 'ann')).rejects.toMatchObject({ code: 'SHELL-GONE' });
  });

  it('returns the first page of a result, and serves later pages without querying the server again', async () => {
    let asked = 0;
    const { id } = await shellOn(() => {
      asked += 1;
      return numbers(250);
    });
    expect((await runInShell(id, 'ann', 't')).result).toMatchObject({
      total: 250,
      offset: 0,
      rows: { length: 100 },
    });
    expect(shellPage(id, 'ann', { offset: 200 })).toMatchObject({
      offset: 200,
      rows: { length: 50, 0: [200] },
    });
    expect(asked).toBe(1);
  });

  it('pages a variable on the server and accepts only a plain variable name', async () => {
    const scripts: string[] = [];
    const { id } = await shellOn(({ text }) => {
      scripts.push(text);
      return text.startsWith('exec') ? new DdbInt(1_210_000) : numbers(2, 40);
    });
    expect(await shellVariablePage(id, 'ann', 't', { offset: 40, limit: 2 })).toMatchObject({
      offset: 40,
      total: 1_210_000,
      rows: [[40], [41]],
    });
    expect(scripts).toEqual(['exec count(*) from t', 'select * from t limit 40, 2']);
    await expect(
      shellVariablePage(id, 'ann', 't; shutdown()', { offset: 0, limit: 1 }),
    ).rejects.toMatchObject({ code: 'DDB-ERROR' });
  });

  it('a shell is available only to its owner, and ends when its connection closes', async () => {
    const { id } = await shellOn(({ text }, socket) => {
      if (text === 'die') socket.terminate();
      return new DdbInt(1);
    });
    await expect(runInShell(id, 'bob', '1')).rejects.toMatchObject({ code: 'SHELL-GONE' });
    await expect(runInShell(id, 'ann', 'die')).rejects.toMatchObject({ code: 'DDB-CLOSED' });
    await expect(runInShell(id, 'ann', '1')).rejects.toMatchObject({ code: 'SHELL-GONE' });
  });

  it('never resends a script if the connection drops while it runs, and opens a new shell for the next one', async () => {
    const sent: string[] = [];
    const { id, connect } = await shellOn(({ text }, socket) => {
      sent.push(text);
      if (text !== 'append') return new DdbInt(1);
      socket.terminate();
      return undefined;
    });
    const run = (script: string) => runInSomeShell({ shellId: id, owner: 'ann', script }, connect);
    expect(await run('create')).toMatchObject({ shellId: id });
    await expect(run('append')).rejects.toMatchObject({
      code: 'DDB-CLOSED',
      detail: { remedy: { en: expect.stringContaining('may have run') } },
    });
    expect(sent).toEqual(['create', 'append']);
    const { shellId } = await run('count');
    onTestFinished(() => endShellsOf('ann', 'ann'));
    expect(shellId).not.toBe(id);
    expect(sent).toEqual(['create', 'append', 'count']);
  });

  it('cancels a script through a second session, and the shell stays usable', async () => {
    let fail: (answer: { error: string }) => void = () => {};
    const { id } = await shellOn(({ text }) => {
      if (text === 'slow')
        return new Promise((resolve) => {
          fail = resolve;
        });
      if (text.includes('cancelConsoleJob'))
        fail({ error: `cancelled ${/sessionId = (\d+)/.exec(text)?.[1]}` });
      return new DdbInt(2);
    });
    const running = runInShell(id, 'ann', 'slow');
    running.catch(() => {});
    await cancelShell(id, 'ann', 'Ann');
    await expect(running).rejects.toMatchObject({
      code: 'DDB-CANCELLED',
      text: { en: 'Cancelled by Ann.' },
      detail: { seen: expect.stringContaining('cancelled 77') },
    });
    await expect(shellOutcome(id, 'ann')).rejects.toMatchObject({ code: 'DDB-CANCELLED' });
    expect((await runInShell(id, 'ann', 'x')).result).toMatchObject({ value: 2 });
  });

  it('ending a user’s shells cancels their running script and leaves other users’ shells open', async () => {
    let fail: (answer: { error: string }) => void = () => {};
    const handler: FakeHandler = ({ text }) => {
      if (text.includes('cancelConsoleJob')) fail({ error: 'cancelled' });
      if (text !== 'slow') return new DdbInt(1);
      return new Promise((resolve) => {
        fail = resolve;
      });
    };
    const gone = await shellOn(handler, 'tom');
    const other = await shellOn(handler, 'ann');
    const running = runInShell(gone.id, 'tom', 'slow');
    running.catch(() => {});
    await endShellsOf('tom', 'Ann');
    await expect(running).rejects.toMatchObject({ text: { en: 'Cancelled by Ann.' } });
    await expect(runInShell(gone.id, 'tom', 'x')).rejects.toMatchObject({ code: 'SHELL-GONE' });
    expect((await runInShell(other.id, 'ann', 'x')).result).toMatchObject({ value: 1 });
  });

  it('at the per-user limit, closes the longest-idle shell and never a busy one', async () => {
    const handler: FakeHandler = ({ text }) => (text === 'slow' ? undefined : new DdbInt(1));
    const ids: string[] = [];
    for (let i = 0; i < 4; i++) ids.push((await shellOn(handler, 'eve')).id);
    const busy = runInShell(ids[0]!, 'eve', 'slow');
    busy.catch(() => {});
    ids.push((await shellOn(handler, 'eve')).id);
    await expect(runInShell(ids[1]!, 'eve', 'x')).rejects.toMatchObject({ code: 'SHELL-GONE' });
    expect((await runInShell(ids[4]!, 'eve', 'x')).result).toMatchObject({ value: 1 });
    for (const id of ids.slice(2)) runInShell(id, 'eve', 'slow').catch(() => {});
    await expect(shellOn(handler, 'eve')).rejects.toMatchObject({ code: 'SHELL-LIMIT' });
  });

  it('a one-off script closes no other shell, and no other closes its shell', async () => {
    const { id, connect } = await shellOn(() => new DdbInt(1), 'joe');
    const once = () => runInSomeShell({ owner: 'joe', script: 'x', isOneOff: true }, connect);
    const exports: string[] = [];
    for (let i = 0; i < 4; i++) exports.push((await once()).shellId);
    await expect(once()).rejects.toMatchObject({ code: 'SHELL-LIMIT' });
    expect((await runInShell(id, 'joe', 'x')).result).toMatchObject({ value: 1 });
    for (let i = 0; i < 4; i++) await openShell('joe', connect);
    for (const each of exports) expect(shellPage(each, 'joe', {})).toMatchObject({ value: 1 });
  });

  it('at the total limit, a one-off script is refused and an open one survives', async () => {
    const { id, connect } = await shellOn(() => new DdbInt(1), 'joe');
    onTestFinished(() => endShells(() => true, 'joe'));
    const once = () => runInSomeShell({ owner: 'joe', script: 'x', isOneOff: true }, connect);
    const { shellId } = await once();
    for (let i = 0; i < 30; i++) await openShell(`user${i}`, connect);
    await expect(once()).rejects.toMatchObject({ code: 'SHELL-LIMIT' });
    await runInShell(id, 'joe', 'x');
    await openShell('late', connect);
    expect(shellPage(shellId, 'joe', {})).toMatchObject({ value: 1 });
  });
});
