import { expect, test } from 'vitest';
import { observeCertificates, observeUnplannedRestarts } from './observe-service';
import type { Rule, Scene } from './types';

const now = Date.parse('2027-01-01T00:00:00Z');
const sceneOf = (facts: object, hosts: object[] = []) =>
  ({ now, facts, state: { hosts, nodes: [{ alias: 'a', host: 'h' }] } }) as Scene;

test.each([
  ['one restart', [1], [{ names: ['a'] }]],
  ['an old restart', [16], []],
  ['a crash loop', [20, 14], [{ names: ['a', 'repeatedly'] }]],
  ['a date from a wrong clock', [-600], []],
])('restart alerts for %s', (_, minutesAgo, alerts) => {
  const starts = [{ alias: 'a', restarts: minutesAgo.map((ago) => now - ago * 60_000) }];
  expect(observeUnplannedRestarts(sceneOf({ starts }))).toMatchObject(alerts);
});

test('a reboot is named, but does not excuse a crash loop', () => {
  const said = (...restarts: number[]) =>
    observeUnplannedRestarts(
      sceneOf({ starts: [{ alias: 'a', restarts }] }, [{ address: 'h', rebootedAt: now }]),
    )[0]?.message.en;
  expect(said(now)).toContain('h rebooted');
  expect(said(now, now)).toContain('2 times');
});

test('judges the certificate that a node serves now', () => {
  const until = (day: string) => ({ validTo: `${day} 00:00:00 2027 GMT` });
  const certificates = [
    { alias: 'soon', trusted: until('Jan 20') },
    { alias: 'over', trusted: until('Jan  1') },
    { alias: 'renewed', trusted: until('Jan 20'), offered: until('Feb 20') },
    { alias: 'plain', trusted: 'plain' },
  ];
  expect(observeCertificates(sceneOf({ certificates }), { threshold: 30 } as Rule)).toMatchObject([
    { names: ['soon', 'over', 'over expired'] },
  ]);
});
