import { beforeAll, expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { readHealthFacts } from '@/lib/health/facts';
import { sourcesOf } from '@/lib/health/health';
import { runProbe } from '@/lib/health/probes/rounds';
import { review } from '@/lib/operations/operation';
import { tableBackup } from '@/lib/table-backups/backup/operation';
import { offsiteCopy } from '@/lib/table-backups/offsite/copy';
import { scanTarget } from '@/lib/table-backups/offsite-storage/copies';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
import { refreshDatabases } from '@/lib/table-backups/policies/known-databases';
import { startScheduled } from '@/lib/table-backups/policies/start';
import { protectionOf } from '@/lib/table-backups/policies/state';
import { verifyPoint } from '@/lib/table-backups/scrub/verify-point';
import { anna } from '@/lib/testing/runs/plans';
import { addresses } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';
import { newPolicy } from '@/lib/testing/table-backups';
import { deployCluster, withWorld } from '@/lib/testing/world';
import { picker } from '../hand-built/random';
import { Model, PARTITIONS, sorted, split, TABLES } from './model';
import { ask, corrupt, DIRECTORY, rowsOf, VAULT, write } from './scene';
import { attempt, steps, verifyGoodPoints, type World } from './steps';
import { timeAndPlace } from './time-and-place';

const allSteps = { ...steps, ...timeAndPlace };
type Step = keyof typeof allSteps;

const seed = Number(process.env.BACKUP_MODEL_SEED ?? 1);
const rounds = Number(process.env.BACKUP_MODEL_ROUNDS ?? 1);
/** A round has every step once and these again, in random order. */
const OFTEN: Step[] = ['write', 'write', 'backUp', 'backUp', 'corrupt', 'wait'];
const CHANGED = 'BACKUP-DIRECTORY-CHANGED';
let world: World;

const onDisks = (command: string) =>
  Promise.all([DIRECTORY, VAULT].map((dir, host) => onHost(host, `d=${dir}; ${command}`)));

withWorld();
beforeAll(async () => {
  const spec = defaultHaSpec([{ name: 'P1', address: addresses[0] as string }], { computeNodesPerHost: 0 });
  const clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
  const location = { kind: 'host', hostId: `host-${addresses[1]}`, directory: VAULT } as const;
  const targetId = await saveTarget({ name: 'vault', location }, anna);
  const policyId = await newPolicy(clusterId, {
    directory: DIRECTORY,
    keepDaily: 2,
    offsiteTargetId: targetId,
  });
  world = { clusterId, policyId, targetId, directory: DIRECTORY, model: new Model(), pick: picker(seed) };
  for (const database of new Set(TABLES.map((table) => split(table).database)))
    await ask(`database("${database}", VALUE, 0..${PARTITIONS - 1})`);
  for (const table of TABLES) {
    const rows = world.model.newRows(8);
    await write(table, rows);
    world.model.write(table, rows);
  }
  return () => Promise.all([onHost(0, `rm -rf ${DIRECTORY}* /opt/fetched`), onHost(1, `rm -rf ${VAULT}`)]);
});

test('verifying a restore point repairs it from its off-site copy, and names what nothing can repair', async () => {
  const { clusterId, policyId, model } = world;
  await steps.backUp(world);
  await steps.copy(world);
  const verify = () => attempt(verifyPoint, { clusterId, pointId: model.backups[0]?.id ?? '' });
  await onHost(0, `rm -r ${DIRECTORY}/${policyId}/work`);
  await corrupt(0, DIRECTORY, '*/points/*/ticks/*/v.col', 0);
  await onHost(1, `mv ${VAULT} ${VAULT}.away`);
  expect(await verify()).toMatch(/RESTORE-POINT-DAMAGED.*v\.col: FAILED/);
  await onHost(1, `rm -rf ${VAULT}; mv ${VAULT}.away ${VAULT}`);
  expect(await verify()).toBe('succeeded');
  expect(await onHost(0, `ls ${DIRECTORY}/${policyId}`)).toBe('points');
});

test('unmounted disks show in Health and get no scheduled writes, until they are back', async () => {
  const { clusterId, policyId, targetId, model } = world;
  const shown = async () => {
    await runProbe('readiness', clusterId, false);
    const { problems } = sourcesOf(await readHealthFacts(clusterId, Date.now()));
    return problems.filter(({ key }) => key.includes('backup-damaged')).map(({ message }) => message.en);
  };
  await onDisks('mv $d $d.away; mkdir $d');
  await expect(startScheduled(tableBackup, { clusterId, policyId })).rejects.toThrow(CHANGED);
  const copy = { clusterId, targetId, pointId: model.backups[0]?.id ?? '' };
  await expect(startScheduled(offsiteCopy, copy)).rejects.toThrow(CHANGED);
  await expect(scanTarget({ id: targetId }, anna)).rejects.toThrow(CHANGED);
  expect(await shown()).toEqual(
    [DIRECTORY, VAULT].map((dir) => expect.stringMatching(`${dir} .* not be mounted`)),
  );
  await onDisks('rmdir $d && mv $d.away $d');
  expect(await shown()).toEqual([]);
});

test('a table that was created again needs a new backup, and replaced disks need one confirmation', async () => {
  const { clusterId, policyId, model } = world;
  const lacking = async () => (await protectionOf(clusterId)).databases.flatMap((each) => each.notBackedUp);
  await ask('dropTable(database("dfs://market"), "ticks")');
  await write(TABLES[0], model.live[TABLES[0]] ?? []);
  await refreshDatabases(clusterId);
  expect(await lacking()).toEqual(['ticks']);
  await onDisks('rm -r $d');
  await steps.backUp(world);
  await steps.copy(world);
  expect(await lacking()).toEqual([]);
  expect((await protectionOf(clusterId)).databases.map(({ offsite }) => offsite)).toEqual([
    'verified',
    'verified',
  ]);
  expect(
    (await review(tableBackup, { clusterId, policyId })).findings.filter(({ accept }) => accept),
  ).toEqual([]);
});

test(`whatever Deck shows as good restores to the model's rows, and no row is lost unasked (seed ${seed})`, async () => {
  const { model, pick } = world;
  const done: string[] = [];
  let proven = 0;
  async function take(step: Step) {
    done.push(step);
    await allSteps[step](world).catch((cause: unknown) => {
      throw new Error(`failed after: ${done.join(', ')}`, { cause });
    });
    for (const table of TABLES) {
      const rows = model.live[table];
      expect(await rowsOf(split(table).database, split(table).name), done.join()).toEqual(
        rows && sorted(rows),
      );
    }
  }
  await take('backUp');
  for (let round = 0; round < rounds; round++) {
    const left = [...(Object.keys(allSteps) as Step[]), ...OFTEN];
    while (left.length > 0) await take(left.splice(left.indexOf(pick(left)), 1)[0] as Step);
    proven += await verifyGoodPoints(world);
  }
  console.log(`${done.length} steps, ${proven} databases restored and compared`);
  expect(proven).toBeGreaterThan(0);
});
