import { expect, test } from 'vitest';
import { lanesOf, versionNow } from './lanes';

const step = (key, host, status = 'pending') => ({
  key,
  host,
  status,
  attempt: status === 'pending' ? 0 : 1,
});
const stage = (key, ...steps) => ({ key, title: { en: `title of ${key}`, zh: '' }, steps });
const read = (stages, kind) =>
  lanesOf(stages, kind).map(({ name, status, phases }) => [
    name,
    status,
    phases.map((each) => `${each.title.en} ${each.status}`),
  ]);
const round = (host, ...statuses) =>
  ['gate', 'stop', 'start'].map((key, at) =>
    stage(`${key}@${host}`, step(`${key}@${host}`, host, statuses[at])),
  );

test('a rolling upgrade has a lane per host in its own order, between its preparation and its last checks', () => {
  const stages = [
    stage('unpack', step('unpack@a', 'a', 'succeeded'), step('unpack@b', 'b', 'skipped')),
    ...round('b', 'succeeded', 'running'),
    ...round('a'),
    stage('verify', step('verify')),
    stage('rolling-settle', step('rolling-settle')),
  ];
  expect(read(stages)).toEqual([
    ['before', 'succeeded', ['title of unpack succeeded']],
    ['b', 'running', ['Wait succeeded', 'Stop running', 'Start pending']],
    ['a', 'pending', ['Wait pending', 'Stop pending', 'Start pending']],
    ['after', 'pending', ['title of verify pending', 'title of rolling-settle pending']],
  ]);
});

test('a rolling restart has a phase per node', () => {
  const own = (alias, host, ...statuses) =>
    ['stop', 'start'].map((key, at) => step(`${key}@${alias}`, host, statuses[at]));
  const stages = [
    stage(
      'rolling-datanodes',
      ...own('d1', 'a', 'succeeded', 'succeeded'),
      ...own('d2', 'b', 'succeeded', 'failed'),
    ),
    stage('rolling-controllers', ...own('c1', 'a', 'cancelled', 'cancelled')),
  ];
  expect(read(stages)).toEqual([
    ['a', 'cancelled', ['d1 succeeded', 'c1 cancelled']],
    ['b', 'failed', ['d2 failed']],
  ]);
});

test('any other run keeps every step, with those that have no host in a lane of their own', () => {
  const stages = [
    stage('one', step('x@a', 'a', 'succeeded'), step('x')),
    stage('two', step('y@a', 'a')),
    stage('empty'),
  ];
  expect(read(stages)).toEqual([
    ['a', 'pending', ['title of one succeeded', 'title of two pending']],
    ['cluster', 'pending', ['title of one pending']],
  ]);
});

test('among many hosts, the one that is being worked on comes first', () => {
  const stages = Array.from({ length: 30 }, (_, at) =>
    round(`h${at}`, at === 20 ? 'running' : undefined),
  ).flat();
  expect(lanesOf(stages)[0].name).toBe('h20');
});

test.each([
  [['pending', 'pending'], '1'],
  [['succeeded', 'pending'], undefined],
  [['succeeded', 'failed'], undefined],
  [['succeeded', 'skipped'], '2'],
  [[], '1'],
])('after the steps %j, the binaries have the version %s', (statuses, version) => {
  const steps = statuses.map((status, at) => step(`replace@${at}`, 'a', status));
  const keys = steps.map(({ key }) => key);
  expect(versionNow({ before: '1', after: '2', steps: keys }, [stage('replace', ...steps)])).toBe(version);
});

test('a deployment has a few phases per host, and a phase stays running while the host waits', () => {
  const done = ['check', 'distribute', 'unpack', 'licence', 'configure', 'limits', 'controllers'];
  const stages = [
    ...done.map((key) => stage(key, step(`${key}@a`, 'a', 'succeeded'))),
    stage('leader', step('leader', undefined, 'running')),
    stage('agents', step('agents@a', 'a')),
    stage('verify', step('verify')),
  ];
  expect(lanesOf(stages, 'deploy')[0].status).toBe('running');
  expect(read(stages, 'deploy').map(([, , phases]) => phases)).toEqual([
    ['Check succeeded', 'Install succeeded', 'Licence succeeded', 'Configure succeeded', 'Start running'],
    ['Start running', 'Verify pending'],
  ]);
});

test('an upgrade of all hosts at once has one line of phases, and keeps every step', () => {
  const keys =
    'check unpack-new hold stop-nodes still backup replace-programs release controllers nodes'.split(' ');
  const [{ phases }] = lanesOf(
    keys.map((key) => stage(key, step(key, 'a'))),
    'upgrade',
  );
  expect(phases.map(({ title }) => title.en)).toEqual(['Prepare', 'Stop', 'Back up', 'Replace', 'Start']);
  expect(phases.flatMap(({ steps }) => steps.map(({ key }) => key))).toEqual(keys);
});
