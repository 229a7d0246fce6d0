// @needs hosts=0
// Follows the advice to end or continue a process by hand, on shells that look like nodes.
import { execSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import * as backups from '@/lib/cluster/backup-files/files';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { processesOf, processOf } from '@/lib/cluster/installations/process/processes';
import { stillRunning, terminate } from '@/lib/cluster/installations/process/terminate';
import { requireStopped } from '@/lib/cluster/installations/replacement-state';
import { nodesIn } from '@/lib/cluster/records/layout';
import { stopController } from '@/lib/cluster/rollout/stop-process';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { traceError } from '@/lib/health/support/trace-errors';
import { leaveSites } from '@/lib/operations/scaling/site-actions';
import { db } from '@/lib/platform/db/client';
import { atOnce } from '@/lib/testing/at-once';
import { localCluster } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { withDatabase } from '@/lib/testing/runs/with-database';

withDatabase();
afterEach(() => db().cluster.deleteMany());

const stateOf = (pid: number) => /^State:\s+(\w)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];

async function suspend(pid: number): Promise<void> {
  process.kill(pid, 'SIGSTOP');
  onTestFinished(() => void spawnSync('sh', ['-c', `kill -CONT ${pid}`]));
  await expect.poll(() => stateOf(pid)).toBe('T');
}

async function scene() {
  const cluster = await localCluster(defaultHaSpec([{ name: 'P1', address: '127.0.0.1' }]));
  const [at] = cluster.installations;
  const ctx = atOnce(cluster.id);
  const { pid } = (await processesOf(ctx, at)).find(({ mode }) => mode === 'controller');
  return { cluster, at, ctx, pid, node: nodesIn(at).find(({ role }) => role === 'controller') };
}

test('a stop resumes after the printed command has ended a controller that never exits', async () => {
  const { cluster, at, ctx, node } = await scene();
  const { args } = await processOf(ctx, node);
  await cluster.stop();
  const { binary, work } = pathsOf(at);
  const stuck = spawn(binary, ['-c', 'trap "" TERM; echo; read line', ...args.slice(args.indexOf('-mode'))], {
    cwd: work,
  });
  onTestFinished(() => void stuck.kill('SIGKILL'));
  await once(stuck.stdout, 'data');
  await terminate(ctx, [await processOf(ctx, node)]);
  expect(await stopController.check(ctx, { node })).toBe('needed');
  execSync(/“(kill .*?)”/.exec(stillRunning(node, stuck.pid, '').detail.remedy.en)[1]);
  await expect.poll(() => stopController.check(ctx, { node })).toBe('done');
});

test('a suspended node continues after the printed command', async () => {
  const { node, pid } = await scene();
  await suspend(pid);
  execSync(/run: (.*)/.exec(traceError(node, pid, { result: 'held', text: '' }).detail.remedy.en)[1]);
  await expect.poll(() => stateOf(pid)).toBe('S');
});

test.each([
  ['UPGRADE-RUNNING', requireStopped],
  ['BACKUP-RUNNING', backups.requireStopped],
  ['SETUP-SITES-RUNNING', (ctx, at) => leaveSites.apply(ctx, { ...at, ports: {} })],
])('a run gets past %s once the listed processes are stopped', async (code, step) => {
  const { ctx, at } = await scene();
  const error = await step(ctx, at).catch((thrown) => thrown);
  expect(error.code).toBe(code);
  for (const { pid } of await processesOf(ctx, at)) {
    expect(error.detail.seen).toContain(String(pid));
    process.kill(pid, 'SIGTERM');
  }
  await expect.poll(() => outcome(step(ctx, at))).toBe('done');
});

test('a node in a loop stays down if the loop is ended first', async () => {
  const { cluster, ctx, at } = await scene();
  await cluster.stop();
  const start = `${pathsOf(at).binary} -c 'echo $$; read line' -mode controller`;
  const loop = spawn('sh', ['-c', `while ${start} || [ $? -gt 128 ]; do :; done`]);
  onTestFinished(() => void loop.stdin.end());
  const pid = Number(String((await once(loop.stdout, 'data'))[0]));
  // It would otherwise exit by itself when the loop's input closes.
  await suspend(pid);
  loop.kill();
  await once(loop, 'exit');
  expect(await outcome(requireStopped(ctx, at))).toBe('UPGRADE-RUNNING');
  for (const signal of ['SIGTERM', 'SIGCONT']) process.kill(pid, signal);
  await expect.poll(() => outcome(requireStopped(ctx, at))).toBe('done');
});
