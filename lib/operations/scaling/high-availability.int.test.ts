import { beforeAll, expect, test } from 'vitest';
import { killEverything } from '@/e2e/support/hosts';
import { enterClusterPassword } from '@/lib/cluster/installations/sessions/fix-login';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { setSources, sources } from '@/lib/cluster/records/sources';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { withHighAvailability } from '@/lib/core/topology/high-availability';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { deploy } from '@/lib/operations/deploy/operation';
import { setBackupStore } from '@/lib/operations/metadata-backup/backup-store';
import { restore } from '@/lib/operations/metadata-backup/restore';
import { backupOf, backupRecords } from '@/lib/operations/metadata-backup/store';
import { review } from '@/lib/operations/operation';
import { clusterServices } from '@/lib/operations/services/services';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { scalar } from '@/lib/protocols/dolphindb/values';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { json } from '@/lib/runs/store';
import { declareLost } from '@/lib/table-backups/lost-hosts/operation';
import { resumeAccepting } from '@/lib/testing/case';
import { askNode, withNode } from '@/lib/testing/data';
import { faultInTest, killController } from '@/lib/testing/faults';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, everywhere } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import {
  admin,
  beginAccepting,
  cancelAt,
  giveProgram,
  storeDraft,
  withNodesWorld,
} from '@/lib/testing/world';
import { compareContents } from './compare-contents';
import { nodes } from './operation';
import { rebuildMetadata } from './rebuild-metadata';
import { setupView } from './view';

const [first = '', second = '', third = ''] = addresses;
const single = defaultHaSpec(
  [first, second].map((address, at) => ({ name: `P${at + 1}`, address })),
  { ha: false, computeNodesPerHost: 0 },
);
const nodeChange = withHighAvailability(single, [
  { name: 'P2', address: second },
  { name: 'P3', address: third },
]);
let id: string;

const ask = (port: number, script: string) => askNode(first, port, script);
const ann = { user: 'ann', password: 'kept-secret' };
const aliasForAnn = () =>
  withNode(8800, (node) => node.run('getNodeAlias()', { timeoutMs: 60_000 }).then(scalar), first, ann);

const keysOf = (host: string, alias: string) =>
  onHost(
    addresses.indexOf(host),
    `cd /opt/dolphindb/server/clusterDemo/data/${alias}/keys && sha256sum acl*.key`,
  );

const sum = 'exec sum(v) from loadTable("dfs://kept", "pt")';
const turnOn = async (rehearse: boolean) => {
  const input = { clusterId: id, ...nodeChange, rehearse, start: true, restart: 'later' as const, note: '' };
  return ended(await beginAccepting(nodes, input, admin));
};
const reverting = (undoes = '') => ({
  clusterId: id,
  hosts: [],
  add: [],
  remove: [],
  start: true,
  restart: 'later' as const,
  note: '',
  undoes,
});
const losses = async (undoes?: string) =>
  (await review(nodes, reverting(undoes))).findings
    .filter(({ rule }) => /^(RESTORE-|SETUP-HA-WRITTEN)/.test(rule))
    .map(({ rule, seen = '' }) => `${rule} ${seen}`.trim());
const start = () => beginAccepting(operate('start'), { clusterId: id }, admin);
const spec = async () =>
  ClusterSpec.parse((await db().cluster.findUniqueOrThrow({ where: { id }, select: { spec: true } })).spec);
const leaders = async () => {
  const sites = nodeChange.add.map(({ host, port, alias }) => ({ host, port, alias }));
  return (await findLeader(sites, { timeoutMs: 60_000 })).leader;
};

const unsoundServices = async () =>
  (await clusterServices(await resolveCluster(id)))
    .flatMap(({ services }) => services)
    .filter(
      ({ file, process, differs, shutdown }) => file !== 'enabled' || process?.outside || differs || shutdown,
    );
const finishing = (finishes: string) => nodes.input.parse({ clusterId: id, finishes });

/** Rehearses with a forgotten writer, which adds 36 to the sum. Returns the id of the halted run. */
async function haltedRehearsal(): Promise<string> {
  registerAction({
    ...compareContents,
    async apply(ctx, args) {
      await ask(8802, 'loadTable("dfs://kept", "pt").append!(table(1..8 as id, double(1..8) as v)); 1');
      await compareContents.apply(ctx, args);
    },
  });
  const halted = await turnOn(true);
  registerAction(compareContents);
  expect(halted.error).toMatchObject({ code: 'SETUP-HA-WRITTEN' });
  return halted.id;
}

