import { afterEach, expect, test, vi } from 'vitest';
import { writeMarker } from '@/lib/cluster/installations/marker';
import { pathsOf } from '@/lib/cluster/installations/paths';
import * as leader from '@/lib/cluster/installations/sessions/controllers';
import * as sessions from '@/lib/cluster/installations/sessions/open-node';
import { awaitAgents } from '@/lib/cluster/rollout/await-agents';
import { awaitLeader } from '@/lib/cluster/rollout/await-leader';
import * as scripts from '@/lib/cluster/rollout/await-scripts';
import * as service from '@/lib/cluster/rollout/in-service';
import { ready } from '@/lib/cluster/rollout/round-steps';
import { sha256 } from '@/lib/core/hashes/sha256';
import { verifyUpgrade } from '@/lib/operations/upgrade/actions/verify-upgrade';
import * as calls from '@/lib/protocols/dolphindb/nodes';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { verifyCluster } from './verify-cluster';

withDatabase();
afterEach(() => void vi.restoreAllMocks());

const version = '3.00.2';
const steps = { verifyCluster, verifyUpgrade, ready, awaitLeader, awaitAgents };

async function run(step: keyof typeof steps, { offline = '', old = '', leaders = ['c1'], licence = 'new' }) {
  const at = { hostId: 'h1', address: 'h1', dir: dirForTest('deck-verify-') };
  const clusterId = await newCluster();
  const ctx = atOnce(clusterId);
  put(pathsOf(at).licence, licence);
  put(pathsOf(at).binary, 'binary');
  const pkg = { fileName: 'p.zip', version, variant: '', sha256: '', binarySha256: sha256('binary') };
  await writeMarker(ctx, at.dir, { cluster: { id: clusterId, name: 'demo' }, package: pkg });
  const controllers = ['c1', 'c2'].map((alias) => ({ ...nodeArgs(alias, 'controller'), ...at }));
  const nodes = [nodeArgs('a1', 'agent'), nodeArgs('d1')].map((node) => ({ ...node, ...at }));
  vi.spyOn(leader, 'askControllers').mockResolvedValue({
    leader: controllers.find(({ alias }) => alias === leaders[0]),
    controllers: controllers.map((node) => ({ ...node, reachable: true })),
    nodes: [...controllers, ...nodes].map(({ alias }) => ({
      alias,
      online: alias !== offline,
      isLeader: leaders.includes(alias),
    })),
  });
  vi.spyOn(leader, 'onLeaderInRun').mockResolvedValue({ expiration: '2099.01.01' });
  vi.spyOn(scripts, 'awaitScripts').mockResolvedValue();
  vi.spyOn(service, 'stillLoading').mockResolvedValue([]);
  vi.spyOn(sessions, 'openNode').mockImplementation(async ({ alias }) => ({ alias, close() {} }));
  vi.spyOn(calls, 'version').mockImplementation(async ({ alias }) => ({
    number: alias === old ? '3.00.1' : version,
  }));
  const args = { clusterId, controllers, nodes, version, licenceSha256: sha256('new'), installations: [at] };
  return outcome(steps[step].apply(ctx, args));
}

test.each([
  ...(['verifyCluster', 'verifyUpgrade'] as const).flatMap((step) => [
    [step, {}, 'done'],
    [step, { offline: 'd1' }, 'VERIFY-OFFLINE'],
    [step, { leaders: [] }, 'VERIFY-OFFLINE'],
    [step, { leaders: ['c1', 'c2'] }, 'VERIFY-OFFLINE'],
    [step, { old: 'd1' }, 'VERIFY-VERSION'],
    [step, { old: 'c2' }, 'VERIFY-VERSION'],
  ]),
  ['verifyCluster', { licence: 'trial' }, 'VERIFY-LICENCE'],
  ['ready', {}, 'done'],
  ['ready', { old: 'd1' }, 'VERIFY-VERSION'],
  ['awaitLeader', {}, 'done'],
  ['awaitLeader', { leaders: [] }, 'DEPLOY-NO-LEADER'],
  ['awaitAgents', {}, 'done'],
  ['awaitAgents', { offline: 'a1' }, 'DEPLOY-AGENT-OFFLINE'],
])('%s with %j ends with %s', async (step, fault, code) => {
  expect(await run(step, fault)).toBe(code);
});
