// @needs hosts=0
import { linkSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import * as launches from '@/lib/cluster/installations/launch/records';
import * as watchdogs from '@/lib/cluster/installations/launch/watchdogs';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as files from '@/lib/cluster/revisions/read-files';
import * as cluster from '@/lib/cluster/rollout/gather-facts';
import { AppError } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { db } from '@/lib/platform/db/client';
import { soundState } from '@/lib/state/layout';
import { hosts } from '@/lib/testing/hosts';
import { localCluster, put } from '@/lib/testing/local-cluster';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { planOf } from '@/lib/testing/runs/plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { leaveMaintenance } from './leave';
import { lockNodes } from './lock';
import { recordMaintenance } from './record';
import { requireUnlocked } from './require-unlocked';
import { requireMaintenanceRole } from './role';

withDatabase();
afterEach(async () => {
  vi.restoreAllMocks();
  await db().cluster.updateMany({ data: { deployedAt: null } });
});

const spec = defaultHaSpec(hosts(1), { controllers: 1, ha: false });
const terms = { hours: 1, reason: '', wasStopped: false, isOutage: false };
const down = { hostId: 'local', phase: 'down', terms };

async function inMaintenance() {
  const made = await localCluster(spec);
  await recordMaintenance.apply({ clusterId: made.id }, down);
  return made;
}

test.each([
  ['operator', 'done'],
  ['viewer', 'AUTH-FORBIDDEN'],
  [undefined, 'AUTH-FORBIDDEN'],
])('with the role %s on the host’s other cluster, a maintenance ends with %s', async (role, code) => {
  const own = await localCluster(spec);
  const other = await localCluster(spec);
  const access = { clusters: { [own.id]: 'operator', ...(role && { [other.id]: role }) } };
  const plan = planOf({ steps: [{ key: 'record', action: recordMaintenance.name, args: down }] });
  expect(await outcome(requireMaintenanceRole(access, own.id, plan))).toBe(code);
});

test.each([
  [false, 'done'],
  [true, 'HOST-IN-MAINTENANCE'],
])('if the executable is locked (%s), the check for a lock ends with %s', async (isLocked, code) => {
  const { id, installations } = await inMaintenance();
  if (isLocked) put(`${pathsOf(installations[0]).binary}.deck-maintenance`, '755');
  vi.spyOn(files, 'onHost').mockImplementation((_, work) => work(localHost()));
  expect(await outcome(requireUnlocked(id))).toBe(code);
});

test.each([
  [undefined, []],
  ['SSH-UNREACHABLE', ['MAINTENANCE-HOST-DOWN']],
  ['SSH-HOST-KEY-CHANGED', ['SSH-HOST-KEY-CHANGED']],
])('if the connection fails with %s, leaving is blocked by %j', async (code, rules) => {
  const made = await inMaintenance();
  vi.spyOn(cluster, 'operateFacts').mockResolvedValue({ leader: null, controllersUp: [], online: [] });
  vi.spyOn(files, 'onHost').mockImplementation(async (_, work) => {
    if (code) throw new AppError(code, { en: 'No connection.', zh: '无法连接。' });
    return work(localHost());
  });
  const input = { clusterId: made.id, host: 'local' };
  const facts = await leaveMaintenance.gatherFacts(made, input);
  const findings = leaveMaintenance.validate({ cluster: made, state: soundState(spec), input, facts });
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});

test.each([
  ['nothing', undefined, []],
  ['supervisord', { supervision: {} }, [{ rule: 'MAINTENANCE-NOT-HELD', accept: 'read' }]],
])('the review of a shared executable that %s starts at boot', async (_, found, expected) => {
  const node = { ...nodeArgs('a1', 'agent'), dir: dirForTest('deck-lock-') };
  put(pathsOf(node).binary, 'binary');
  linkSync(pathsOf(node).binary, `${node.dir}/shared`);
  vi.spyOn(launches, 'inspectNode').mockResolvedValue(found);
  vi.spyOn(watchdogs, 'jobsOf').mockResolvedValue([]);
  const ctx = { ...localContext(), runId: undefined };
  expect(await lockNodes.preflight(ctx, { ...node, launched: [node] })).toMatchObject(expected);
});