withNodesWorld(() =>
  everywhere(`${killEverything}
rm -rf /etc/systemd/system/ddb* /etc/systemd/system/*.wants/ddb*; systemctl daemon-reload`),
);
beforeAll(async () => {
  setBackupStore(backupRecords);
  // Older versions cannot move their accounts to new controllers.
  buildPackage('2.00.13.5');
  const pkg = packageOf('2.00.13.5');
  id = await storeDraft('one', '/opt/dolphindb', single);
  await giveProgram(id, pkg);
  const input = { clusterId: id, until: 'start', options: { ...NO_OPTIONS, services: true } } as const;
  expect((await ended(await beginAccepting(deploy, input, admin))).error).toBeUndefined();
  await ask(8800, 'createUser("ann", "kept-secret")');
  await ask(8800, 'scheduleJob("eod", "End of day", now, 18:00m, 2099.01.01, 2099.12.31, "D")');
  await ask(
    8802,
    'db = database("dfs://kept", VALUE, 1..8); t = table(1..8 as id, double(1..8) as v); pt = createPartitionedTable(db, t, "pt", "id"); pt.append!(t)',
  );
});

test('an interrupted rehearsal blocks a cluster start, asks before it discards writes, and ends with the single controller leading', async () => {
  cancelAt(rebuildMetadata);
  const cut = await turnOn(true);
  expect(cut.status, JSON.stringify(cut.error)).toBe('cancelled');
  await expect(start()).rejects.toMatchObject({ code: 'SETUP-SWITCHED' });
  expect((await setupView(id)).half).toMatchObject({ canResume: true, nodeChange: { ha: true } });
  await expect(review(nodes, finishing(cut.id))).rejects.toMatchObject({ code: 'SETUP-NOT-FINISHABLE' });
  registerAction(rebuildMetadata);
  cancelAt(compareContents);
  await resumeRun({ runId: cut.id, actor: admin });
  expect(await ended(cut.id)).toMatchObject({ status: 'cancelled' });
  registerAction(compareContents);
  expect(await losses(cut.id)).toEqual([]);
  await ask(
    8802,
    't = table(1..2 as k); database("dfs://new", VALUE, 1..2).createPartitionedTable(t, "t", "k").append!(t); 1',
  );
  expect(await losses(cut.id)).toEqual([expect.stringMatching(/^SETUP-HA-WRITTEN dfs:\/\/new: /)]);
  await resumeRun({ runId: cut.id, actor: admin });
  expect((await ended(cut.id)).error).toMatchObject({ code: 'SETUP-HA-WRITTEN' });
  expect(await ask(8802, 'exec count(*) from loadTable("dfs://new", "t")')).toBe(2);
  await ask(8802, 'dropDatabase("dfs://new"); 1');
  await resumeRun({ runId: cut.id, actor: admin });
  expect((await ended(cut.id)).error).toBeUndefined();
  expect(await aliasForAnn()).toBe('controller1');
  expect(await ask(8802, sum)).toBe(36);
  expect((await spec()).ha).toBe(false);
});

test('the reviews of enabling HA and of a metadata restore name the controller’s scheduled job', async () => {
  const input = { clusterId: id, ...nodeChange, start: true, restart: 'later' as const, note: '' };
  const naming = (rule: string) => expect.objectContaining({ rule, seen: 'controller1: eod' });
  expect((await review(nodes, input)).findings).toContainEqual(naming('SETUP-HA-JOBS'));
  const backup = await db().backup.findFirstOrThrow({ where: { clusterId: id } });
  const { findings } = await review(restore, { clusterId: id, id: backup.id, what: ['metadata'] });
  expect(findings).toContainEqual(naming('RESTORE-JOBS'));
});

