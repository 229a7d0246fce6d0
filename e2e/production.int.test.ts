import { createReadStream } from 'node:fs';
import { basename } from 'node:path';
import { Readable } from 'node:stream';
import { beforeAll, describe, expect, test } from 'vitest';
import { startPortVerifier } from '@/lib/cluster/installations/sessions/verify-port-owner';
import { httpsAliases, listCertificates } from '@/lib/cluster/records/certificates';
import { connectionProblems } from '@/lib/cluster/records/connection-problems';
import { startLoginGuard } from '@/lib/cluster/records/rejected-logins';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { startNodePolicies } from '@/lib/cluster/records/session-policies';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { startConfigurationJob } from '@/lib/cluster/revisions/job';
import { configView } from '@/lib/cluster/revisions/view';
import { setEntry } from '@/lib/core/config/edit';
import { tokensOf } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { checkHosts } from '@/lib/inventory/hosts/check-hosts';
import { acceptUpload } from '@/lib/inventory/packages/packages';
import { receiveFile } from '@/lib/inventory/packages/receive';
import { logPage } from '@/lib/monitoring/logs/page';
import { PageQuery } from '@/lib/monitoring/logs/request';
import { startStatus } from '@/lib/monitoring/status/manager';
import { statusOf } from '@/lib/monitoring/status/status';
import { configure } from '@/lib/operations/configure/operation';
import { clusterLicences } from '@/lib/operations/licence/gather-facts';
import { review } from '@/lib/operations/operation';
import { nodes } from '@/lib/operations/scaling/operation';
import { setupView } from '@/lib/operations/scaling/view';
import { clusterServices } from '@/lib/operations/services/services';
import { wireSources } from '@/lib/operations/shared/sources';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { reviewTakeOver, takeOver } from '@/lib/operations/take-over/take-over';
import { upgrade } from '@/lib/operations/upgrade/operation';
import { db } from '@/lib/platform/db/client';
import { buildPackage, zipOf } from '@/lib/testing/packages';
import { ended } from '@/lib/testing/runs/plans';
import { admin, beginAccepting, logOf, withWorld } from '@/lib/testing/world';
import { accountsOf, createAccount, disableAccount } from '@/lib/workspace/accounts/accounts';
import { dataOf } from '@/lib/workspace/data/data';
import { activityOf } from '@/lib/workspace/jobs/activity';
import { clusterDatabases } from '@/lib/workspace/query/shell';
import { once } from './support/client.ts';
import { hosts } from './support/hosts.ts';
import {
  asAdmin,
  createDeckAccount,
  deckAccount,
  forgetPasswords,
  HISTORY_ROWS,
  loadProduction,
  openWrites,
  passwordsSeen,
  productionCluster,
  setChunkConditions,
} from './support/production.ts';
import { SteadyClients } from './support/steady.ts';
import { removeByHand, setUpByHand } from './support/typing.ts';

/** `PRODUCTION_VERSION=3.00.5` runs it as another version. */
const version = process.env.PRODUCTION_VERSION ?? '2.00.10';
/** `PRODUCTION_HTTPS=later` builds the cluster without HTTPS, then enables it through Deck. */
const enablesHttps = process.env.PRODUCTION_HTTPS === 'later';
const newer = `${version}.1`;
const three = hosts.slice(0, 3);
const dataSites = three.map((host) => `${host}:8802`);
const [firstDataNode = ''] = dataSites;
let clusterId = '';
let clients: SteadyClients | undefined;

withWorld(async () => {
  await clients?.end().catch(() => undefined);
  await removeByHand(three, [productionCluster(three)]);
});

async function succeeds(runId: string): Promise<void> {
  const { status, error } = await ended(runId);
  const log = status === 'succeeded' ? '' : (await logOf(runId)).slice(-2000);
  expect({ status, error }, log).toMatchObject({ status: 'succeeded' });
  await clients?.getThrough();
}

async function change(files: RegExp, name: string, value: string, online: boolean): Promise<void> {
  const documents = (await configView(clusterId, { fresh: true })).documents
    .filter(({ kind }) => files.test(kind))
    .map(({ key, kind, text, hash }) => ({ key, text: setEntry(kind, text, name, value), baseHash: hash }));
  await succeeds(
    await beginAccepting(configure, { clusterId, documents, note: '', restart: 'rolling', online }, admin),
  );
  await expect.poll(() => db().restartMark.count()).toBe(0);
}

const running = () => statusOf(clusterId)?.nodes.filter(({ health }) => health === 'running').length;

