import { expect, test } from 'vitest';
import type { Scene } from './check';
import { checks, type Rule } from './list';

const now = Date.parse('2027-01-01T00:00:00Z');
const sceneOf = (facts: object, hosts: object[] = [], condition = 'running') =>
  ({ now, facts, state: { hosts, nodes: [{ alias: 'a', host: 'h', condition }] } }) as Scene;

test.each([
  ['one restart', [1], [{ names: ['a'] }]],
  ['an old restart', [16], []],
  ['a crash loop', [20, 14], [{ names: ['a', 'repeatedly'] }]],
  ['a date from a wrong clock', [-600], []],
])('restart alerts for %s', (_, minutesAgo, alerts) => {
  const starts = [{ alias: 'a', restarts: minutesAgo.map((ago) => now - ago * 60_000) }];
  expect(checks['node-restarted'].judge(sceneOf({ starts }))).toMatchObject(alerts);
});

test('a reboot is named, but does not excuse a crash loop', () => {
  const said = (...restarts: number[]) =>
    checks['node-restarted'].judge(
      sceneOf({ starts: [{ alias: 'a', restarts, startedAt: now }] }, [{ address: 'h', rebootedAt: now }]),
    )[0]?.message.en;
  expect(said(now)).toContain('h rebooted');
  expect(said(now, now)).toContain('2 times');
});

test.each([
  ['a later crash', 12, 'running'],
  ['a node that is stopped', 0, 'stopped'],
])('a reboot does not explain %s', (_, minutes, condition) => {
  const starts = [{ alias: 'a', restarts: [now], startedAt: now }];
  const hosts = [{ address: 'h', rebootedAt: now - minutes * 60_000 }];
  const [{ message }] = checks['node-restarted'].judge(sceneOf({ starts }, hosts, condition));
  expect(message.en).toBe('a has restarted, and Deck did not cause it.');
});

test('judges the certificate that a node serves now', () => {
  const until = (day: string) => ({ validTo: `${day} 00:00:00 2027 GMT` });
  const certificates = [
    { alias: 'soon', trusted: until('Jan 20') },
    { alias: 'over', trusted: until('Jan  1') },
    { alias: 'renewed', trusted: until('Jan 20'), offered: until('Feb 20') },
    { alias: 'plain', trusted: 'plain' },
  ];
  expect(
    checks['certificate-expiring'].judge(sceneOf({ certificates }), { threshold: 30 } as Rule),
  ).toMatchObject([{ names: ['soon', 'over', 'over expired'] }]);
});
