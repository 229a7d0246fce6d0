// @needs hosts=0

import { afterEach, expect, test, vi } from 'vitest';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { finding } from '@/lib/core/findings/make-finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { EVERYWHERE } from '@/lib/inventory/hosts/address-range';
import { db } from '@/lib/platform/db/client';
import { hosts } from '@/lib/testing/hosts';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { storeCluster } from '@/lib/testing/rows';
import { newCluster } from '@/lib/testing/runs/database';
import { anna } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { severalServers } from '@/lib/testing/seen-hosts';
import { clustersIn } from '../take-over/clusters';
import * as discovery from '../take-over/discover';
import { locationsOf } from '../take-over/paths';
import * as queries from '../take-over/query-cluster';
import { requireFree } from './addresses';
import * as compare from './compare';
import { rescan } from './operation';
import { recordScan } from './record-scan';
import { scanAgain } from './scan';
import { moveHosts } from './store';

withDatabase();
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.deleteMany();
  await db().host.deleteMany();
});

test.each([
  ['is unchanged', 'done', {}],
  ['has moved, with Deck’s record', 'done', { dir: '/moved', isMarked: true }],
  ['has moved, without Deck’s record', 'RESCAN-UNPROVEN', { dir: '/moved' }],
  ['has unconfirmed addresses, with Deck’s record', 'done', { confirmed: '10.0.0.1', isMarked: true }],
  ['has unconfirmed addresses, without Deck’s record', 'RESCAN-UNPROVEN', { confirmed: '10.0.0.1' }],
])('the scan of a cluster that %s ends with %s', async (_, code, state) => {
  const { dir = '/DolphinDB', confirmed = EVERYWHERE, isMarked } = state;
  const id = await newCluster();
  await db().cluster.update({ where: { id }, data: typedPassword(id, 'Own-secret-1', confirmed) });
  const places = locationsOf(severalServers()[1].installations[0]);
  const controller = { alias: 'master', role: 'controller' };
  const installations = [{ hostId: 'h2', dir: '/DolphinDB', places, controller, nodes: [] }];
  const now = severalServers({ dir });
  if (isMarked) now[1].files[`${dir}/.deck.json`] = JSON.stringify({ cluster: { id, name: 'demo' } });
  const seen = { hosts: now, clusters: clustersIn(now), findings: [], silent: [], others: [], known: [] };
  vi.spyOn(discovery, 'discoverClusters').mockResolvedValue(seen);
  const signIn = vi.spyOn(queries, 'askFound').mockResolvedValue({ versions: new Map(), errors: new Map() });
  const cluster = { id, name: 'demo', hosts: now, installations, spec: seen.clusters[0].spec };
  expect(await outcome(scanAgain(cluster, []))).toBe(code);
  expect(signIn).toHaveBeenCalledTimes(Number(code === 'done'));
});

test('a host cannot move to the address of another host', () => {
  const move = (address: string) => () =>
    requireFree({ id: 'c1' }, new Map([['h2', address]]), severalServers(), { clusters: [], known: [] });
  expect(move('10.0.0.9')).not.toThrow();
  expect(move('10.0.0.3')).toThrow(expect.objectContaining({ code: 'HOST-EXISTS' }));
});

test.each([
  ['a new port', { what: 'site', after: '10.0.0.1:8962' }, false],
  ['another home', { what: 'home', after: '/new' }, true],
  ['left the cluster', { what: 'site' }, true],
])('the review of a node that has %s asks for consent if its data is left behind', (_, change, asks) => {
  const update = { changes: [{ subject: 'd1', ...change }], diffs: [], unmarked: [], neighbours: [] };
  const findings = rescan.validate({ cluster: { id: 'c1', spec: {} }, facts: { findings: [], update } });
  expect(findings.filter(({ accept }) => accept)).toMatchObject(
    asks ? [{ rule: 'RESCAN-DATA', accept: 'read', covers: ['d1'] }] : [],
  );
});

test('a scan that is blocked by the time of the run fails with the blocking finding', async () => {
  const { clusterId } = await storeCluster(defaultHaSpec(hosts(3)));
  const findings = [finding.error('TAKE-DOWN', { en: 'A node is down.', zh: '节点已停止。' })];
  vi.spyOn(compare, 'compareWithHosts').mockResolvedValue({ findings });
  expect(await outcome(recordScan.apply({ ...localContext(), clusterId }, { digest: 'd' }))).toBe(
    'TAKE-DOWN',
  );
});

test.each([
  ['succeeded', 'done', '10.0.0.9'],
  ['running', 'HOST-BUSY', '10.0.0.80'],
])('if a neighbour’s run is %s, moving the shared host ends with %s', async (status, code, address) => {
  const { clusterId, hostIds } = await storeCluster(defaultHaSpec(hosts(1), { ha: false }));
  await db().run.create({ data: { clusterId, status, kind: 'restart', plan: {}, requestedBy: 'anna' } });
  const after = { id: 'c1', hosts: [{ id: hostIds[0], address: '10.0.0.9' }] };
  expect(await outcome(db().$transaction((tx) => moveHosts(tx, after, anna)))).toBe(code);
  expect((await resolveCluster(clusterId)).spec.hosts).toMatchObject([{ address }]);
});
