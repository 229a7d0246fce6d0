import { beforeAll, expect, test } from 'vitest';
import { freshState } from '@/lib/cluster/observe/fresh';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { skippedWorkOf } from '@/lib/cluster/records/skipped-work';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { operations } from '@/lib/registry/kinds';
import { createRun } from '@/lib/runs/create';
import { quorumOf } from '@/lib/state/quorum';
import { createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { ended } from '@/lib/testing/runs/plans';
import { addresses, deployInput } from '@/lib/testing/sandbox';
import { fault, onHost, until } from '@/lib/testing/ssh/sandbox';
import { admin, beginAccepting, deployCluster, storeLicence, withWorld } from '@/lib/testing/world';
import { setBackupStore } from '../metadata-backup/backup-store';
import { backupRecords, lastCompleteBackup, listBackups } from '../metadata-backup/store';
import { planOf, review } from '../operation';

let clusterId: string;
let rows: number;
withWorld();
beforeAll(async () => {
  setBackupStore(backupRecords);
  const spec = defaultHaSpec(deployInput().cluster.spec.hosts, { computeNodesPerHost: 0 });
  clusterId = await deployCluster('demo', '/opt/dolphindb', spec);
  await untilAnswering();
  await createTable('dfs://kept');
  rows = await rowsIn('dfs://kept');
});

const stateNow = async () => freshState(await resolveCluster(clusterId));
const inputOf = (name: string, input: object) => operations[name].input.parse({ clusterId, ...input });
const blockers = async (name: string, input = {}) =>
  (await review(operations[name], inputOf(name, input))).findings.filter(forbids).map(({ rule }) => rule);
const skippedWork = async () => [...(await skippedWorkOf(clusterId)).values()].flat();

async function succeed(name: string, input = {}): Promise<void> {
  const { status, error } = await ended(await beginAccepting(operations[name], inputOf(name, input), admin));
  expect(status, `${name}: ${JSON.stringify(error)}`).toBe('succeeded');
}

test.each(['follower', 'leader'])(
  'a %s that is cut off from its peers does not count for the quorum',
  async (which) => {
    const { leader } = await until(async () => {
      const state = await stateNow();
      return state.leader && state.nodes.every(({ inContact }) => inContact === 'yes') && state;
    }, 'a sound cluster');
    const cut = (Number(leader.at(-1)) - 1 + Number(which === 'follower')) % 3;
    const own = { aliases: [`controller${cut + 1}`] };
    const other = { aliases: [`controller${((cut + 1) % 3) + 1}`] };
    const plan = await planOf(operations.stop, inputOf('stop', other));
    const peers = addresses.filter((_, at) => at !== cut).join();
    const drop = (hook: string, field: string) =>
      `add chain inet cut on_${hook} {type filter hook ${hook} priority 0;}; add rule inet cut on_${hook} ip ${field} {${peers}} drop`;
    await onHost(cut, `nft 'add table inet cut; ${drop('input', 'saddr')}; ${drop('output', 'daddr')}'`);
    try {
      const run = await ended(await createRun({ clusterId, kind: 'stop', plan, actor: admin }));
      expect(run.error).toMatchObject({ code: 'OPERATE-MAJORITY' });
      await until(async () => {
        const state = await stateNow();
        return state.hosts[cut].seenByPeers === 'no' && quorumOf(state).majority === 'yes';
      }, 'the cut');
      expect(await blockers('stop', other)).toEqual(['OPERATE-MAJORITY']);
      await succeed('stop', own);
    } finally {
      await onHost(cut, 'nft delete table inet cut');
    }
    await succeed('start', own);
  },
);

test('operations skip a lost host, and its part is done when it returns', async () => {
  try {
    await fault(2, 'poweroff');
    await until(async () => (await stateNow()).leader, 'a leader');
    await succeed('backup', { mode: 'running' });
    await succeed('licence', { licenceId: await storeLicence(), restart: 'rolling' });
    await succeed('stop');
    await succeed('start');
    expect(await rowsIn('dfs://kept')).toBe(rows);
  } finally {
    await fault(2, 'start');
  }
  const [{ id, places }] = await listBackups(clusterId);
  expect(await lastCompleteBackup(clusterId)).toBeUndefined();
  expect(await blockers('restore', { id, what: ['metadata'] })).toContain('RESTORE-HOSTS');
  await expect(onHost(0, `sh ${places[0].path}/restore.sh`)).rejects.toThrow('partial');

  const hold = '/opt/dolphindb/.deck/hold';
  await onHost(2, `touch ${hold}`);
  const missed = await skippedWork();
  expect(missed.map(({ operation }) => operation)).toEqual(['backup', 'licence', 'start']);
  for (const { operation, input } of missed) await succeed(operation, input);
  expect(await skippedWork()).toEqual([]);
  await onHost(2, `test ! -e ${hold}`);
  expect(await lastCompleteBackup(clusterId)).toBeDefined();
  expect(await rowsIn('dfs://kept')).toBe(rows);
});
