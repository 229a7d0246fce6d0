import { expect, test } from 'vitest';
import { fixedClient } from '@/lib/testing/fixed-client';
import { preCheck } from './checks';

const client = await fixedClient();

test('the check of the hosts names them, and a host without a name goes by its address', async () => {
  const items = [
    { name: 'db-1', address: '192.0.2.1' },
    { name: '192.0.2.2', address: '192.0.2.2' },
  ];
  const message = { en: 'Not writable.', zh: '' };
  const findings = items.map(({ address }) => ({
    severity: 'warning',
    rule: 'H-DIR-03',
    message,
    host: address,
  }));
  const context = client({ '/hosts': { items }, '/clusters/c1/pre-check': { findings } });
  const lines = ['db-1', '192.0.2.2'].map((name) => `${name}: warning H-DIR-03: Not writable.`);
  expect(await preCheck('c1', context)).toEqual(lines);
  expect(context.stderr.slice(1)).toEqual(lines);
});
