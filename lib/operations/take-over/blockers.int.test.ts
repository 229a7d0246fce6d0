// @needs hosts=0

import { expect, test } from 'vitest';
import { holdPath } from '@/lib/cluster/installations/process/systemd-unit';
import { forbids } from '@/lib/core/findings/finding';
import { pseudo, severalServers } from '@/lib/testing/seen-hosts';
import { checkAccess } from './check-access';
import { allMembers, clustersIn } from './clusters';
import { mixedVersions, unansweredVersions } from './query-cluster';
import { validate } from './view';

const dir = '/DolphinDB';
const programs = `${dir}/server`;
const blockersIn = (findings) =>
  findings.flatMap((each) => (forbids(each) ? each.rule : each.accept ? `accept ${each.rule}` : []));

const inContainer =
  (project: string) =>
  ({ host, at, started }) => {
    at.containerized = true;
    host.services[started.pid] = { service: 'controller', project };
  };

test.each([
  ['no fault', [], () => {}],
  [
    'closed ports',
    ['TAKE-UNREACHABLE'],
    ({ host }) => Object.assign(host, { closedPorts: { 8990: 'refused' } }),
  ],
  ['a read-only directory', ['TAKE-CLOSED'], ({ host }) => host.closed.push(dir)],
  ['a deleted controller.cfg', ['TAKE-FILE'], ({ host, started }) => delete host.files[started.config]],
  [
    'a damaged record of its owner',
    ['accept TAKE-RECORD'],
    ({ host }) => Object.assign(host.files, { [`${dir}/.deck.json`]: '{"clus' }),
  ],
  ['an unfinished upgrade', ['TAKE-HELD'], ({ host }) => Object.assign(host.files, { [holdPath(dir)]: '' })],
  ['a Compose project in its directory', [], inContainer(programs)],
  ['a Compose project elsewhere', ['TAKE-PROJECT'], inContainer('/srv/compose')],
  [
    'a parameter with an invalid name',
    ['TAKE-SPEC'],
    (_, spec) => spec.nodeSettings.push({ name: 'a b', value: '1' }),
  ],
])('a cluster with %s is blocked by %j', (_, blockers, stage) => {
  const hosts = severalServers();
  const [cluster] = clustersIn(hosts);
  stage(
    allMembers(cluster).find(({ site }) => site.alias === 'master'),
    cluster.spec,
  );
  expect(blockersIn(validate(cluster, { hosts, others: [], known: [] }))).toEqual(blockers);
});

test.each([
  ['nothing', [], () => {}],
  ['their Linux user', ['TAKE-USER'], ({ started }) => Object.assign(started, { user: 'dba' })],
  ['their address', ['TAKE-ADDRESS'], ({ site }) => Object.assign(site, { host: '10.0.1.1' })],
])('nodes of one host that differ in %s are blocked by %j', (_, blockers, stage) => {
  const [cluster] = clustersIn([pseudo()]);
  stage(allMembers(cluster).at(-1));
  expect(blockersIn(checkAccess(cluster))).toEqual(blockers);
});

test.each([
  [{ master: '3.00.2', 'P1-agent': '3.00.2' }, []],
  [{ master: '3.00.2' }, []],
  [{}, ['TAKE-NO-VERSION']],
  [{ master: '3.00.2', 'P1-agent': '3.00.1' }, ['TAKE-VERSIONS']],
])('nodes that report the versions %j are blocked by %j', (versions, blockers) => {
  const [cluster] = clustersIn(severalServers());
  const silent = ['master', 'P1-agent'].filter((alias) => !versions[alias]);
  const report = {
    versions: new Map(Object.entries(versions)),
    errors: new Map(silent.map((alias) => [alias, 'DDB-TIMEOUT'])),
  };
  expect(blockersIn([...unansweredVersions(cluster, report), ...mixedVersions(report)])).toEqual(blockers);
});
