// Fails a first deployment in each phase, corrects the draft and deploys again. Test files choose the layouts.

import { afterEach, beforeAll, expect, test } from 'vitest';
import { Client } from '@/e2e/simulator/testing/client';
import { killEverything } from '@/e2e/support/hosts';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import { getCluster } from '@/lib/cluster/records/queries';
import { setSources, sources } from '@/lib/cluster/records/sources';
import { AppError } from '@/lib/core/errors/errors';
import { isHazard } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { holdsMetadata } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { deploy } from '@/lib/operations/deploy/operation';
import { requestPreCheck } from '@/lib/operations/deploy/pre-check';
import { updateDraft } from '@/lib/operations/deploy/update-draft';
import { begin, review } from '@/lib/operations/operation';
import { db } from '@/lib/platform/db/client';
import { allActions } from '@/lib/registry/actions';
import type { Action } from '@/lib/runs/action';
import { cancelRun } from '@/lib/runs/cancel';
import { registerAction } from '@/lib/runs/registry';
import { imagePackage } from './container-cluster';
import { emptyEngine } from './images';
import { buildPackage, packageOf, sandboxVersion } from './packages';
import { ended, untilStopped } from './runs/plans';
import { addresses, everywhere } from './sandbox';
import { admin, storeDraft, storeLicence } from './world';

export const PASSWORD = 'Right-pass-1';
const OTHER_VERSION = '3.00.2.1';

export interface Choices {
  layout: 'standalone' | 'one controller' | 'high availability';
  isImage?: boolean;
  /** Indexes of the sandbox's hosts. */
  hosts: number[];
  basePort?: number;
  maxConnections?: string;
  dir?: string;
  version?: string;
}

function specOf({ layout, hosts, basePort = 8800, maxConnections = '300' }: Choices): ClusterSpec {
  const servers = hosts.map((at, index) => ({ name: `P${index + 1}`, address: addresses[at] ?? '' }));
  const volumes = '/srv/corrected/<ALIAS>';
  if (layout === 'standalone')
    return standaloneSpec(servers[0] as (typeof servers)[0], basePort, {
      maxMemSize: '4',
      maxConnections,
      volumes: '/srv/corrected/single',
    });
  const spec = defaultHaSpec(servers, {
    ha: layout === 'high availability',
    basePort,
    computeNodesPerHost: 0,
  });
  const own = Object.entries({ maxConnections, volumes, maxMemSize: '4' }).map(([name, value]) => ({
    name,
    value,
  }));
  return {
    ...spec,
    controllerSettings: { ...spec.controllerSettings, maxMemSize: '2' },
    agentSettings: { ...spec.agentSettings, maxMemSize: '2' },
    nodeSettings: [
      ...spec.nodeSettings.filter(({ name }) => !own.some((each) => each.name === name)),
      ...own,
    ],
  };
}

async function packageId({ isImage, version = sandboxVersion }: Choices): Promise<string> {
  if (isImage) return imagePackage(version);
  if (await db().package.count({ where: { id: version } })) return version;
  if (version !== sandboxVersion) buildPackage(version);
  const { id, fileName, sha256 = null } = packageOf(version);
  return (
    await db().package.create({
      data: { id, fileName, version, source: 'upload', sha256, createdBy: 'anna' },
    })
  ).id;
}

export async function correct(id: string, choices: Choices): Promise<void> {
  const { revision } = await getCluster(id);
  const hostIds = choices.hosts.map((at) => `host-${addresses[at]}`);
  const installDir = choices.dir ?? '/opt/dolphindb';
  const chosen = { packageId: await packageId(choices), licenceId: await storeLicence() };
  await updateDraft({ id, revision, spec: specOf(choices), hostIds, installDir, ...chosen }, admin);
}

export async function draftOf(choices: Choices): Promise<string> {
  const id = await storeDraft('corrected', '/opt/dolphindb', specOf(choices));
  await db().cluster.update({ where: { id }, data: { nextPasswordSealed: null } });
  await correct(id, choices);
  return id;
}

/** Deploys with the default options and one confirmation, and returns the run. */
export async function deployOnce(clusterId: string, password: string | null = PASSWORD) {
  const input = { clusterId, until: 'start' as const, ...(password && { password }) };
  return ended(await begin(deploy, input, { accepted: [], routine: true }, admin));
}

/** Ends the next deployment at an action, after that has done its work if `isDone`. */
export async function deployUntil(
  clusterId: string,
  name: string,
  how: 'fails' | 'is cancelled',
  isDone = false,
) {
  const action = allActions.find((each) => each.name === name) as Action<unknown>;
  registerAction({
    ...action,
    check: async () => 'needed',
    async apply(ctx, args) {
      if (isDone) await action.apply(ctx, args);
      if (how === 'fails') throw new AppError('TEST-FAULT', { en: 'A fault.', zh: '故障。' });
      await cancelRun({ runId: ctx.runId, actor: admin }).catch(() => undefined);
      await untilStopped(ctx.signal);
    },
  });
  const run = await deployOnce(clusterId).finally(() => registerAction(action));
  expect(run.status, JSON.stringify(run.error)).toBe(how === 'fails' ? 'failed' : 'cancelled');
  if (how === 'fails') expect(run.error).toMatchObject({ code: 'TEST-FAULT' });
  return run;
}