test('enabling HA keeps the data and survives losing the leader, and reverting keeps the data and users', async () => {
  const on = await turnOn(false);
  expect(on.error).toBeUndefined();
  expect(
    await db().runLog.count({ where: { runId: on.id, text: 'took a checkpoint of the metadata' } }),
  ).toBe(1);
  expect.soft(await unsoundServices()).toEqual([]);
  expect(await spec()).toMatchObject({ ha: true, hosts: [{}, {}, { address: third }] });
  expect(await ask(8802, sum)).toBe(36);
  const jobs = 'exec count(*) from getScheduledJobs() where jobId == "eod"';
  expect(await Promise.all(nodeChange.add.map(({ host }) => askNode(host, 8800, jobs)))).toEqual([1, 0, 0]);
  const oldKeys = await keysOf(first, 'controller1');
  expect(oldKeys).toMatch(/aclPrivate/);
  for (const { host, alias } of nodeChange.add) expect(await keysOf(host, alias)).toBe(oldKeys);
  const old = await db().backup.findFirstOrThrow({ where: { runId: on.id } });
  const request = restore.input.parse({ clusterId: id, id: old.id, what: ['configuration'] });
  // As if the third host had been there before, so that only the controllers differ.
  const { places } = backupOf(old);
  const all = [...places, { ...places[0], hostId: `host-${third}`, address: third }];
  await db().backup.update({ where: { id: old.id }, data: { places: json(all) } });
  expect((await review(restore, request)).findings.filter(forbids).map(({ rule }) => rule)).toContain(
    'RESTORE-CONTROLLERS',
  );
  const leader = await leaders();
  await killController(addresses.indexOf(leader?.host ?? ''));
  await expect.poll(async () => (await leaders())?.alias).not.toBe(leader?.alias);
  expect(await ask(8802, sum)).toBe(36);

  const { revertible } = await setupView(id);
  await expect.poll(leaders, { timeout: 60_000 }).toBeTruthy();
  // Steps use the stored password from here on, not the sandbox's fixed one.
  setSources({ ...sources(), consoleAccount });
  const { password } = await consoleAccount(id, []);
  await askNode(
    (await leaders())?.host,
    8800,
    `deleteUser("ann"); changePwd(${JSON.stringify(password)}, "newer-secret"); 1`,
  );
  await enterClusterPassword({ targetId: id, password: 'newer-secret' }, admin);
  expect
    .soft(await losses(revertible?.origin))
    .toEqual(['RESTORE-ACCOUNTS user ann: deleted', 'RESTORE-PASSWORD']);
  const back = await ended(await beginAccepting(nodes, reverting(revertible?.origin), admin));
  expect(back.status).toBe('failed');
  await enterClusterPassword({ targetId: id, password }, admin);
  await resumeAccepting(back.id, admin);
  expect((await ended(back.id)).error).toBeUndefined();
  expect(await aliasForAnn()).toBe('controller1');
  expect(await ask(8802, sum)).toBe(36);
  expect(await spec()).toEqual(single);
});

test('a halted rehearsal is finished as the real switch with all rows, and can still be reverted', async () => {
  const origin = await haltedRehearsal();
  const reviewed = await review(nodes, finishing(origin));
  const { findings } = reviewed;
  expect.soft(JSON.stringify(reviewed)).not.toContain('fail already');
  expect.soft(findings.filter((each) => each.accept || forbids(each))).toEqual([]);
  expect((await ended(await beginAccepting(nodes, finishing(origin), admin))).error).toBeUndefined();
  expect(await ask(8802, sum)).toBe(72);
  expect.soft(await unsoundServices()).toEqual([]);
  const { half, revertible } = await setupView(id);
  expect([half, revertible?.origin, (await spec()).ha]).toEqual([undefined, origin, true]);
  expect((await ended(await beginAccepting(nodes, reverting(origin), admin))).error).toBeUndefined();
  expect(await spec()).toEqual(single);
  expect.soft(await unsoundServices()).toEqual([]);
});

test('a switch is finished, and reverted, without a host that was declared lost', async () => {
  const origin = await haltedRehearsal();
  const written = await ask(8802, sum);
  await faultInTest(1, 'kill');
  await ended(await beginAccepting(declareLost, { clusterId: id, hosts: [second] }, admin));
  expect((await ended(await beginAccepting(nodes, finishing(origin), admin))).error).toBeUndefined();
  expect(await ask(8802, sum)).toBe(written);
  expect((await ended(await beginAccepting(nodes, reverting(origin), admin))).error).toBeUndefined();
  expect(await ask(8802, sum)).toBe(36);
  expect(await unsoundServices()).toEqual([]);
});
