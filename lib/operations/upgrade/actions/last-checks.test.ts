import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import * as hostFacts from '@/lib/cluster/installations/host-facts';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import * as openNode from '@/lib/cluster/installations/sessions/open-node';
import { sha256 } from '@/lib/core/hashes/sha256';
import { verifyCluster } from '@/lib/operations/deploy/verify-cluster';
import { markInstallation } from '@/lib/operations/take-over/mark-installation';
import * as nodes from '@/lib/protocols/dolphindb/nodes';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { zipOf } from '@/lib/testing/operations/known';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { ledArgs, nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { checkUpgradeHost } from './check-upgrade';
import { verifyUpgrade } from './verify-upgrade';

withDatabase();
afterEach(() => vi.restoreAllMocks());

const OLD = '3.00.2';
const NEW = '3.00.3';
const SOUND = { isOnline: true, runs: NEW, recorded: NEW, binary: 'new', licence: 'ours' };
let clusterId: string;
let dir: string;

beforeEach(async () => {
  clusterId = await newCluster();
  dir = dirForTest('deck-verify-');
});

/** Sets up a controller and a data node that differ from a sound cluster by `fault`. Returns the steps' arguments. */
function clusterWith(fault: Partial<typeof SOUND>) {
  const { isOnline, runs, recorded, binary, licence } = { ...SOUND, ...fault };
  const installed = { ...zipOf(recorded), binarySha256: sha256('new') };
  put(
    ownPathsOf(dir).marker,
    JSON.stringify({ cluster: { id: clusterId, name: 'demo' }, package: installed }),
  );
  put(pathsOf({ dir }).binary, binary);
  put(pathsOf({ dir }).licence, licence);
  const leader = { alias: 'c1', role: 'controller', online: true, isLeader: true };
  vi.spyOn(controllers, 'askControllers').mockResolvedValue({
    leader,
    nodes: [leader, { alias: 'dn1', role: 'datanode', online: isOnline }],
  });
  vi.spyOn(controllers.ControllerGuard.prototype, 'check').mockResolvedValue();
  vi.spyOn(controllers.ControllerGuard.prototype, 'complete').mockReturnValue(true);
  vi.spyOn(controllers, 'onLeaderInRun').mockResolvedValue({ expiration: '2099-01-01' });
  vi.spyOn(openNode, 'openNode').mockImplementation(async ({ alias }) => ({ alias, close() {} }));
  vi.spyOn(nodes, 'version').mockImplementation(async ({ alias }) => ({
    number: alias === 'c1' ? NEW : runs,
  }));
  return {
    ...ledArgs('dn1'),
    clusterId,
    clusterName: 'demo',
    dir,
    version: NEW,
    installations: [{ hostId: 'h1', address: 'h1', dir }],
    licenceSha256: sha256('ours'),
  };
}

const apply = (action, args): Promise<string> => outcome(action.apply({ ...atOnce(), clusterId }, args));

test.each([
  [{}, 'done'],
  [{ isOnline: false }, 'VERIFY-OFFLINE'],
  [{ runs: OLD }, 'VERIFY-VERSION'],
  [{ binary: 'old' }, 'UPGRADE-PROGRAMS'],
  [{ recorded: OLD }, 'UPGRADE-PROGRAMS'],
])('an upgrade that leaves %j ends with %s', async (fault, code) => {
  expect(await apply(verifyUpgrade, clusterWith(fault))).toBe(code);
});

test.each([
  [{}, 'done'],
  [{ isOnline: false }, 'VERIFY-OFFLINE'],
  [{ runs: OLD }, 'VERIFY-VERSION'],
  [{ licence: 'trial' }, 'VERIFY-LICENCE'],
])('a deployment that leaves %j ends with %s', async (fault, code) => {
  expect(await apply(verifyCluster, clusterWith(fault))).toBe(code);
});

test.each([
  ['', 'done'],
  ['JIT', 'UPGRADE-VARIANT'],
])('the check before an upgrade from the standard build to "%s" ends with %s', async (variant, code) => {
  vi.spyOn(hostFacts, 'quickFacts').mockResolvedValue({ missingTools: [], freeBytes: 1 });
  const args = { ...clusterWith({ recorded: OLD }), package: { ...zipOf(NEW), variant }, needBytes: 1 };
  expect(await apply(checkUpgradeHost, args)).toBe(code);
});

test.each([
  [NEW, 'done'],
  [OLD, 'TAKE-VERSION'],
])('a take-over records a version only if the node runs it: %s', async (runs, code) => {
  const args = { ...clusterWith({ runs, recorded: OLD }), node: nodeArgs('dn1'), package: zipOf(NEW) };
  expect(await apply(markInstallation, args)).toBe(code);
  expect(JSON.parse(readFileSync(ownPathsOf(dir).marker, 'utf8')).package.version).toBe(runs);
});
