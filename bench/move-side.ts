// One side of the move benchmark. `@/` is the checkout in the working directory, which may be the baseline.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { seconds } from '@/bench/measure';
import { benchData } from '@/bench/status-deck';
import { deployed } from '@/bench/status-deploy';
import { arrange, readyDraft } from '@/e2e/support/arrange';
import { until } from '@/e2e/support/poll';
import { gate } from '@/lib/cluster/rollout/round-steps';
import { moveDirectory } from '@/lib/operations/disks/move';
import { db } from '@/lib/platform/db/client';
import { startEngine } from '@/lib/runs/boot';
import { registerAction } from '@/lib/runs/registry';
import { stopEngine } from '@/lib/runs/shutdown';
import { beginAccepting } from '@/lib/testing/case';
import { onHost } from '@/lib/testing/ssh/sandbox';

export interface Times {
  down: number[];
  runs: number[];
}

const ROUNDS = Number(process.env.BENCH_ROUNDS ?? 3);
const DIRECTORIES = Math.ceil(Number(process.env.BENCH_FILES ?? 50_000) / 100);
const FILE_BYTES = 40_000;
const DISK = '/media/disk/bench';
/** The first path keeps leading to the volume. */
const FILES = `${DISK}/0/sample`;
const MOVE_MS = 1_800_000;

const { clusterId = '' } = await arrange(benchData(), readyDraft);
const { alias, host, port } = (await deployed(clusterId)).nodes.find(({ role }) => role === 'datanode')!;

async function move(round: number): Promise<void> {
  const input = { clusterId, alias, to: `${DISK}/${round}` };
  const id = await beginAccepting(moveDirectory, input, { userName: 'bench' });
  const ended = async () =>
    (await db().run.findFirst({ where: { id, endedAt: { not: null } }, omit: { plan: true } })) ?? undefined;
  const { status, error } = await until('the run is over', ended, MOVE_MS);
  if (status !== 'succeeded') throw new Error(`moving: ${status} ${JSON.stringify(error)}`);
}

function listens(): Promise<boolean> {
  const socket = connect(port, host);
  return once(socket, 'connect')
    .then(() => true)
    .catch(() => false)
    .finally(() => socket.destroy());
}

/** Returns for how many seconds the node's port is closed. */
async function downtime(): Promise<number> {
  while (await listens()) await sleep(50);
  return seconds(async () => {
    while (!(await listens())) await sleep(50);
  });
}

await startEngine();
await onHost(0, `mkdir -m 777 ${DISK}`);
await move(0);
await onHost(
  0,
  `set -e; for d in $(seq ${DIRECTORIES}); do mkdir -p ${FILES}/$d
head -c ${100 * FILE_BYTES} /dev/urandom | split -d -b ${FILE_BYTES} - ${FILES}/$d/; done; chown -R --reference=${DISK}/0 ${FILES}`,
);
// The worst case: the changes come too late for any pass before the stop.
const changingGate: typeof gate = {
  ...gate,
  async apply(ctx, round) {
    await onHost(0, `for f in ${FILES}/*/00; do head -c ${FILE_BYTES} /dev/urandom >$f; done`);
    await gate.apply(ctx, round);
  },
};
registerAction(changingGate);
const times: Times = { down: [], runs: [] };
for (let round = 1; round <= ROUNDS; round++) {
  await onHost(0, `rm -rf ${DISK}/*.deck-moved-*; sync -f ${DISK}`);
  const [down, run] = await Promise.all([downtime(), seconds(() => move(round))]);
  times.down.push(down);
  times.runs.push(run);
}
await stopEngine();
await onHost(0, `rm -rf ${DISK}`);
console.log(JSON.stringify(times));
process.exit(0);
