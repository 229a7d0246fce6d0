import { expect, it, onTestFinished } from 'vitest';
import { fakePeer } from '@/lib/testing/dolphindb/fake-peer';
import { outcome } from '@/lib/testing/outcome';
import { openSession } from './session';

it('reports a rejected password even if the response arrives after the caller’s timeout', async () => {
  const peer = await fakePeer(async () => {
    await new Promise((resolve) => setTimeout(resolve, 200));
    return { error: 'The user name or password is incorrect.' };
  });
  onTestFinished(peer.close);
  const session = await openSession({ host: peer.host, port: peer.port });
  onTestFinished(() => session.close());
  expect(await outcome(session.login('admin', 'stale', { timeoutMs: 20 }))).toBe('DDB-AUTH');
});
