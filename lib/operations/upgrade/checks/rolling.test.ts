import { describe, expect, test } from 'vitest';
import type { UpgradeFacts } from './facts';
import { packageChecks } from './package';
import { type RollingFacts, rollingChecks } from './rolling';

const facts = (change: Partial<UpgradeFacts> = {}): UpgradeFacts => ({
  clusterId: 'c1',
  from: { version: '2.00.11.3', variant: '' },
  to: { version: '2.00.11.4', variant: '', arch: 'x86_64' },
  installations: [],
  nodes: [{ alias: 'datanode1', online: true }],
  leader: 'controller1',
  lastBackup: null,
  now: '2026-11-21T12:00:00.000Z',
  ...change,
});

const host = (n: number, change: Partial<RollingFacts['hosts'][number]> = {}) => ({
  host: `h${n}`,
  controllers: 1,
  dataNodes: 1,
  lone: { count: 0, examples: [] },
  ...change,
});
const three = [host(1), host(2), host(3)];

const check = (rolling: RollingFacts, change: Partial<UpgradeFacts> = {}) => {
  const findings = rollingChecks(facts(change), rolling);
  const notes = findings.filter(({ accept }) => !accept);
  return {
    errors: notes.filter(({ severity }) => severity === 'error').map(({ message }) => message.en),
    warnings: notes.filter(({ severity }) => severity === 'warning').map(({ rule }) => rule),
    questions: findings.flatMap(({ accept, rule }) => (accept === 'answer' ? [rule] : [])),
  };
};

describe('a rolling upgrade', () => {
  test('asks for confirmation when the compatibility level is unknown', () => {
    expect(check({ hosts: three })).toMatchObject({ errors: [], questions: ['UPGRADE-ASK-LEVEL'] });
  });

  test.each([
    ['2.00.12.1', true],
    ['2.00.13', undefined],
  ])('from 2.00.12 to %s has a routine question: %s', (version, routine) => {
    const { from, to } = facts({});
    const found = rollingChecks(facts({ from: { ...from, version: '2.00.12' }, to: { ...to, version } }), {
      hosts: three,
    });
    expect(found.filter(({ accept }) => accept).map((each) => each.routine)).toEqual([routine]);
  });

  test('is blocked when the compatibility level is below 4', () => {
    const [from, to] = ['2.00.10.4', '2.00.11.3'].map((version) => ({ version, variant: '', arch: '' }));
    expect(check({ hosts: three }, { from, to } as Partial<UpgradeFacts>).errors).toMatchObject([
      expect.stringContaining('compatibility level of this upgrade is 2'),
    ]);
  });

  test.each([
    ['3.00.3', '3.00.5', []],
    ['3.00.4.1', '3.00.6', ['UPGRADE-ASK-COMPATIBILITY']],
  ])('from %s to %s is as strict as the worst step within it', (first, last, questions) => {
    const [from, to] = [first, last].map((version) => ({ version, variant: '', arch: '' }));
    const jump = { from, to } as Partial<UpgradeFacts>;
    expect(check({ hosts: three }, jump)).toMatchObject({
      errors: [expect.stringContaining('step from 3.00.4 to 3.00.5')],
      questions: [],
    });
    const findings = packageChecks(facts(jump));
    expect(findings.map(({ message }) => message.en).join()).toContain('you cannot roll back');
    expect(findings.flatMap(({ accept, rule }) => (accept === 'answer' ? [rule] : []))).toEqual(questions);
  });

  test('is blocked with fewer than three controllers, or with a majority of them on one host', () => {
    const pair = [host(1), host(2)];
    expect(check({ hosts: pair }).errors).toMatchObject([expect.stringContaining('at least 3 controllers')]);
    const lopsided = [host(1, { controllers: 2 }), host(2)];
    expect(check({ hosts: lopsided }).errors).toMatchObject([
      expect.stringContaining('More than half of the controllers must keep running'),
    ]);
  });

  test('is blocked while a node is offline', () => {
    const nodes = [{ alias: 'datanode2', online: false }];
    expect(check({ hosts: three }, { nodes }).errors).toMatchObject([expect.stringContaining('datanode2')]);
  });

  test('asks for confirmation when some data is on only one host, or the replicas could not be checked', () => {
    const lone = [host(1, { lone: { count: 3, examples: ['/db/1'] } }), host(2), host(3)];
    expect(check({ hosts: lone }).questions).toContain('UPGRADE-ASK-LONE');
    const unasked = three.map(({ lone: _, ...each }) => each);
    expect(check({ hosts: unasked }).questions).toContain('UPGRADE-ASK-LONE');
    expect(check({ hosts: three }).questions).not.toContain('UPGRADE-ASK-LONE');
  });

  test('shows why the replicas could not be checked', () => {
    const hosts = three.map(({ lone: _, ...each }) => each);
    const findings = rollingChecks(facts({}), { hosts, failure: 'DDB-TIMEOUT: no reply' });
    expect(findings).toContainEqual(
      expect.objectContaining({ rule: 'V-UPG-03', seen: 'DDB-TIMEOUT: no reply' }),
    );
  });

  test('warns when new partitions cannot be created while a host is down', () => {
    expect(check({ hosts: three, replicationFactor: 3 }).warnings).toContain('V-REP-06');
    expect(check({ hosts: three, replicationFactor: 2 }).warnings).not.toContain('V-REP-06');
    expect(check({ hosts: three, failure: 'timed out' }).warnings).toContain('V-REP-06');
  });
});
