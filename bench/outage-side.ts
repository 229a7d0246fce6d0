// One side of the outage benchmark. `@/` is the checkout in the working directory, which may be the baseline.

import { benchData } from '@/bench/status-deck';
import { deployed } from '@/bench/status-deploy';
import { arrange, readyDraft } from '@/e2e/support/arrange';
import { until } from '@/e2e/support/poll';
import { reviewOperation, startOperation } from '@/lib/change-control/start';
import { askControllers } from '@/lib/cluster/installations/sessions/controllers';
import { freshState } from '@/lib/cluster/observe/fresh';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { controllersOf } from '@/lib/cluster/records/layout';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { tokensOf } from '@/lib/core/findings/consent';
import { db } from '@/lib/platform/db/client';
import { startEngine } from '@/lib/runs/boot';
import { cancelRun } from '@/lib/runs/cancel';
import { stopEngine } from '@/lib/runs/shutdown';
import { fault, onHost, sandboxHost } from '@/lib/testing/ssh/sandbox';
import type { Period } from './counter/log';
import { createTables } from './sample-tables';

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3);
const WAIT_MS = 300_000;
const actor = { userName: 'bench' };

const { clusterId = '' } = await arrange(benchData(), readyDraft);
const dataNodes = (await deployed(clusterId)).nodes.filter(({ role }) => role === 'datanode');
const { host, port } = dataNodes[0]!;
await createTables(`${host}:${port}`, (await consoleAccount(clusterId, [{ address: host }])).password);
await startEngine();
const cluster = await resolveCluster(clusterId);

// The leader's host stays sound, so that no election is timed.
const { leader } = await askControllers(controllersOf(cluster));
const [dead = 0, other = 0] = [0, 1, 2].filter((index) => sandboxHost(index) !== leader?.host);
const { alias } = dataNodes.find((node) => node.host === sandboxHost(other))!;

/** Does what `deck restart` does, and cancels the run at its first step, so that the node still hangs. */
async function repair(): Promise<Period[]> {
  const intent = { kind: 'restart' as const, input: { clusterId, aliases: [alias], startAgents: true } };
  const from = Date.now();
  const { findings, word } = await reviewOperation(intent, actor);
  const reviewed = Date.now();
  const consent = { accepted: tokensOf(findings), word };
  const started = await startOperation({ ...intent, consent }, actor);
  const queued = Date.now();
  if (started.state !== 'started') throw new Error('The restart waits.');
  const { runId } = started;
  const begun = async () =>
    (await db().runStep.aggregate({ where: { runId }, _min: { startedAt: true } }))._min.startedAt ??
    undefined;
  const to = Number(await until('the first step begins', begun, WAIT_MS));
  await cancelRun({ runId, actor });
  const hasEnded = async () => (await db().run.count({ where: { id: runId, endedAt: { not: null } } })) > 0;
  await until('the run is over', hasEnded, WAIT_MS);
  return [
    { name: 'review', from, to: reviewed },
    { name: 'start', from: reviewed, to: queued },
    { name: 'until the first step', from: queued, to },
    { name: 'total', from, to },
  ];
}

// Unlike a power cut, this leaves Deck's kernel no way to learn that the host is gone.
await fault(dead, 'drop');
await onHost(other, `kill -STOP $(pgrep -f 'localSite [^ ]*:${alias} ')`);
// Deck advises the restart once the leader has dropped the nodes.
const areDropped = async (): Promise<boolean> => {
  const view = await askControllers(controllersOf(cluster));
  const failed = view.nodes.filter((node) => node.alias === alias || node.host === sandboxHost(dead));
  return view.leader !== null && failed.every(({ online, role }) => !online || role === 'controller');
};
await until('the leader drops the nodes', areDropped, WAIT_MS);
// A running Deck has tried the node by now, and with that made its occasional test for TLS.
await freshState(cluster);
const timed: Period[] = [];
for (let round = 0; round < ROUNDS; round++) timed.push(...(await repair()));
await stopEngine();
await fault(dead, 'undrop');
console.log(JSON.stringify(timed));
process.exit(0);
