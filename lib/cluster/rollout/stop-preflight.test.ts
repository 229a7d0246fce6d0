import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type LaunchStore, setLaunchStore } from '@/lib/cluster/installations/launch/store';
import { askingOnce } from '@/lib/core/async/answers';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import type { PreflightContext } from '@/lib/runs/action';
import { asInReviews } from '@/lib/testing/kept-answers';
import { localContext } from '@/lib/testing/local-host';
import { nodeOf } from '@/lib/testing/operations/known';
import { dirForFile } from '@/lib/testing/temp-dir';
import type { StopNodesArgs } from './args';
import { stopNodesPreflight, stopProcessPreflight } from './stop-preflight';

const answers = vi.hoisted(() => vi.fn(async () => false));
vi.mock('@/lib/cluster/installations/process/node-watch', () => ({ answers }));

const dir = realpathSync(dirForFile('restarting-'));
const work = `${dir}/server/clusterDemo`;
const agent = nodeOf('agent1', 'agent', dir);
const worker = nodeOf('datanode1', 'datanode', dir);
for (const name of ['data', 'config']) mkdirSync(`${work}/${name}`, { recursive: true });
writeFileSync(`${work}/config/agent.cfg`, '');
copyFileSync('/bin/sh', `${dir}/server/dolphindb`);
const none = async () => [];
setLaunchStore({ nodes: none, records: none, decisions: none } as unknown as LaunchStore);

/** Returns the function that ends the process. */
async function start({ role, port, alias }: typeof agent): Promise<() => Promise<unknown>> {
  const options = `-mode ${role} -home data -config config/agent.cfg -localSite h:${port}:${alias}`;
  const child = spawn(`${dir}/server/dolphindb`, ['-c', 'read x', 'x', ...options.split(' ')], { cwd: work });
  const exited = once(child, 'exit');
  onTestFinished(async () => void (child.kill() && (await exited)));
  await expect.poll(() => readFileSync(`/proc/${child.pid}/cmdline`, 'utf8')).toContain(alias);
  return async () => child.kill() && exited;
}

function context(after: (label?: string) => unknown = () => {}): PreflightContext {
  const { conn, ...base } = localContext();
  const exec: HostConnection['exec'] = (command, options) =>
    conn.exec(command, options).finally(() => after(options.label));
  const shared = asInReviews({ ...conn, exec });
  return {
    ...base,
    connect: async () => shared,
    plan: { stages: [] } as unknown as PreflightContext['plan'],
  };
}

const rules = (all: Finding[]): string[] => all.filter(forbids).map(({ rule }) => rule);

test.each(['list processes', 'inspect agent1'])(
  'a process that exits after “%s” blocks no stop',
  async (at) => {
    answers.mockResolvedValue(false);
    const end = await start(agent);
    const ctx = context((label) => label === at && end());
    expect(rules(await askingOnce(() => stopProcessPreflight(ctx, agent)))).toEqual([]);
  },
);

test.each([
  [agent, () => stopProcessPreflight(context(), agent)],
  [worker, () => stopNodesPreflight(context(), { nodes: [worker] } as StopNodesArgs)],
])('a node that responds without a process blocks a stop only if that lasts (%#)', async (node, check) => {
  answers.mockResolvedValue(true);
  expect(rules(await askingOnce(check))).toEqual(['LAUNCH-USER']);
  answers.mockResolvedValue(false).mockResolvedValueOnce(true);
  expect(rules(await askingOnce(check)), 'it came and went').toEqual([]);
  answers.mockResolvedValue(true).mockImplementationOnce(async () => Boolean(await start(node)));
  expect(rules(await askingOnce(check)), 'it came back').toEqual([]);
});
