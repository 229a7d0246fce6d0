import { beforeAll, expect, test } from 'vitest';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { setSources } from '@/lib/cluster/records/sources';
import { allNodes } from '@/lib/cluster/rollout/steps';
import { parseLicence } from '@/lib/inventory/licences/parse';
import { candidateTerms, type LicenceTerms, sameTerms } from '@/lib/inventory/licences/terms';
import { loadedLicence } from '@/lib/protocols/dolphindb/licence';
import { openSession } from '@/lib/protocols/dolphindb/session';
import type { Plan } from '@/lib/runs/plan';
import { clusterContext, planDeploy, planStart } from '@/lib/testing/case';
import { createTable, rowsIn, untilAnswering } from '@/lib/testing/data';
import { allowedOperation } from '@/lib/testing/operate';
import { sha256 } from '@/lib/testing/packages';
import { mustRun, type Outcome, runPlan } from '@/lib/testing/run-plan';
import {
  addresses,
  consoleAccount,
  deployInput,
  everywhere,
  licenceFile,
  sandboxHosts,
  sandboxSpec,
} from '@/lib/testing/sandbox';
import { fault, onHost } from '@/lib/testing/ssh/sandbox';
import { keptName, licenceStages } from './plan';
import { type PredictedNode, predictLicence } from './predict';

const path = '/opt/dolphindb/server/dolphindb.lic';
const signature = () => licenceFile('enterprise').toString().split('\n').slice(1).join('\n');
const enterprise = () => licenceFile('enterprise').toString();
const client = 'Deck Sandbox Enterprise';
const files: Record<string, () => string> = {
  enterprise,
  better: () => `2044.06.30,128,32,60,${client},0,-1,,1\n${signature()}`,
  longer: () => `2045.06.30,128,32,60,${client},0,-1,,1\n${signature()}`,
  longest: () => `2046.06.30,128,32,60,${client},0,-1,,1\n${signature()}`,
};

let nodes: NodeArgs[];
const connect = sandboxHosts(3);
const spec = sandboxSpec({ computeNodes: 1 });
const lost = 1;
const lostAddress = () => addresses[lost] as string;
const context = () => clusterContext(deployInput({ spec }));

async function loaded({ address, port }: NodeArgs): Promise<LicenceTerms> {
  const session = await openSession({ host: address, port });
  try {
    return await loadedLicence(session);
  } finally {
    session.close();
  }
}

async function plan(name: keyof typeof files, at: string): Promise<Plan> {
  const text = files[name]?.() ?? '';
  const seen = await Promise.all(
    nodes.map(async (node): Promise<PredictedNode> => {
      const terms = await loaded(node).catch(() => undefined);
      return { ...node, ...(terms && { loaded: terms }) };
    }),
  );
  const terms = candidateTerms(
    parseLicence(Buffer.from(text)),
    seen.flatMap((node) => node.loaded ?? []),
  );
  const ways = new Map(predictLicence(seen, terms, new Date()).nodes.map(({ alias, way }) => [alias, way]));
  const base = { context: context(), licence: { id: String(name), sha256: sha256(text) }, terms, ways, at };
  const restarts = [...ways.values()].includes('restart');
  const restart = restarts ? (await allowedOperation({ spec, operation: 'restart' })).stages : [];
  const title = { en: '', zh: '' };
  return { version: 1, kind: 'licence', title, stages: licenceStages({ ...base, restart }) };
}

/** Recording needs the database, so this tests every step before it. */
const run = (planned: Plan): Promise<Outcome> =>
  runPlan(planned, { connect, beforeStage: (key) => key !== 'record-licence' });

const processes = () =>
  everywhere(
    'for p in $(pgrep -f "[d]olphindb.*-mode "); do echo "$p $(cut -d" " -f22 /proc/$p/stat)"; done; true',
  );

async function haveNow(name: keyof typeof files): Promise<boolean[]> {
  const wanted = parseLicence(Buffer.from(files[name]?.() ?? ''));
  return Promise.all(nodes.map(async (node) => sameTerms(await loaded(node), wanted)));
}

beforeAll(async () => {
  nodes = allNodes(context());
  await mustRun(planDeploy(deployInput({ spec })), { connect });
  setSources({
    packageFile: () => Promise.reject(new Error('not needed')),
    licenceContent: async (id) => Buffer.from(files[id]?.() ?? ''),
    consoleAccount,
  });
});

