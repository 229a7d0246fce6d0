import { expect, test } from 'vitest';
import type { Finding } from '@/lib/core/findings/finding';
import { createdByRun } from '@/lib/inventory/hosts/probe/check-storage';
import { withoutProvided } from './provided-directories';

const installDir = '/opt/dolphindb';
const after = () => ({ installations: ['a', 'b'].map((address) => ({ address, dir: installDir })) });
const error = (rule: string, more: Partial<Finding>): Finding => ({
  rule,
  severity: 'error',
  message: { en: '', zh: '' },
  ...more,
});
const checked = (host: string, fix?: string): Finding => ({
  ...createdByRun(error('V-PTH-15', { ...(fix && { fix }) }), { installDir }),
  host,
});
const closed = (host: string, seen: string): Finding => error('SETUP-MOVE-CLOSED', { host, seen });

test('a review asks only for the directories that the run cannot create', () => {
  const inside = `${installDir}/server/data/node1`;
  const found = [
    checked('a', 'create-install-dir'),
    closed('a', inside),
    closed('a', '/ssd/node1'),
    checked('b'),
    closed('b', inside),
  ];
  expect(withoutProvided(found, [], after).map(({ host, severity, seen }) => [host, severity, seen])).toEqual(
    [
      ['a', 'info', undefined],
      ['a', 'error', '/ssd/node1'],
      ['b', 'error', undefined],
      ['b', 'error', inside],
    ],
  );
});
