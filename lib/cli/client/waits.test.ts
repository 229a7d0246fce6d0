import { expect, test } from 'vitest';
import { waitNews } from './waits';

const text = (en: string) => ({ en, zh: en });

test('a followed run describes a long wait once, and then what changes', () => {
  const news = waitNews();
  const wait = { id: 'w', state: 'waiting', since: '', what: text('dn1'), risk: text('Loss.') } as const;
  const at = (seconds: number, seen: string): string[] =>
    news({ id: 'r', clusterName: 'a b', waits: [{ ...wait, seen: text(seen) }] }, seconds * 1000).map(
      ({ en }) => en.trim(),
    );
  expect([...at(0, '3'), ...at(5, '2')]).toEqual([]);
  expect(at(10, '2')).toEqual([
    'Deck is waiting for dn1.',
    'Last seen: 2',
    "An administrator can skip this wait: deck runs skip-wait r --accept w --confirm 'a b'",
    'Risk: Loss.',
  ]);
  expect(at(20, '2')).toEqual([]);
  expect(at(30, '1')).toEqual(['Last seen: 1']);
});
