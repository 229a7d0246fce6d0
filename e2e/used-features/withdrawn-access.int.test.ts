// @needs hosts=2
import { beforeAll, describe, expect, test } from 'vitest';
import { closeAfter } from '@/lib/core/async/closing';
import { isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { db } from '@/lib/platform/db/client';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { dictionary } from '@/lib/protocols/dolphindb/values';
import { saveBackupSettings } from '@/lib/table-backups/policies/save-schedule';
import { lose, withRecoveryWorld } from '@/lib/testing/controller-recovery';
import { askNode } from '@/lib/testing/data';
import { outcome } from '@/lib/testing/outcome';
import { buildPackage, packageOf } from '@/lib/testing/packages';
import { addresses } from '@/lib/testing/sandbox';
import { deployStandalone } from '@/lib/testing/standalone';
import { newPolicy, skipRehearsal } from '@/lib/testing/table-backups';
import { admin } from '@/lib/testing/world';
import { resetAccountPassword } from '@/lib/workspace/accounts/accounts';
import { Cluster } from './cluster';
import { OLD, Subject, WAYS, type Way } from './ways-to-withdraw';

const VERSION = '3.00.6.3';
const NEXT = '3.00.6.4';
const LATER = 'Later-pass-789';
const NEWEST = { orderBy: { createdAt: 'desc' } } as const;

let cluster: Cluster;
let other: Cluster;
let policyId: string;

const onData = (script: string) => askNode(addresses[1], 8802, `${script}; 1`);
const tableBackup = () => cluster.run('table-backup', { policyId });
const metadataBackup = () => cluster.run('backup', { mode: 'running', programs: false, note: '' });
const newestPoint = async () =>
  (await db().restorePoint.findFirstOrThrow({ orderBy: { takenAt: 'desc' } })).id;
const restore = async (input: object, into = cluster) =>
  into.run('table-restore', { pointId: await newestPoint(), includeGrants: true, ...input });

withRecoveryWorld();
beforeAll(async () => {
  const hosts = addresses.slice(0, 2).map((address, at) => ({ name: `P${at + 1}`, address }));
  cluster = await Cluster.deploy(defaultHaSpec(hosts, { ha: false, computeNodesPerHost: 0 }), VERSION);
  const standalone = { dir: '/opt/dolphindb-other', address: addresses[1], pkg: packageOf(VERSION) };
  other = new Cluster(await deployStandalone(standalone));
  await skipRehearsal(other.id, VERSION);
  policyId = await newPolicy(cluster.id, { nodeAlias: 'datanode2' });
  const copyTo = { hostId: `host-${addresses[1]}`, dir: '/opt/dolphindb-copies' };
  await saveBackupSettings(cluster.id, BackupSettings.parse({ copyTo }), admin);
  buildPackage(NEXT);
  const { fileName, sha256 = null } = packageOf(NEXT);
  await db().package.create({
    data: { id: NEXT, version: NEXT, fileName, sha256, source: 'upload', createdBy: 'anna' },
  });
}, 600_000);

interface WayBack {
  name: string;
  save(): Promise<unknown>;
  restore(database: string): Promise<unknown>;
  /** Added to the name of the database that is read afterwards. */
  suffix?: string;
  isElsewhere?: boolean;
}

const ofTables = (name: string, input: (database: string) => object, before?: string): WayBack => ({
  name,
  save: tableBackup,
  async restore(database) {
    if (before) await onData(before.replace('DB', database));
    await restore({ database, ...input(database) });
  },
});

const recover = (input: object) => async () => {
  await lose(0);
  await cluster.run('recover-controller', input);
};

const WAYS_BACK: WayBack[] = [
  ofTables('a restore over the live table', () => ({})),
  ofTables('a restore of partitions', () => ({ table: 't', partitions: ['1'] })),
  ofTables('a restore of a dropped table', () => ({ table: 't' }), 'dropTable(database("DB"), "t")'),
  ofTables(
    'a restore of a dropped database, with users',
    () => ({ includeSettings: true }),
    'dropDatabase("DB")',
  ),
  {
    ...ofTables('a restore as a copy', (database) => ({ newDatabase: `${database}_copy` })),
    suffix: '_copy',
  },
  {
    name: 'a restore into another cluster, with users',
    save: tableBackup,
    restore: (database) => restore({ database, sourceClusterId: cluster.id, includeSettings: true }, other),
    isElsewhere: true,
  },
  {
    name: 'a metadata restore',
    save: metadataBackup,
    restore: async () =>
      cluster.run('restore', { id: (await db().backup.findFirstOrThrow(NEWEST)).id, what: ['metadata'] }),
  },
  {
    name: 'the rollback of an upgrade',
    save: () => cluster.run('upgrade', { packageId: NEXT, method: 'own' }),
    restore: async () =>
      cluster.run('upgrade-rollback', { upgradeId: (await db().upgrade.findFirstOrThrow()).id }),
  },
  { name: 'a recovery from metadata', save: metadataBackup, restore: recover({ from: 'metadata' }) },
  {
    name: 'a recovery from tables',
    save: tableBackup,
    restore: recover({ from: 'tables', backupId: 'none' }),
  },
];

const createTable = (database: string) =>
  onData(`t = table(1..2 as k)
database("${database}", VALUE, 1..2).createPartitionedTable(t, "t", "k").append!(t)`);

/** Tries to read the table as the user. */
async function getsIn(it: Subject, way: Way, back: Partial<WayBack> = {}, password = OLD): Promise<boolean> {
  const session = await openSession({ host: addresses[1], port: back.isElsewhere ? 8848 : 8802 });
  const attempt = closeAfter(session, async () => {
    if (way.by === 'token') await session.call('authenticateByTicket', [it.token]);
    else await session.login(it.name, password);
    await session.run(
      way.script ?? `exec count(*) from loadTable("${it.database}${back.suffix ?? ''}", "t")`,
    );
  });
  return (await outcome(attempt)) === 'done';
}

test('access that was withdrawn outside Deck is a hazard if a restore would bring it back', async () => {
  const database = 'dfs://outside';
  const returning = async (...request: Parameters<Cluster['findings']>) =>
    (await cluster.findings(...request))
      .filter((each) => each.rule === 'RESTORE-ACCESS-RETURNS' && isHazard(each))
      .flatMap(({ covers }) => covers);
  await createTable(database);
  await cluster.onLeader(`createUser("ann", "${OLD}"); createUser("bob", "${OLD}"); createUser("cat", "${OLD}")
createGroup("desk", "bob"); grant("ann", 0, "${database}/t"); grant("bob", 0, "${database}/t")`);
  await tableBackup();
  await metadataBackup();
  const copy = { pointId: await newestPoint(), database, newDatabase: 'dfs://copy', includeGrants: true };
  const metadata = { id: (await db().backup.findFirstOrThrow(NEWEST)).id, what: ['metadata'] };
  expect([await returning('table-restore', copy), await returning('restore', metadata)]).toEqual([[], []]);

  await cluster.onLeader(`revoke("bob", 0, "${database}/t"); deleteGroup("desk"); deleteUser("cat")`);
  expect(await returning('table-restore', { ...copy, includeSettings: true })).toEqual([
    'user cat',
    'group desk',
    'grant bob TABLE_READ dfs://copy/t',
  ]);
  expect(await returning('restore', metadata)).toEqual([
    'grant bob MEMBER desk',
    `grant bob TABLE_READ ${database}/t`,
  ]);
  await onData(`dropDatabase("${database}")`);
}, 300_000);

describe.each(WAYS_BACK.map((back, round) => ({ ...back, round })))('after $name', (back) => {
  const database = `dfs://round${back.round}`;
  const subjects = new Map<Way, Subject>();

  beforeAll(async () => {
    await createTable(database);
    for (const [at, way] of WAYS.entries()) {
      const it = new Subject(cluster.id, `user${back.round}_${at}`, database);
      subjects.set(way, it);
      await cluster.onLeader(`createUser("${it.name}", "${OLD}", NULL, ${way.isAdmin ?? false})
${way.give?.(it) ?? `grant("${it.name}", 0, "${it.table}")`}`);
      if (way.by === 'token')
        it.token = String(dictionary(await cluster.onLeader(`createAccessToken("${it.name}")`)).token);
      expect(await getsIn(it, way), `before ${way.name}`).toBe(true);
    }
    await back.save();
    for (const [way, it] of subjects) await way.change(it);
    await back.restore(database);
  }, 600_000);

  test.each(WAYS.map((way) => [way.name, way.stays ? 'works' : 'gives no access', way] as const))(
    '%s %s',
    async (_name, _result, way) => {
      const it = subjects.get(way) as Subject;
      const isRenewed = way.by === 'new password';
      const clusterId = back.isElsewhere ? other.id : cluster.id;
      if (isRenewed) await resetAccountPassword({ clusterId, name: it.name, password: LATER }, admin);
      expect(await getsIn(it, way, back, isRenewed ? LATER : OLD)).toBe(way.stays ?? false);
    },
  );
});
