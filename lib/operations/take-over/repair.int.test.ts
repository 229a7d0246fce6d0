import { beforeAll, expect, test } from 'vitest';
import { removeByHand, setUpByHand } from '@/e2e/support/typing';
import { VERSION_DIR as dir, hostNameOf as nameOf, withNamesAsDdb } from '@/e2e/support/with-names';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokenOf } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { startNodePorts } from '@/lib/inventory/hosts/node-ports';
import { gatherInstallations } from '@/lib/operations/upgrade/checks/gather-hosts';
import { db } from '@/lib/platform/db/client';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { setTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { outcome } from '@/lib/testing/outcome';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { admin, bert, withWorld } from '@/lib/testing/world';
import { applyRepair } from './apply-repair';
import { discoverClusters } from './discover';
import type { Repair } from './repairs';
import { reviewTakeOver, takeOver } from './take-over';
import { discoveryView } from './view';

const config = `${dir}/server/config`;
const hostIds = addresses.map((address) => `host-${address}`);
const made = withNamesAsDdb(addresses);
const operator = { ...bert, role: 'operator' } as const;

withWorld(async () => {
  setTunnel(async () => undefined);
  await removeByHand(addresses, [made]);
});

beforeAll(async () => {
  startNodePorts();
  await setUpByHand(made);
});

async function scan(ids = hostIds) {
  const { clusters, findings: others } = discoveryView(await discoverClusters(ids));
  const [{ id = '', nodes = [], findings = [] } = {}] = clusters;
  return { id, nodes, findings, others, errors: findings.filter(forbids) };
}

test('a host name that only the servers can resolve is matched to a host in the inventory', async () => {
  const { errors } = await scan(hostIds.slice(0, 2));
  const repair = errors.find(({ rule }) => rule === 'TAKE-ADDRESS')?.repair;
  expect(repair?.hosts).toContainEqual(
    expect.objectContaining({ id: hostIds[2], address: nameOf(addresses[2] ?? '') }),
  );
});

test('a wrong user and a wrong address are reported as separate errors, each with a repair that fixes it', async () => {
  const { errors, nodes } = await scan();
  expect(nodes.filter(({ role, running }) => role === 'datanode' && running)).toHaveLength(2);
  expect(errors.map(({ rule, repair }) => [rule, repair?.hosts.length])).toEqual([
    ['TAKE-USER', 3],
    ['TAKE-ADDRESS', 3],
  ]);
  const [user, address] = errors.map(({ repair }) => repair) as [Repair, Repair];
  await applyRepair(user, admin);
  await applyRepair(address, operator);

  const [unreachable, ...more] = (await scan()).errors;
  expect(more).toEqual([]);
  expect(unreachable).toMatchObject({ rule: 'TAKE-UNREACHABLE', repair: { kind: 'route' } });
  expect(await outcome(applyRepair(unreachable?.repair as Repair, operator))).toBe('HOST-WAY');
  await applyRepair(unreachable?.repair as Repair, admin);
  expect((await scan()).errors).toEqual([]);
  expect(await db().host.count({ where: { nodePorts: 'ssh-address' } })).toBe(3);
});

test('a closed node port at the SSH address is not reported as an SSH fault', async () => {
  const error = await openSession({ host: nameOf(addresses[0] ?? ''), port: 7999 }).catch((caught) => caught);
  expect(error).toMatchObject({
    code: 'DDB-UNREACHABLE',
    detail: { seen: expect.stringContaining('ECONNREFUSED') },
  });
  expect(JSON.stringify([error.text, error.detail.remedy])).not.toContain('SSH');
});

test('repairing one host copies its shared credential, and an inaccessible directory is reported with a remedy', async () => {
  const one = { kind: 'work-as' as const, hosts: [{ id: hostIds[0] ?? '' }] };
  expect(await outcome(applyRepair({ ...one, user: 'ops' }, operator))).toBe('CREDENTIAL-PRIVATE');
  await applyRepair({ ...one, user: 'ops' }, admin);
  const hosts = await db().host.findMany({ orderBy: { address: 'asc' }, include: { credential: true } });
  expect(hosts.map(({ credential }) => credential.workAs)).toEqual(['ops', 'ddb', 'ddb']);
  await applyRepair({ ...one, user: 'ddb' }, admin);
  await everywhere(`chown root: ${dir}`);
  const { errors } = await scan().finally(() => everywhere(`chown ddb: ${dir}`));
  expect(errors).toMatchObject([
    { rule: 'TAKE-CLOSED', remedy: { en: expect.stringContaining(`chown ddb ${dir}`) } },
  ]);
});

test('an unreadable nodes file blocks take-over, and the nodes that it would list are reported', async () => {
  await everywhere(`chmod 000 ${config}/cluster.nodes 2>/dev/null; true`);
  const { findings, errors } = await scan();
  await everywhere(`chmod 644 ${config}/cluster.nodes 2>/dev/null; true`);
  expect(errors).toContainEqual(
    expect.objectContaining({ rule: 'TAKE-FILE', file: `${config}/cluster.nodes` }),
  );
  expect(findings.find(({ rule }) => rule === 'TAKE-UNLISTED')?.seen).toMatch(/P1-NODE1.*\n.*P3-NODE1/);
});

test('the review names a missing licence', async () => {
  const licence = `${dir}/server/dolphindb.lic`;
  const input = { hostIds, found: (await scan()).id, name: 'named', user: 'admin', password: '123456' };
  await everywhere(`mv ${licence} ${licence}.away`);
  const { findings } = await reviewTakeOver(input).finally(() => everywhere(`mv ${licence}.away ${licence}`));
  expect(findings.map(({ rule }) => rule)).toContain('TAKE-LICENCE');
});

test('take-over preserves GBK comments and reports the symbolic link to the installation directory', async () => {
  const { id, findings, others } = await scan();
  expect(others).toEqual([]);
  expect(findings.map(({ rule }) => rule)).toEqual(['TAKE-IN-PLACE']);
  expect(findings[0]?.seen).toContain(`/opt/ddb/current -> ${dir}`);
  const input = { hostIds, found: id, name: 'named', user: 'admin', password: '123456' };
  const accepted = (await reviewTakeOver(input)).findings.map(tokenOf);
  const run = await ended(await takeOver({ ...input, accepted }, admin));
  expect(run).toMatchObject({ status: 'succeeded' });
  const { documents } = await db().configRevision.findFirstOrThrow();
  expect(JSON.stringify(documents)).toContain('# 集群配置');
  const { installations } = await resolveCluster(run.clusterId);
  const [first] = await gatherInstallations(installations);
  expect(first?.links).toEqual([{ link: '/opt/ddb/current', target: dir }]);
});