/** Returns every port on which a DolphinDB process listens, with its host. */
export async function listening(): Promise<string[]> {
  const sockets = await everywhere('ss -Hltnp | grep dolphindb || true');
  const sites = sockets.flatMap((text, at) =>
    [...text.matchAll(/:(\d+)\s/g)].map(([, port]) => `${addresses[at]}:${port}`),
  );
  return [...new Set(sites)].sort();
}

export const processCount = async (): Promise<number> =>
  (await everywhere(`find /proc/[0-9]*/exe -maxdepth 0 -lname '*/dolphindb*' 2>/dev/null | wc -l`)).reduce(
    (sum, count) => sum + Number(count),
    0,
  );

export async function ask(site: string, password: string, script = '1'): Promise<unknown> {
  const client = await Client.connect(site, false, 60_000);
  try {
    await client.call('login', ['admin', password], 60_000);
    return await client.script(script, 60_000);
  } finally {
    client.close();
  }
}

export async function expectRunning(id: string, password = PASSWORD): Promise<void> {
  const { spec, deployed } = await getCluster(id);
  expect(deployed).toBe(true);
  expect(await listening()).toEqual(spec.nodes.map(({ host, port }) => `${host}:${port}`).sort());
  expect(await processCount()).toBe(spec.nodes.length);
  const { host, port } = spec.nodes.find(holdsMetadata) ?? {};
  await ask(`${host}:${port}`, password);
  await expect(ask(`${host}:${port}`, '123456')).rejects.toThrow();
}

/** Empties the hosts and Deck's clusters around each test, and lets runs sign in with the stored password. */
export function withEmptyHosts(hasEngine = false): void {
  const empty = async (): Promise<void> => {
    if (hasEngine) await emptyEngine();
    await everywhere(
      `${killEverything}\nrm -rf /otp /opt/dolphindb* /srv/corrected /etc/security/limits.d/*deck*; userdel -rf dolphindb; true`,
    );
    await db().cluster.deleteMany();
    await db().setting.deleteMany({ where: { key: { startsWith: 'dedicated-user:' } } });
  };
  beforeAll(() => setSources({ ...sources(), consoleAccount }));
  beforeAll(empty);
  afterEach(empty);
}

/** Each phase is named by the action at which the run ends. Until the third has ended, the password is the public one. */
const PHASES = [
  ['write-config', 'fails', true],
  ['start-controller', 'is cancelled', true],
  ['set-password', 'fails', false],
  ['set-password', 'is cancelled', true],
  ['verify-cluster', 'fails', false],
  ['test-readers', 'is cancelled', false],
] as const;

/** Each returns the draft as it was before its correction. */
const SLIPS: Record<string, (right: Choices) => Partial<Choices>> = {
  port: () => ({ basePort: 8801 }),
  setting: () => ({ maxConnections: '30' }),
  directory: () => ({ dir: '/otp/dolphindb' }),
  host: ({ hosts }) => ({ hosts: [...hosts.slice(0, -1), addresses.length - 1] }),
  package: ({ isImage }) => (isImage ? { isImage: false } : { version: OTHER_VERSION }),
  layout: ({ layout, hosts }) =>
    layout === 'one controller'
      ? { layout: 'standalone', isImage: false, hosts: hosts.slice(0, 1) }
      : { layout: 'one controller' },
};

/** Tests each slip and each phase once. `shift` pairs them differently for each layout. The full cross is a unit test. */
export function testCorrections(right: Choices, shift: number): void {
  const cases = Object.keys(SLIPS).map(
    (slip, at) => [slip, ...(PHASES[(at + shift) % PHASES.length] ?? PHASES[0])] as const,
  );
  test.each(cases)('the %s is corrected after the run at %s %s', async (slip, action, how, isDone) => {
    const id = await draftOf({ ...right, ...SLIPS[slip]?.(right) });
    await deployUntil(id, action, how, isDone);
    const hasPassword = PHASES.findIndex((phase) => phase[0] === action && phase[1] === how) > 2;
    if (!hasPassword) expect(await processCount()).toBe(0);
    else for (const site of await listening()) await expect(ask(site, '123456')).rejects.toThrow();

    await correct(id, right);
    const checked = await requestPreCheck(id, admin);
    expect(checked.findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    const { findings } = await review(deploy, { clusterId: id, until: 'start', password: PASSWORD });
    expect(findings.filter((each) => each.severity === 'error' || isHazard(each))).toEqual([]);
    const run = await deployOnce(id);
    expect(run.status, JSON.stringify(run.error)).toBe('succeeded');
    await expectRunning(id);
    const units = await everywhere(`cd /etc/systemd/system; ls -d ddb* 2>/dev/null; true`);
    expect(units.join()).not.toContain('otp');
    expect(units.filter((text, at) => text && (right.isImage || !right.hosts.includes(at)))).toEqual([]);
  });
}
