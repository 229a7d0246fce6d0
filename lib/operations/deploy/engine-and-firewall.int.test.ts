// @needs hosts=0
import { expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { outcome } from '@/lib/testing/outcome';
import { scriptedContext } from '@/lib/testing/stubs';
import { checkEngine } from './check-engine';
import { limitPorts } from './firewall';

test.each([
  ['with Docker', 'USER 0 root\nCLIENT\nENGINE 27.1.0 overlay2\nCOMPOSE 2.29.1\n', 'done'],
  ['without Docker', 'USER 0 root\n', 'H-CNT-01'],
])('checking the container engine of a host %s', async (_, stdout, code) => {
  const ctx = scriptedContext(() => ({ stdout }));
  expect(await outcome(checkEngine.apply(ctx, {}))).toBe(code);
});

test('a firewall that cannot be changed is reported with the ports', async () => {
  const lost = new AppError('SSH-TIMEOUT', { en: 'No reply.', zh: '无响应。' });
  const ctx = { ...scriptedContext(), connect: () => Promise.reject(lost) };
  await expect(limitPorts.apply(ctx, { hostId: 'h1', address: 'h1', ports: [8900] })).rejects.toMatchObject({
    code: 'DEPLOY-FIREWALL',
    detail: { seen: expect.stringContaining('TCP 8900') },
  });
});
