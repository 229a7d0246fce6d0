// Deck without its pages: database, engine, actions, and the upgrade page's calls, served over IPC. The parent
// kills it.
// argv: CLUSTER_ID CALLS_JSON

import { createReadStream } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { ClusterSpec, type NodeSpec } from '@/lib/core/topology/spec';
import { acceptUpload } from '@/lib/inventory/packages/packages';
import { receiveFile } from '@/lib/inventory/packages/receive';
import { deploy } from '@/lib/operations/deploy/operation';
import { begin } from '@/lib/operations/operation';
import { nodes } from '@/lib/operations/scaling/operation';
import { wireSources } from '@/lib/operations/shared/sources';
import { operate } from '@/lib/operations/start-stop/operation';
import { continueUpgrade } from '@/lib/operations/upgrade/continue';
import { end } from '@/lib/operations/upgrade/end';
import { finalize } from '@/lib/operations/upgrade/finalize';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { getUpgrade } from '@/lib/operations/upgrade/queries';
import { rollback } from '@/lib/operations/upgrade/rollback';
import { db } from '@/lib/platform/db/client';
import { allActions } from '@/lib/registry/actions';
import { registerOperations } from '@/lib/registry/register';
import { startEngine } from '@/lib/runs/boot';
import { cancelRun } from '@/lib/runs/cancel';
import { getRunView } from '@/lib/runs/queries';
import { registerAction } from '@/lib/runs/registry';
import { resumeRun } from '@/lib/runs/resume';
import { json } from '@/lib/runs/store';
import { beginAccepting } from '@/lib/testing/case';
import { NO_OPTIONS } from '@/lib/testing/no-options';
import { keepPublicPassword } from '@/lib/testing/public-password';
import { Breakpoints, type RunStages, type Stop } from './breakpoints.ts';
import type { RunSnapshot, UpgradeSnapshot } from './deck.ts';

const [clusterId = '', calls = '{}'] = process.argv.slice(2);
const anna = { userName: 'admin' };
const tell = (message: object) => process.send?.(message);

async function stagesOf(runId: string): Promise<RunStages> {
  const { stages } = await getRunView(runId);
  return {
    stages: stages.map(({ key, steps }) => ({
      key,
      steps: steps.map((step) => ({
        key: step.key,
        ...(step.host && { host: step.host }),
        done: step.status === 'succeeded' || step.status === 'skipped',
      })),
    })),
  };
}

const breakpoints = new Breakpoints(
  (reached) => tell({ reached }),
  stagesOf,
  JSON.parse(calls) as Record<string, number>,
);

const newest = { where: { clusterId }, orderBy: { createdAt: 'desc' } } as const;
const newestRun = async () => (await db().run.findFirstOrThrow(newest)).id;
const which = async () => ({ clusterId, upgradeId: (await db().upgrade.findFirstOrThrow(newest)).id });

async function runSnapshot(runId: string): Promise<RunSnapshot> {
  const { id, status, error, stages } = await getRunView(runId);
  const failed = stages.find(({ steps }) => steps.some((step) => step.status === 'failed'));
  return {
    id,
    status,
    ...(error && { code: error.code, seen: [error.text.en, error.seen].filter(Boolean).join('\n') }),
    ...(failed && { failedIn: failed.key }),
    stages: stages.map(({ key, steps }) => ({
      key,
      steps: steps.map(({ key: step, host, startedAt, endedAt }) => ({
        key: step,
        ...(host && { host }),
        ...(startedAt && { startedAt }),
        ...(endedAt && { endedAt }),
      })),
    })),
  };
}

async function snapshot(): Promise<UpgradeSnapshot> {
  const { view } = await getUpgrade(await which());
  return {
    state: view.state,
    offers: view.offers,
    backupId: view.backupId,
    run: await runSnapshot(await newestRun()),
  };
}

/** Deploys without compute nodes, because an upgrade treats them like data nodes. */
async function deployed(): Promise<string> {
  const found = await db().cluster.findUniqueOrThrow({ where: { id: clusterId } });
  const spec = ClusterSpec.parse(found.spec);
  const nodes = spec.nodes.filter(({ role }) => role !== 'computenode');
  await db().cluster.update({ where: { id: clusterId }, data: { spec: json({ ...spec, nodes }) } });
  await keepPublicPassword(clusterId);
  return begin(deploy, { clusterId, until: 'start', options: NO_OPTIONS }, { accepted: [] }, anna);
}

async function nodesNow(): Promise<NodeSpec[]> {
  const { spec } = await db().cluster.findUniqueOrThrow({ where: { id: clusterId } });
  return ClusterSpec.parse(spec).nodes;
}

const methods: Record<string, (argument: string) => Promise<unknown>> = {
  deploy: deployed,
  run: runSnapshot,
  snapshot,
  async addPackage(file) {
    const body = Readable.toWeb(createReadStream(file)) as ReadableStream<Uint8Array>;
    return acceptUpload(await receiveFile(body, undefined), path.basename(file), anna);
  },
  begin: (packageId) => beginAccepting(upgrade, { clusterId, packageId, method: 'own' }, anna),
  beginRolling: (packageId) => beginAccepting(upgrade, { clusterId, packageId, method: 'rolling' }, anna),
  end: async () => beginAccepting(end, await which(), { ...anna, role: 'administrator' }),
  retry: async () => resumeRun({ runId: await newestRun(), actor: anna }),
  continue: async () => beginAccepting(continueUpgrade, await which(), anna),
  cancel: async () => cancelRun({ runId: await newestRun(), actor: anna }),
  rollBack: async () => begin(rollback, await which(), { accepted: [] }, anna),
  rollBackAccepting: async () => beginAccepting(rollback, await which(), anna),
  finalize: async () => beginAccepting(finalize, await which(), anna),
  start: () => beginAccepting(operate('start'), { clusterId }, anna),
  /** Removes a host permanently, and recreates its controller on a host without one. */
  async leaveHost(address) {
    const all = await nodesNow();
    const remove = all.filter(({ host }) => host === address);
    const led = all.flatMap(({ role, host }) => (role === 'controller' ? [host] : []));
    const free = all.find(({ host }) => !led.includes(host))?.host;
    const add = remove.flatMap((node) =>
      node.role === 'controller' && free ? [{ ...node, alias: 'controller9', host: free }] : [],
    );
    const request = {
      clusterId,
      hosts: [],
      add,
      remove: remove.map(({ alias }) => alias),
      start: true,
      note: '',
    };
    return beginAccepting(nodes, { ...request, restart: 'rolling' }, anna);
  },
  nodes: nodesNow,
  async arm(stops) {
    breakpoints.arm(JSON.parse(stops) as Stop[]);
  },
  async go() {
    breakpoints.go();
  },
  calls: async () => breakpoints.calls,
};

process.on('message', async ({ id, method, argument }: { id: number; method: string; argument: string }) => {
  try {
    tell({ id, value: (await methods[method]?.(argument)) ?? null });
  } catch (error) {
    const { code, message, detail } = error as { code?: string; message: string; detail?: { seen?: string } };
    tell({ id, error: [code, message, detail?.seen].filter(Boolean).join(': ') });
  }
});
process.on('disconnect', () => process.exit(0));

wireSources();
registerOperations();
for (const action of allActions) registerAction(breakpoints.wrap(action));
await startEngine();
tell({ ready: true });