describe(`a hardened cluster of ${version} under continuous writes`, () => {
  beforeAll(async () => {
    buildPackage(version);
    process.env.SANDBOX_VERSION = version;
    await setUpByHand(productionCluster(three, { https: !enablesHttps }));
    await createDeckAccount(firstDataNode);
    await loadProduction(three, firstDataNode);
    clients = await SteadyClients.begin(dataSites.slice(0, 2));
    wireSources();
    await startLoginGuard();
    startNodePolicies();
    startPortVerifier();
    await startStatus();
    startConfigurationJob();
  });

  test('is taken over', async () => {
    const hostIds = three.map((host) => `host-${host}`);
    await checkHosts(hostIds);
    const found = (await discoverClusters(hostIds)).clusters[0]?.id ?? '';
    const input = { hostIds, found, name: 'prod', ...deckAccount };
    const { findings } = await reviewTakeOver(input);
    await succeeds(await takeOver({ ...input, accepted: tokensOf(findings) }, admin));
    clusterId = (await db().cluster.findFirstOrThrow()).id;
    await expect.poll(running).toBe(12);
  });

  test.runIf(enablesHttps)('turns HTTPS on with a rolling restart', async () => {
    await change(/controller\.cfg|agent\.cfg/, 'enableHTTPS', 'true', false);
    await forgetPasswords(three);
  });

  test('provides the data for every tab', async () => {
    const cluster = await resolveCluster(clusterId);
    const work = await activityOf(clusterId, { examples: true });
    expect(work.missed).toEqual([]);
    // A restart clears the job history.
    if (!enablesHttps) expect(work.jobs.length).toBeGreaterThanOrEqual(200);
    expect(await dataOf(clusterId)).toMatchObject({ nodes: 3, missed: [] });
    expect(
      JSON.stringify(
        await clusterDatabases(
          { clusterId, alias: 'computenode1' },
          { id: 'anna', sessionId: 'anna', name: 'anna', role: 'administrator' },
        ),
      ),
    ).toContain('dfs://steady');
    const logs = PageQuery.parse({ nodes: 'controller1,agent1,datanode1', via: 'server' });
    const { parts } = await logPage(clusterId, logs, 'viewer', AbortSignal.timeout(120_000));
    expect(parts.map(({ entries }) => entries.length > 0)).toEqual([true, true, true]);
    expect(await checkDrift(clusterId)).toMatchObject({ items: [], problems: [] });
    expect((await setupView(clusterId)).online).toContain('datanode3');
    expect((await clusterLicences(clusterId)).nodes.filter(({ loaded }) => loaded)).toHaveLength(12);
    expect(await clusterServices(cluster)).toHaveLength(3);
    await createAccount(
      { clusterId, name: 'quant', password: 'Quant-pass-11', isAdmin: false, groups: [] },
      admin,
    );
    await disableAccount({ clusterId, name: 'quant' }, admin);
    expect(JSON.stringify(await accountsOf(clusterId))).toContain('quant');
    expect(await listCertificates(clusterId)).toHaveLength(12);
    expect(await httpsAliases(cluster)).toHaveLength(12);
  });

  test('applies one setting online, and another with a rolling restart', async () => {
    await change(/cluster\.cfg/, 'maxConnections', '600', true);
    await change(/cluster\.cfg/, 'datanode1.workerNum', '3', false);
    expect(Number(await asAdmin(firstDataNode, 'getConfig("workerNum")'))).toBe(3);
  });

  test('removes a compute node, and removes a data node only once no replica is stale', async () => {
    const removal = (alias: string) => ({
      clusterId,
      hosts: [],
      add: [],
      remove: [alias],
      start: false,
      restart: 'later' as const,
      note: '',
    });
    await succeeds(await beginAccepting(nodes, removal('computenode3'), admin));
    await setChunkConditions(three, { ...openWrites, stale: { datanode1: '/steady/' } });
    const { findings } = await review(nodes, removal('datanode3'));
    expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(['SETUP-REPLICAS-DAMAGED']);
    await setChunkConditions(three, openWrites);
    await succeeds(await beginAccepting(nodes, removal('datanode3'), admin));
    expect((await resolveCluster(clusterId)).spec.nodes).toHaveLength(10);
  });

  test('is upgraded host by host', async () => {
    buildPackage(newer);
    const zip = Readable.toWeb(createReadStream(zipOf(newer))) as ReadableStream<Uint8Array>;
    const packageId = await acceptUpload(await receiveFile(zip, undefined), basename(zipOf(newer)), admin);
    await succeeds(await beginAccepting(upgrade, { clusterId, packageId, method: 'rolling' }, admin));
    expect(await asAdmin(firstDataNode, 'version()')).toContain(newer);
    await expect.poll(running).toBe(10);
  });

  test('has lost no acknowledged row, rejected no login, and received every password over TLS', async () => {
    const { written = 0 } = (await clients?.end()) ?? {};
    expect(written).toBeGreaterThan(0);
    expect(await SteadyClients.ids(firstDataNode)).toEqual(Array.from({ length: written }, (_, id) => id));
    expect(Number(await asAdmin(firstDataNode, 'exec count(*) from loadTable("dfs://history", "t")'))).toBe(
      HISTORY_ROWS,
    );
    const seen = await passwordsSeen(three);
    expect(seen.length).toBeGreaterThan(20);
    expect(seen.filter(({ transport, outcome }) => transport !== 'tls' || outcome === 'rejected')).toEqual(
      [],
    );
    expect(await connectionProblems()).toEqual([]);
  });

  test('locks the account after five failed logins', async () => {
    const login = (password: string) => once(firstDataNode, 'login', [deckAccount.user, password], false);
    for (let n = 0; n < 5; n++) await expect(login('wrong')).rejects.toThrow('incorrect');
    await expect(login(deckAccount.password)).rejects.toThrow('locked');
  });
});