test('every node loads a larger licence without a restart, the old file and a link are kept, and a rerun skips the update', async () => {
  const target = '/opt/dolphindb/site.lic';
  await onHost(0, `mv ${path} ${target} && ln -s ${target} ${path}`);
  const before = await processes();
  const at = '2026-01-02T03:04:05.000Z';
  const planned = await plan('better', at);
  expect(planned.stages.map(({ key }) => key)).toEqual([
    'inspect-licence',
    'replace-licence',
    'update-licences',
    'verify-licences',
    'record-licence',
  ]);
  expect((await run(planned)).errors).toEqual([]);
  expect(await haveNow('better')).not.toContain(false);
  expect(await processes()).toEqual(before);
  expect(await onHost(0, `readlink ${path}`)).toBe(target);
  const again = await run(planned);
  expect(again.errors).toEqual([]);
  expect(again.steps.get('update-licences')).toBe('skipped');
  for (const [host] of addresses.entries())
    expect(
      await onHost(
        host,
        `sha256sum ${path.replace('dolphindb.lic', keptName(at))}; ls -A /opt/dolphindb/.deck`,
      ),
    ).toMatch(new RegExp(`^${sha256(enterprise())}(?!.*licence-)`, 's'));
});

test('an unresponsive node fails the run, the error lists each node’s licence status, and a resume completes it', async () => {
  const planned = await plan('longer', '2026-01-02T03:04:06.000Z');
  const frozen = nodes.find(({ alias }) => alias === 'datanode2') as NodeArgs;
  const signal = (name: string) => onHost(1, `kill -${name} $(pgrep -f 'localSite [^ ]*:datanode2 ')`);
  const { errors } = await runPlan(planned, {
    connect,
    async beforeStage(key) {
      if (key === 'update-licences') await signal('STOP');
      return true;
    },
  });
  expect(errors).toMatchObject([{ key: 'update-licences', code: 'LICENCE-ONLINE' }]);
  const lines = errors[0]?.seen.split('\n') ?? [];
  expect(lines.filter((line) => line.includes(': uses the new licence'))).toHaveLength(nodes.length - 1);
  expect(lines.find((line) => line.startsWith('datanode2:'))).not.toContain('new licence');
  await signal('CONT');
  expect(await loaded(frozen)).toMatchObject({ expiration: '2044-06-30' });
  const resumed = await run(planned);
  expect(resumed.errors).toEqual([]);
  expect(await haveNow('longer')).not.toContain(false);
});

test('if a host dies before the online update, starting its nodes and replanning completes the replacement', async () => {
  const planned = await plan('longest', '2026-01-02T03:04:07.000Z');
  const { errors } = await runPlan(planned, {
    connect,
    async beforeStage(key) {
      if (key === 'update-licences') await fault(lost, 'kill');
      return true;
    },
  });
  expect(errors).toMatchObject([{ key: 'update-licences', code: 'LICENCE-ONLINE' }]);
  const there = nodes.filter(({ address }) => address === lostAddress()).map(({ alias }) => alias);
  const without = (errors[0]?.seen.split('\n') ?? []).filter(
    (line) => !line.includes(': uses the new licence'),
  );
  expect(without.map((line) => line.split(':')[0]).sort()).toEqual([...there].sort());

  await fault(lost, 'start');
  await connect.again(lostAddress());
  const { cluster, hosts } = deployInput({ spec });
  expect((await runPlan(planStart({ cluster, hosts }), { connect })).errors).toEqual([]);
  // Starting the nodes is a newer run, so a resume is rejected after it.
  const again = await run(await plan('longest', '2026-01-02T03:04:08.000Z'));
  expect(again.errors).toEqual([]);
  expect(again.steps.get('verify-licences')).toBe('applied');
  expect(again.steps.has('update-licences')).toBe(false);
  expect([...again.steps].filter(([key]) => key.startsWith('replace-licence')).map(([, how]) => how)).toEqual(
    addresses.map(() => 'skipped'),
  );
  expect(await haveNow('longest')).not.toContain(false);
});

test('a stopped node stays stopped and loads the new licence when it starts', async () => {
  const asleep = nodes.find(({ alias }) => alias === 'datanode2') as NodeArgs;
  const operate = async (operation: 'stop' | 'start') => {
    const planned = await allowedOperation({ spec, operation, aliases: [asleep.alias] });
    expect((await runPlan(planned, { connect })).errors).toEqual([]);
  };
  await operate('stop');
  const planned = await plan('longer', '2026-01-02T03:04:09.000Z');
  expect((await run(planned)).errors).toEqual([]);
  await expect(loaded(asleep)).rejects.toMatchObject({ code: expect.stringMatching(/^DDB-/) });
  await operate('start');
  expect(await haveNow('longer')).not.toContain(false);
});

test('reverting to the old, smaller licence restarts the nodes, and they all load it', async () => {
  await createTable('dfs://kept');
  const planned = await plan('enterprise', '2026-01-02T03:04:10.000Z');
  expect(planned.stages.some(({ key }) => key === 'update-licences')).toBe(false);
  const before = await processes();
  expect((await run(planned)).errors).toEqual([]);
  expect(await haveNow('enterprise')).not.toContain(false);
  await untilAnswering();
  expect(await rowsIn('dfs://kept')).toBe(12);
  const after = (await processes()).join('\n').split('\n');
  expect(
    before
      .join('\n')
      .split('\n')
      .filter((each) => after.includes(each)),
  ).toEqual([]);
});
