import { describe, expect, test } from 'vitest';
import { clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { openSession } from '@/lib/protocols/dolphindb/session';
import { planDeploy } from '@/lib/testing/case';
import { runPlan } from '@/lib/testing/run-plan';
import { addresses, deployInput, sandboxHosts } from '@/lib/testing/sandbox';
import { crash, onHost } from '@/lib/testing/ssh/sandbox';

/** Read-only actions, which are never skipped. */
const LOOKS = /^(check-host|prove-nodes|verify-cluster|compare-packages)/;

const connect = sandboxHosts(3);

/**
 * Returns everything that a deployment may have touched: the inode, time and size of every file except logs and
 * data, and every process with its start time.
 */
async function footprint(host: number): Promise<string> {
  const files = `find /opt/dolphindb -type f -not -path '*/log/*' -not -path '*/data/*' -not -name '*.nohup' -printf '%p %i %T@ %s\\n' | sort`;
  const processes = `for p in $(pgrep -f 'dolphindb.*-mode' | sort -n); do [ "$(readlink /proc/$p/exe)" = /opt/dolphindb/server/dolphindb ] && echo "$p $(cut -d' ' -f22 /proc/$p/stat)"; done; true`;
  return onHost(host, `${files}; ${processes}`);
}

const footprints = () => Promise.all(addresses.map((_, host) => footprint(host)));

describe('a deployment to three hosts', () => {
  test('ends with twelve nodes online and one leader', async () => {
    const outcome = await runPlan(planDeploy(deployInput()), { connect });
    expect(outcome.errors).toEqual([]);
    const session = await openSession({ host: addresses[0] as string, port: 8800 });
    const nodes = await clusterPerf(session);
    session.close();
    expect(nodes.filter(({ online }) => online)).toHaveLength(12);
    expect(nodes.filter(({ isLeader }) => isLeader)).toHaveLength(1);
  });

  test('skips all modifying steps when run again, and starts no process and writes no file', async () => {
    const before = await footprints();
    const outcome = await runPlan(planDeploy(deployInput()), { connect });
    expect(outcome.errors).toEqual([]);
    const changing = [...outcome.steps].filter(([key]) => !LOOKS.test(key));
    expect(new Set(changing.map(([, how]) => how))).toEqual(new Set(['skipped']));
    expect(changing).toHaveLength(21);
    expect(before[0]).toContain('/opt/dolphindb/.deck.json');
    expect(
      before[0]
        ?.trim()
        .split('\n')
        .filter((line) => /^\d+ \d+$/.test(line)),
    ).toHaveLength(4);
    expect(await footprints()).toEqual(before);
  });

  test('is rejected when another cluster is already installed there, and names that cluster', async () => {
    const before = await footprints();
    const outcome = await runPlan(planDeploy(deployInput({ id: 'c2', name: 'other' })), { connect });
    expect(outcome.errors).toHaveLength(3);
    expect(outcome.errors[0]).toMatchObject({
      code: 'DEPLOY-OCCUPIED',
      seen: expect.stringContaining('demo (c1)'),
    });
    expect(await footprints()).toEqual(before);
  });

  test('is rejected if the cluster config files differ, because the Raft group owns them after its first start', async () => {
    const input = deployInput();
    input.cluster.spec.nodeSettings.push({ name: 'logLevel', value: 'INFO' });
    const outcome = await runPlan(planDeploy(input), { connect });
    expect(outcome.errors).toHaveLength(3);
    expect(outcome.errors[0]).toMatchObject({
      code: 'DEPLOY-GROUP-OWNS',
      seen: expect.stringContaining('logLevel=INFO'),
    });
  });

  test('restarts only a crashed controller and data node when run again', async () => {
    const kill = (pattern: string) => crash(`pgrep -f '${pattern}'`);
    const before = await footprints();
    await onHost(2, `${kill('mode [c]ontroller')}; ${kill('[d]atanode3 ')}`);
    const outcome = await runPlan(planDeploy(deployInput()), { connect });
    expect(outcome.errors).toEqual([]);
    expect(outcome.steps.get('start-controller@10.0.0.82')).toBe('applied');
    const after = await footprints();
    expect(after.slice(0, 2)).toEqual(before.slice(0, 2));
    const kept = after[2]?.split('\n').filter((line) => before[2]?.includes(line));
    expect(kept?.filter((line) => /^\d+ \d+$/.test(line))).toHaveLength(2);
  });
});
