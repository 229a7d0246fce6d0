// @needs hosts=1

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { explainLog } from '@/lib/cli/explain-logs';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { planDeploy, planStart, planStop } from '@/lib/testing/case';
import { runPlan } from '@/lib/testing/run-plan';
import { addresses, deployInput, emptyHosts, sandboxHosts } from '@/lib/testing/sandbox';
import { onHost } from '@/lib/testing/ssh/sandbox';

const connect = sandboxHosts(1);
const [address = ''] = addresses;

afterEach(() => emptyHosts());

/** Returns the output of `deck explain` for all logs of a cluster with this many nodes. */
async function explained(nodes: number) {
  const found = (await onHost(0, 'find /opt/dolphindb*/ -name "*.log" -size +0')).split('\n');
  expect(found.length).toBeGreaterThanOrEqual(nodes);
  const folder = mkdtempSync(join(tmpdir(), 'deck-logs-'));
  try {
    const files = found.map((_, at) => join(folder, `${at}.log`));
    for (const [at, file] of files.entries()) writeFileSync(file, `${await onHost(0, `cat ${found[at]}`)}\n`);
    const logs = await Promise.all(files.map(explainLog));
    expect(logs.flatMap(({ unreadable }) => unreadable ?? [])).toEqual([]);
    return logs.flatMap(({ troubles }) => troubles);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test('deploys a single-controller cluster to a host whose node address differs from its SSH address', async () => {
  const forNodes = address.replace(/\d+$/, '180');
  const device = await onHost(0, `ip -o -4 address show to ${address} | awk '{print $2}'`);
  await onHost(0, `ip address add ${forNodes}/24 dev ${device}`);
  try {
    const spec = defaultHaSpec([{ name: 'P1', address: forNodes }], { ha: false });
    const input = { ...deployInput({ spec }), hosts: [{ id: `host-${address}`, address: forNodes }] };
    const outcome = await runPlan(planDeploy(input), { connect });
    expect(outcome.errors).toEqual([]);
    expect(outcome.log.at(-1)).toContain(`${spec.nodes.length} of ${spec.nodes.length} nodes online`);
  } finally {
    await onHost(0, `ip address del ${forNodes}/24 dev ${device}`);
  }
});

test('stopping a cluster leaves no processes, it can be started again, and a repeated stop or start is skipped', async () => {
  const input = deployInput({ spec: defaultHaSpec([{ name: 'P1', address }], { ha: false }) });
  expect((await runPlan(planDeploy(input), { connect })).errors).toEqual([]);
  const stop = () => runPlan(planStop(input), { connect });
  expect((await stop()).errors).toEqual([]);
  expect(await onHost(0, "pgrep -fc '[d]olphindb.*-mode ' || true")).toBe('0');
  expect(new Set((await stop()).steps.values())).toEqual(new Set(['skipped']));
  expect((await runPlan(planStart(input), { connect })).errors).toEqual([]);
  const again = await runPlan(planStart(input), { connect });
  expect([...again.steps].filter(([key, how]) => !key.startsWith('prove-') && how !== 'skipped')).toEqual([]);
  expect(await explained(input.cluster.spec.nodes.length)).toEqual([]);
});

test('three controllers on one host run from three directories, and a second run finds each of them', async () => {
  const spec = defaultHaSpec([{ name: 'P1', address }], { ha: true });
  const input = deployInput({ spec });
  const outcome = await runPlan(planDeploy(input), { connect });
  expect(outcome.errors).toEqual([]);
  const again = await runPlan(planDeploy(input), { connect });
  expect(again.errors).toEqual([]);
  expect([...again.steps].filter(([key, how]) => key.startsWith('start-') && how !== 'skipped')).toEqual([]);
  expect(await explained(input.cluster.spec.nodes.length)).toEqual([]);
  const where = "for p in $(pgrep -f 'mode [c]ontroller'); do readlink /proc/$p/exe; done | sort";
  expect(await onHost(0, where)).toBe(
    [1, 2, 3].map((n) => `/opt/dolphindb_${n}/server/dolphindb`).join('\n'),
  );
});
