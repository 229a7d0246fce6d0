import { beforeAll, expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { saveTarget } from '@/lib/table-backups/offsite-storage/targets';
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

type Step = keyof typeof steps;

const seed = Number(process.env.BACKUP_MODEL_SEED ?? 1);
const rounds = Number(process.env.BACKUP_MODEL_ROUNDS ?? 1);
/** A round has every step once and these again, in random order. */
const OFTEN: Step[] = ['write', 'write', 'backUp', 'backUp', 'corrupt', 'wait'];
let world: World;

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
  world = { clusterId, policyId, targetId, model: new Model(), pick: picker(seed) };
  for (const database of new Set(TABLES.map((table) => split(table).database)))
    await ask(`database("${database}", VALUE, 0..${PARTITIONS - 1})`);
  for (const table of TABLES) {
    const rows = world.model.newRows(8);
    await write(table, rows);
    world.model.write(table, rows);
  }
  return () => Promise.all([onHost(0, `rm -rf ${DIRECTORY} /opt/fetched`), onHost(1, `rm -rf ${VAULT}`)]);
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

test(`whatever Deck shows as good restores to the model's rows, and no row is lost unasked (seed ${seed})`, async () => {
  const { model, pick } = world;
  const done: string[] = [];
  let proven = 0;
  async function take(step: Step) {
    done.push(step);
    await steps[step](world).catch((cause: unknown) => {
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
    const left = [...(Object.keys(steps) as Step[]), ...OFTEN];
    while (left.length > 0) await take(left.splice(left.indexOf(pick(left)), 1)[0] as Step);
    proven += await verifyGoodPoints(world);
  }
  console.log(`${done.length} steps, ${proven} databases restored and compared`);
  expect(proven).toBeGreaterThan(0);
});
