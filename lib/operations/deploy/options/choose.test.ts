import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { lintCluster } from '@/lib/core/lint/lint';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { effectiveSetting } from '@/lib/core/topology/settings';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { choose } from './choose';
import type { Situation } from './obstacles';
import { retentionIn, valuesIn, withSettings } from './settings';
import type { SurveyedHost } from './survey';

const place = { name: 'P1', address: '10.0.0.80' };
const host: SurveyedHost = {
  hostId: 'h',
  address: place.address,
  user: 'root',
  dedicated: false,
  named: false,
  root: true,
  systemd: true,
  capped: false,
  shared: false,
  installDirs: [],
  dataDirs: [],
};
const spec = defaultHaSpec([place], { ha: false });
const usual: Situation = { spec, version: '3.00.4', containers: false, hosts: [host] };
const fresh = {};
const both = { autoRestart: true, logRetention: true };
const off = (change: Partial<Situation>, earlier = fresh): string[] =>
  choose({ ...usual, ...change }, undefined, earlier).states.flatMap(({ name, on }) => (on ? [] : name));

test.each<[string, Partial<Situation>, string[]]>([
  ['root', {}, []],
  ['sudo', { hosts: [{ ...host, user: 'ops' }] }, ['dedicatedUser']],
  ['one host without root', { hosts: [host, { ...host, user: 'dba', root: false }] }, ['services', 'limits']],
  ['no systemd', { hosts: [{ ...host, systemd: false }] }, ['services']],
  ['a shared host', { hosts: [host, { ...host, shared: true }] }, ['dedicatedUser']],
  ['containers', { containers: true }, ['limits', 'dedicatedUser']],
  ['a standalone server', { spec: standaloneSpec(place) }, ['autoRestart']],
])('the defaults are what is possible with %s', (_, change, expected) => {
  expect(off(change)).toEqual(expected);
});

test('a second attempt without options keeps the earlier choices', () => {
  expect(off({}, { limits: false, ...both })).toEqual(['limits']);
});

test('a request with options declines only those, whatever an earlier attempt declined', () => {
  const { states } = choose(usual, { limits: false }, { services: false });
  expect(states.filter(({ on }) => !on)).toMatchObject([{ name: 'limits' }]);
});

test('hosts that cannot start the nodes at boot block nothing, and get a note unless that was declined', () => {
  const plain = { ...usual, hosts: [{ ...host, user: 'dba', root: false }] };
  expect(choose(plain, {}, fresh).findings).toMatchObject([
    {
      rule: 'DEPLOY-NO-SERVICES',
      severity: 'info',
      message: { en: expect.stringContaining('no root access') },
    },
  ]);
  expect(choose(plain, { services: false }, fresh).findings).toEqual([]);
  expect(choose(usual, {}, fresh).findings).toEqual([]);
});

test('a script is refused an impossible option, but not a needless one', () => {
  const rules = (options: object) =>
    choose({ ...usual, containers: true, hosts: [{ ...host, systemd: false }] }, options, fresh).findings.map(
      ({ rule }) => rule,
    );
  expect(rules({ services: true })).toEqual([]);
  expect(rules({ dedicatedUser: true })).toEqual(['DEPLOY-OPTION']);
});

test.each(
  Object.entries({
    '1.30.23': 0,
    '2.00.11.3': 0,
    '2.00.11.16': 1,
    '2.00.12.1': 0,
    '3.00.0': 0,
    '3.00.1': 1,
    '3.00.2.5': 2,
    '3.00.2.6': 3,
    '3.00.3': 2,
    '3.00.5': 3,
  }),
)('%s has %i of the retention parameters', (version, count) => {
  expect(retentionIn(version)).toHaveLength(count);
});

test.each([spec, standaloneSpec(place)])(
  'the added settings reach the data node and raise no finding',
  (before) => {
    const after = withSettings(before, usual.version, both);
    const lint = (each: typeof spec) => lintCluster({ spec: each, version: usual.version, now: new Date() });
    expect(lint(after)).toEqual(lint(before));
    expect(
      effectiveSetting(after, before === spec ? 'datanode1' : 'local8848', 'queryLogRetentionTime'),
    ).toBe('90');
  },
);

test('a spec without web workers gets them, whatever the options', () => {
  const bare = { ...spec, controllerSettings: {}, nodeSettings: [] };
  const none = { autoRestart: false, logRetention: false };
  const added = (each: typeof spec) => choose({ ...usual, spec: each }, none, fresh).spec;
  expect(valuesIn(added(bare) as typeof spec, 'webWorkerNum')).toEqual(['4', '4']);
  expect(added({ ...bare, nodeSettings: [{ name: 'webWorkerNum', value: '1' }] })).toBeUndefined();
});

test('a value that the user has set stays', () => {
  const own = { ...spec, nodeSettings: [{ name: 'jobLogRetentionTime', value: '0' }] };
  expect(valuesIn(withSettings(own, usual.version, both), 'jobLogRetentionTime')).toEqual(['0']);
});

test('a host that could not be asked is reported with the reason', () => {
  const hosts = [{ ...host, unchecked: { because: { en: 'No route.', zh: '无路由。' } } }];
  expect(choose({ ...usual, hosts }, undefined, fresh).findings).toMatchObject([
    { rule: 'DEPLOY-OPTIONS-UNCHECKED', message: { en: expect.stringContaining('No route.') } },
  ]);
});

test('containers are refused on a host where Deck works as a dedicated user', () => {
  const hosts = [{ ...host, user: 'dolphindb', dedicated: true }];
  const blockers = (containers: boolean) =>
    choose({ ...usual, containers, hosts }, undefined, fresh).findings.filter(forbids);
  expect(blockers(false)).toEqual([]);
  expect(blockers(true)).toMatchObject([{ rule: 'DEPLOY-HOST-USER', host: host.address }]);
});
