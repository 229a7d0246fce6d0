import { execFileSync } from 'node:child_process';
import pMap from 'p-map';
import { tokensOf } from '@/lib/core/findings/consent';
import { type DatabaseEnv, query } from '@/lib/testing/test-database';
import { leaderSite } from './faults/cluster.ts';
import { leanCluster } from './support/arrange.ts';
import { groupLines } from './support/config.ts';
import { hosts, onEveryHost, processesOf } from './support/hosts.ts';
import { runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { root } from './support/server.ts';
import { act, allRequests } from './support/surface.ts';
import { expect, test } from './support/test.ts';
import { clusterPages, open } from './support/tour.ts';

test.use({ scenario: leanCluster });

const solo = { id: 'solo-cluster', name: 'solo', installDir: '/opt/solo' };

/** Encrypts the account's password for the cluster, in a process that can load Deck's server modules. */
function sealedPassword(dataDir: string): string {
  const script = `import { seal } from '@/lib/platform/secrets/seal';
process.stdout.write(seal('123456', 'cluster:${solo.id}:consolePassword'))`;
  const args = ['--conditions=react-server', '--import', 'tsx', '--input-type=module', '-e', script];
  const env = { ...process.env, DECK_DATA: dataDir };
  return execFileSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' });
}

/** Returns every kind of operation that pages can request. The API has routes for each. */
async function kindsOf(url: string): Promise<string[]> {
  const { paths } = await (await fetch(`${url}/api/v1/openapi.json`)).json();
  const kinds = Object.keys(paths).flatMap((path) => /\/operations\/([\w-]+)\/review$/.exec(path)?.[1] ?? []);
  expect(kinds).toContain('destroy');
  return kinds;
}

/** Adds a second cluster with the same hosts, ports and aliases to the inventory, as a Deck without port checks would have allowed. */
async function addTwin(database: DatabaseEnv, clusterId: string): Promise<void> {
  const copy = async (table: string, where: string, changes: Record<string, string>) => {
    const from = `FROM "${table}" WHERE ${where}`;
    const [row] = await query(database, `SELECT * ${from}`, [clusterId]);
    if (!row) return;
    const kept = Object.keys(row).filter((column) => !(column in changes));
    const quoted = (columns: string[]) => columns.map((column) => `"${column}"`).join();
    const changed = Object.keys(changes);
    await query(
      database,
      `INSERT INTO "${table}" (${quoted([...changed, ...kept])}) SELECT ${changed.map(() => '?')}, ${quoted(kept)} ${from}`,
      [...Object.values(changes), clusterId],
    );
  };
  const of = { clusterId: solo.id };
  await copy('Cluster', 'id = ?', { ...solo, consolePasswordSealed: sealedPassword(database.DECK_DATA) });
  await copy('ClusterHost', '"clusterId" = ?', of);
  await copy('Installation', '"clusterId" = ?', { ...of, dir: solo.installDir });
  await copy('Run', `"clusterId" = ? AND kind = 'deploy'`, { ...of, id: 'solo-deployment' });
  await copy('ConfigRevision', '"clusterId" = ? AND number = 1', { ...of, id: 'solo-revision' });
}

/**
 * Captures everything that another cluster's page could damage: processes, services, config and licence files,
 * backups, and the Raft group's state.
 */
async function fingerprint(): Promise<unknown> {
  const kinds = ['*.cfg', '*.nodes', '*.lic', '*.dos', '.deck.json', 'ddb*-opt-dolphindb.service'];
  const named = kinds.map((kind) => `-name '${kind}'`).join(' -o ');
  const files = `find /opt/dolphindb /etc/systemd/system -type f \\( ${named} -o -path '*/.deck/*' \\) | sort | xargs sha256sum`;
  return {
    processes: await Promise.all(hosts.map((host) => processesOf(host))),
    files: await onEveryHost(files),
    group: await groupLines(),
    leader: await leaderSite(),
  };
}

/** These are about a run, a request, an alert, a login, a shell, a draft or a cluster file, or do what a tried one does. */
const ELSEWHERE =
  /Run$|[rR]esume|skipWait|Request$|^acknowledge|Silence$|Certificate|Login$|ClusterPassword|Script$|Shell|Figures|FirstRows|AccountAddresses|^renewAccount|compareCluster|ClusterChanges|previewConfig|updateBackupPolicy|setAutoRestart$/;

type Asked = [action: string, input?: object];

/** Builds a request to one of the three actions that handle every kind of operation. */
const operation = (what: 'review' | 'dryRun' | 'start', kind: string, input: object = {}): Asked => [
  `${what}Operation`,
  { kind, input: { clusterId: solo.id, ...input } },
];
const nameOf = ([name, input = {}]: Asked) => ('kind' in input ? `${name} ${input.kind}` : name);

interface Known {
  documents: { key: string; text: string; hash: string }[];
  fileId: string;
  licenceId: string | undefined;
  packageId: string | undefined;
}

/** The input for each cluster action, grouped by expected outcome. */
function questions({ documents, fileId, licenceId, packageId }: Known) {
  const change = (key: string) => {
    const found = documents.find((document) => document.key === key);
    const text = `${found?.text}dfsChunkNodeHeartBeatTimeout=9\n`;
    return { documents: [{ key, text, baseHash: found?.hash }], note: '', restart: 'later' };
  };
  const row = { alias: 'datanode9', role: 'datanode', host: hosts[0], port: 8899 };
  const setup = { hosts: [], add: [row], remove: [], start: true, restart: 'later', note: '' };
  const licence = { licenceId, restart: 'rolling' };
  const upgrade = { packageId, method: 'own' };
  const noUpgrade = { upgradeId: 'none' };
  const noBackup = { id: 'none' };
  const policy = {
    name: 'nightly',
    enabled: true,
    selection: [],
    includeSettings: true,
    nodeAlias: 'datanode1',
    directory: `${solo.installDir}/table-backups`,
    cron: '',
    timeZone: 'UTC',
    keepDaily: 7,
    keepWeekly: 0,
    keepMonthly: 0,
    drillCron: '',
    offsiteTargetId: '',
  };
  return {
    /** These need the nodes, so they are rejected before a run starts. */
    refused: [
      operation('start', 'configure', change('cluster.cfg')),
      ['reviewDriftAdoption'],
      ['adoptDrift', { shown: [] }],
      ['reviewDriftRestore'],
      ['createCompatibilityReport'],
      ['stopWork', { node: 'datanode1', kind: 'session', id: '1' }],
      ['createAccount', { name: 'eve', password: 'Pw-123456', isAdmin: false, groups: [] }],
      ['disableAccount', { name: 'eve' }],
      ['resetAccountPassword', { name: 'eve', password: 'Pw-123456' }],
      ['deleteAccount', { name: 'eve' }],
      ['createAccountGroup', { name: 'quants', members: [] }],
      ['setAccountGroupMembers', { name: 'quants', members: [] }],
      ['deleteAccountGroup', { name: 'quants' }],
      ['changeAccountRight', { name: 'eve', how: 'grant', right: 'SCRIPT_EXEC', object: '' }],
      ['setAccountLimits', { name: 'eve', priority: 2 }],
      ['unlockAccount', { name: 'eve' }],
      operation('review', 'start', { aliases: ['datanode1'] }),
      operation('start', 'start', { aliases: ['datanode1'] }),
      operation('start', 'restart', { aliases: ['computenode1'] }),
      operation('start', 'rolling-restart'),
      operation('review', 'setup', setup),
      operation('dryRun', 'setup', setup),
      operation('start', 'setup', setup),
      operation('start', 'restore-replicas'),
      operation('start', 'repair-replicas', { repair: 'report', chunkIds: ['a'] }),
      operation('start', 'rebalance'),
      operation('start', 'balance-volumes', { alias: 'datanode1' }),
      operation('review', 'upgrade', upgrade),
      operation('start', 'upgrade', upgrade),
    ] as Asked[],
    /** These start a run, which finds the other cluster where its own nodes should be. */
    failed: [
      operation('start', 'set-online', { aliases: ['datanode1'], name: 'maxMemSize', value: '3' }),
      operation('start', 'start', { aliases: ['controller1'] }),
      operation('start', 'backup', { mode: 'stop', programs: false, note: '' }),
      ['setAutoRestartFromPage', { on: true }],
    ] as Asked[],
    /** These work on the cluster's own directories and find nothing to stop. */
    own: [
      operation('start', 'configure', change('controller.cfg:controller1')),
      operation('start', 'licence', licence),
      operation('start', 'install-plugin', { fileId }),
      operation('start', 'stop', { aliases: ['datanode1', 'agent2', 'controller3'] }),
      operation('start', 'stop'),
      ...['install', 'enable', 'disable', 'remove'].map((each) => operation('start', `services-${each}`)),
      operation('start', 'launch-commands', { nodes: [{ alias: 'controller1', accepted: [] }] }),
    ] as Asked[],
    /** Actions that only read, change only Deck, name a missing object or fail the port checks. */
    harmless: [
      operation('start', 'rebuild-host', { host: 'none' }),
      operation('start', 'deploy', { until: 'start' }),
      operation('dryRun', 'stop'),
      ['reviewAutoRestart', { on: true }],
      operation('start', 'maintenance-enter', { host: 'none' }),
      operation('start', 'maintenance-leave', { host: hosts[0] }),
      operation('review', 'licence', licence),
      operation('dryRun', 'licence', licence),
      ['reviewRevert', { number: 1 }],
      ['discardRevision', { number: 99 }],
      ['ignoreDrift', { items: [{ key: 'cluster.cfg', name: 'maxMemSize' }], ignored: true }],
      [
        'updateChangeControl',
        { approval: false, lockDirect: true, timeZone: 'UTC', windows: [], exceptions: [] },
      ],
      ['unlockDirectChanges', { reason: null }],
      ['waiveCheck', { check: 'readiness' }],
      ['revokeWaiver', { check: 'readiness' }],
      ['logInToQuery', { user: 'eve', password: 'Pw-123456' }],
      ['logOutOfQuery'],
      ['setQueryAccounts', { on: false }],
      ['reviewPromotion', { sourceClusterId: solo.id, parameters: [{ role: 'datanode', name: 'none' }] }],
      ['setEnvironment', { environment: null }],
      ['updateBackupSchedule'],
      operation('start', 'verify-backup', { ...noBackup, how: 'hashes' }),
      operation('start', 'delete-backup', noBackup),
      operation('start', 'table-backup', { policyId: 'none' }),
      operation('start', 'delete-restore-point', { pointId: 'none' }),
      operation('start', 'verify-restore-point', { pointId: 'none' }),
      operation('start', 'rehearse', {}),
      operation('start', 'test-readers', {}),
      operation('start', 'offsite-copy', { pointId: 'none', targetId: 'none' }),
      operation('start', 'offsite-fetch', {
        sourceClusterId: solo.id,
        copyId: 'none',
        nodeAlias: 'datanode1',
        directory: '/opt/none',
      }),
      ['createBackupPolicy', policy],
      ['findRestorePoints', { nodeAlias: 'datanode1', directory: '/none' }],
      ['deleteBackupPolicy', { policyId: 'none' }],
      ['pinRestorePoint', { pointId: 'none', pinned: true }],
      ...['table-restore', 'restore-drill'].map((kind) => operation('start', kind, { pointId: 'none' })),
      operation('start', 'recover-controller', { from: 'tables' }),
      ['setUpServerMove', { targetClusterId: solo.id }],
      ['compareServerMove'],
      ['closeServerMove'],
      ...['checkHealth', 'checkDrift', 'checkReplicas', 'checkCompatibility'].map((name) => [name]),
      ['closeDirectories'],
      [
        'acceptRisk',
        {
          key: 'none',
          level: 'warning',
          subjects: [],
          reason: 'test',
          endsAt: new Date(Date.now() + 86_400_000).toISOString(),
        },
      ],
      ['withdrawRisk', { key: 'none' }],
      ['setWriteProbe', { enabled: false }],
      ['createHealthReport'],
      ['setHealthReportSchedule', { cron: '', timeZone: 'UTC', language: 'en', channelIds: [] }],
      ['collectSupportBundle', { aliases: ['datanode1'], range: { minutes: 60 } }],
      ['deleteSupportBundle', { bundleId: 'none' }],
      ['takeStackTrace', { alias: 'datanode1', acceptPause: true }],
      operation('start', 'server-move-backup', { targetClusterId: solo.id }),
      operation('start', 'server-move-restore', { sourceClusterId: solo.id }),
      operation('start', 'rescan'),
      operation('start', 'move-finalize'),
      operation('start', 'add-volume', { alias: 'datanode1', path: '/tmp/volume' }),
      operation('start', 'move-directory', { alias: 'datanode1', to: '/tmp/volume' }),
      operation('start', 'move-directory-finalize'),
      operation('start', 'declare-lost', { hosts: ['none'] }),
      operation('start', 'set-retention', { database: 'dfs://none', days: 30 }),
      operation('start', 'extend-partitions', { database: 'dfs://none' }),
      operation('start', 'container-repair'),
      operation('start', 'destroy-revert'),
      operation('start', 'destroy-finalize'),
      operation('start', 'drop-partitions', { database: 'dfs://none', before: '2020-01-01' }),
      operation('start', 'drop-kept-table', { database: 'dfs://none', table: 't_before_20260101_000000' }),
      operation('start', 'restore', { ...noBackup, what: ['metadata'] }),
      operation('start', 'revert-plugin', { installRunId: 'none' }),
      ['dismissLostSubscriptions', { node: 'datanode1', always: false }],
      ['dismissMissingWork', { node: 'datanode1' }],
      ['expectSubscription', { node: 'datanode1', topic: 'ticks' }],
      ['deletePluginFile', { fileId: 'none' }],
      ['storeKeptLicence', { hostId: 'none', dir: solo.installDir, name: 'none' }],
      ...['continue-upgrade', 'upgrade-rollback', 'upgrade-finalize', 'upgrade-end'].map((kind) =>
        operation('start', kind, noUpgrade),
      ),
    ] as Asked[],
  };
}

test('operations on a stopped cluster never affect a running one with the same hosts, ports and node names', async ({
  page,
  arranged,
  deck,
}) => {
  const prod = arranged.clusterId ?? '';
  await onEveryHost(`cp -a /opt/dolphindb /opt/solo && sed -i 's/${prod}/${solo.id}/' /opt/solo/.deck.json`);
  await deck.stop();
  await addTwin(deck.database, prod);
  await deck.restart();
  await signIn(page);
  const before = await fingerprint();
  const { documents } = await (await page.request.get(`/api/getConfig?clusterId=${solo.id}`)).json();
  const upload = { data: 'module desk', headers: { origin: deck.url } };
  const { id: fileId } = await (
    await page.request.post(`/api/uploadPluginFile?clusterId=${solo.id}&name=desk.dos`, upload)
  ).json();
  const { refused, failed, own, harmless } = questions({ ...arranged, documents, fileId } as Known);

  /** Calls an action on the stopped cluster and returns the response. */
  const ask = async ([name, input = {}]: Asked): Promise<string> => {
    const consent = name === 'startOperation' && { consent: await consentTo(input) };
    return act(page.request, deck.url, name, { clusterId: solo.id, ...input, ...consent });
  };
  /** Returns the confirmations that the operation's review requires. */
  const consentTo = async (asked: object) => {
    const answer = await ask(['reviewOperation', asked]);
    const { findings = [], word } = JSON.parse(answer).data ?? {};
    return { accepted: tokensOf(findings), word };
  };
  /** Starts a run through an action and returns it once it has finished. */
  const run = async (asked: Asked): Promise<{ status: string; error?: unknown }> => {
    const answer = await ask(asked);
    const id = /"ok":true,"data":(?:\{"runId":)?"(\w+)"/.exec(answer)?.[1];
    expect(id, `${nameOf(asked)}: ${answer}`).toBeDefined();
    return until(`the run of ${nameOf(asked)} ends`, async () => {
      const found = await (await page.request.get(`/api/getRun?runId=${id}`)).json();
      return !/^(queued|running|cancelling)$/.test(found.status) && found;
    });
  };
  const named =
    /Deck expected node \w+ at 10\.0\.0\.8\d:88\d\d, but found a node of a different cluster, market-data/;
  const advised = /Before you start this cluster, stop the conflicting node/;

  await test.step('its overview names the cluster that responds at its addresses, and shows no node as running', async () => {
    await page.goto(`/clusters/${solo.id}`);
    await expect(page.getByRole('main')).toContainText(named);
    await expect(page.getByText('0 of 10 nodes running', { exact: true })).toBeVisible();
    await expect(page.getByRole('heading', { name: 'Reads and writes fail.' })).toBeVisible();
    await expect(page.getByRole('row').getByText('running', { exact: true })).toHaveCount(0);
  });

  await test.step('none of its pages affects the other cluster or links to that cluster’s console', async () => {
    for (const address of clusterPages) {
      await open(page, `/clusters/${solo.id}${address}`);
      expect(await page.locator('main a[href*=":88"]').count(), address).toBe(0);
    }
    expect(await fingerprint()).toEqual(before);
  });

  await test.step('a script is rejected instead of running on the other cluster', async () => {
    const data = { clusterId: solo.id, alias: 'datanode1', script: 'undef all' };
    const answer = await page.request.post('/api/runScript', { data, headers: { origin: deck.url } });
    expect(await answer.json()).toMatchObject({ error: { code: 'DDB-OTHER-NODE' } });
  });

  await test.step('the test cases cover every cluster action and operation kind', async () => {
    const asked = [...refused, ...failed, ...own, ...harmless, operation('start', 'destroy')];
    const known = allRequests().filter((each) => each.method === 'POST' && !each.operation);
    const tried = asked.map(([name]) => name);
    expect(tried.filter((name) => !known.some((each) => each.name === name))).toEqual([]);
    const untried = known.filter(({ name, rule }) => rule.endsWith('on cluster') && !tried.includes(name));
    expect(untried.filter(({ name }) => !ELSEWHERE.test(name))).toEqual([]);
    const begun = (await kindsOf(deck.url)).map((kind) => nameOf(operation('start', kind)));
    expect(begun.filter((name) => !asked.map(nameOf).includes(name))).toEqual([]);
  });

  await test.step('actions that need its nodes are rejected with an error that names the other cluster and the fix', async () => {
    const answers = await pMap(refused, ask, { concurrency: 2 });
    for (const [at, answer] of answers.entries()) {
      expect.soft(answer, nameOf(refused[at] as Asked)).toMatch(named);
      expect.soft(answer, nameOf(refused[at] as Asked)).toMatch(advised);
    }
    const others = await pMap(harmless, ask, { concurrency: 2 });
    expect(others.filter((answer) => /"(INVALID|UNEXPECTED-\w+)"/.test(answer))).toEqual([]);
    expect(await fingerprint()).toEqual(before);
  });

  await test.step('runs that need none of its nodes succeed and leave the other cluster untouched', async () => {
    for (const asked of own)
      expect.soft(await run(asked), nameOf(asked)).toMatchObject({ status: 'succeeded' });
    expect(await fingerprint()).toEqual(before);
  });

  await test.step('runs that need its nodes fail with an error that names the other cluster and the fix', async () => {
    for (const asked of failed) {
      const { status, error } = await run(asked);
      expect.soft(status, nameOf(asked)).toBe('failed');
      expect.soft(JSON.stringify(error), nameOf(asked)).toMatch(named);
      expect.soft(JSON.stringify(error), nameOf(asked)).toMatch(advised);
    }
    expect(await fingerprint()).toEqual(before);
  });

  await test.step('Start all fails because its ports are in use', async () => {
    await page.goto(`/clusters/${solo.id}`);
    await page.getByRole('button', { name: 'Start all', exact: true }).click();
    await page.waitForURL('**/runs/*');
    await runEnds(page, 'failed');
    await expect(page.getByRole('main')).toContainText('DEPLOY-PORT-TAKEN');
    await expect(page.getByRole('main')).toContainText(named);
    expect(await fingerprint()).toEqual(before);
  });

  await test.step('destroying it leaves the other cluster untouched', async () => {
    // Nodes of the failed start may still be exiting.
    const [, destroy = {}] = operation('start', 'destroy');
    await expect.poll(async () => (await consentTo(destroy)).word).toBe('solo');
    expect(await run(operation('start', 'destroy'))).toMatchObject({ status: 'succeeded' });
    expect(await fingerprint()).toEqual(before);
  });
});
