import { execFileSync } from 'node:child_process';
import pMap from 'p-map';
import { tokensOf } from '@/lib/core/consent';
import { type DatabaseEnv, query } from '@/lib/testing/test-database';
import { leaderSite } from './faults/cluster.ts';
import { leanCluster } from './support/arrange.ts';
import { groupLines } from './support/config.ts';
import { hosts, onEveryHost, processesOf } from './support/hosts.ts';
import { runEnds, signIn } from './support/pages.ts';
import { until } from './support/poll.ts';
import { root } from './support/server.ts';
import { act, serverActions } from './support/surface.ts';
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

type Asked = [action: string, input?: object];

/** Builds a request to one of the three actions that handle every kind of operation. */
const operation = (what: 'review' | 'dryRun' | 'begin', kind: string, input: object = {}): Asked => [
  `${what}OperationAction`,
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
      operation('begin', 'configure', change('cluster.cfg')),
      ['reviewAdoptionAction'],
      ['adoptDriftAction', { shown: [] }],
      ['restoreDriftAction'],
      ['checkCompatibilityAction'],
      ['stopActivityAction', { node: 'datanode1', kind: 'session', id: '1' }],
      ['createAccountAction', { name: 'eve', password: 'Pw-123456', isAdmin: false, groups: [] }],
      ['disableAccountAction', { name: 'eve' }],
      ['resetAccountPasswordAction', { name: 'eve', password: 'Pw-123456' }],
      ['deleteAccountAction', { name: 'eve' }],
      ['createGroupAction', { name: 'quants', members: [] }],
      ['setMembersAction', { name: 'quants', members: [] }],
      ['deleteGroupAction', { name: 'quants' }],
      ['changeRightAction', { name: 'eve', how: 'grant', right: 'SCRIPT_EXEC', object: '' }],
      ['setLimitsAction', { name: 'eve', priority: 2 }],
      ['unlockAccountAction', { name: 'eve' }],
      operation('review', 'start', { aliases: ['datanode1'] }),
      operation('begin', 'start', { aliases: ['datanode1'] }),
      operation('begin', 'restart', { aliases: ['computenode1'] }),
      operation('begin', 'rolling-restart'),
      operation('review', 'setup', setup),
      operation('dryRun', 'setup', setup),
      operation('begin', 'setup', setup),
      operation('begin', 'restore-replicas'),
      operation('begin', 'repair-replicas', { repair: 'report', chunkIds: ['a'] }),
      operation('begin', 'rebalance'),
      operation('begin', 'balance-volumes', { alias: 'datanode1' }),
      operation('review', 'upgrade', upgrade),
      operation('begin', 'upgrade', upgrade),
    ] as Asked[],
    /** These start a run, which finds the other cluster where its own nodes should be. */
    failed: [
      operation('begin', 'set-online', { aliases: ['datanode1'], name: 'maxMemSize', value: '3' }),
      operation('begin', 'start', { aliases: ['controller1'] }),
      operation('begin', 'backup', { mode: 'stop', programs: false, note: '' }),
      ['letComeBackAction', { on: true }],
    ] as Asked[],
    /** These work on the cluster's own directories and find nothing to stop. */
    own: [
      operation('begin', 'configure', change('controller.cfg:controller1')),
      operation('begin', 'licence', licence),
      operation('begin', 'install-plugin', { fileId }),
      operation('begin', 'stop', { aliases: ['datanode1', 'agent2', 'controller3'] }),
      operation('begin', 'stop'),
      ...['install', 'enable', 'disable', 'remove'].map((each) => operation('begin', `services-${each}`)),
      operation('begin', 'launch-commands', { nodes: [{ alias: 'controller1', accepted: [] }] }),
    ] as Asked[],
    /** Actions that only read, change only Deck, name a missing object or fail the port checks. */
    harmless: [
      operation('begin', 'rebuild-host', { host: 'none' }),
      operation('begin', 'deploy', { until: 'start' }),
      operation('dryRun', 'stop'),
      operation('begin', 'maintenance-enter', { host: 'none' }),
      operation('begin', 'maintenance-leave', { host: hosts[0] }),
      operation('review', 'licence', licence),
      operation('dryRun', 'licence', licence),
      ['revertAction', { number: 1 }],
      ['discardAction', { number: 99 }],
      ['ignoreDriftAction', { items: [{ key: 'cluster.cfg', name: 'maxMemSize' }], ignored: true }],
      [
        'saveChangeRulesAction',
        { approval: false, lockDirect: true, timeZone: 'UTC', windows: [], exceptions: [] },
      ],
      ['unlockDirectChangesAction', { reason: null }],
      ['waiveCheckAction', { check: 'readiness' }],
      ['revokeWaiverAction', { check: 'readiness' }],
      ['queryLoginAction', { user: 'eve', password: 'Pw-123456' }],
      ['queryLogoutAction'],
      ['setOwnAccountsAction', { on: false }],
      ['saveBackupSettingsAction', { settings: {} }],
      operation('begin', 'verify-backup', { ...noBackup, how: 'hashes' }),
      operation('begin', 'delete-backup', noBackup),
      operation('begin', 'table-backup', { policyId: 'none' }),
      operation('begin', 'delete-restore-point', { pointId: 'none' }),
      operation('begin', 'verify-restore-point', { pointId: 'none' }),
      operation('begin', 'rehearse', {}),
      operation('begin', 'test-readers', {}),
      operation('begin', 'offsite-copy', { pointId: 'none', targetId: 'none' }),
      operation('begin', 'offsite-fetch', {
        sourceClusterId: solo.id,
        copyId: 'none',
        nodeAlias: 'datanode1',
        directory: '/opt/none',
      }),
      ['saveBackupPolicyAction', { policy }],
      ['findRestorePointsAction', { nodeAlias: 'datanode1', directory: '/none' }],
      ['deleteBackupPolicyAction', { policyId: 'none' }],
      ['pinRestorePointAction', { pointId: 'none', pinned: true }],
      ...['table-restore', 'restore-drill'].map((kind) => operation('begin', kind, { pointId: 'none' })),
      operation('begin', 'recover-controller', { from: 'tables' }),
      ['setUpMoveAction', { targetClusterId: solo.id }],
      ['compareMoveAction'],
      ['closeMoveAction'],
      ['checkHealthAction'],
      ['closeDirectoriesAction'],
      [
        'acceptRiskAction',
        {
          key: 'none',
          level: 'warning',
          subjects: [],
          reason: 'test',
          endsAt: new Date(Date.now() + 86_400_000).toISOString(),
        },
      ],
      ['withdrawRiskAction', { key: 'none' }],
      ['setWriteProbeAction', { enabled: false }],
      ['createReportAction'],
      ['saveReportScheduleAction', { cron: '', timeZone: 'UTC', language: 'en', channelIds: [] }],
      ['collectBundleAction', { aliases: ['datanode1'], range: { minutes: 60 } }],
      ['discardBundleAction', { bundleId: 'none' }],
      ['takeStackTraceAction', { alias: 'datanode1', acceptPause: true }],
      operation('begin', 'server-move-backup', { targetClusterId: solo.id }),
      operation('begin', 'server-move-restore', { sourceClusterId: solo.id }),
      operation('begin', 'rescan'),
      operation('begin', 'move-finalize'),
      operation('begin', 'add-volume', { alias: 'datanode1', path: '/tmp/volume' }),
      operation('begin', 'move-directory', { alias: 'datanode1', to: '/tmp/volume' }),
      operation('begin', 'move-directory-finalize'),
      operation('begin', 'declare-lost', { hosts: ['none'] }),
      operation('begin', 'set-retention', { database: 'dfs://none', days: 30 }),
      operation('begin', 'extend-partitions', { database: 'dfs://none' }),
      operation('begin', 'container-repair'),
      operation('begin', 'destroy-revert'),
      operation('begin', 'destroy-finalize'),
      operation('begin', 'drop-partitions', { database: 'dfs://none', before: '2020-01-01' }),
      operation('begin', 'drop-kept-table', { database: 'dfs://none', table: 't_before_20260101_000000' }),
      operation('begin', 'restore', { ...noBackup, what: ['metadata'] }),
      operation('begin', 'revert-plugin', { installRunId: 'none' }),
      ['dismissLostAction', { node: 'datanode1', always: false }],
      ['dismissMissingAction', { node: 'datanode1' }],
      ['expectAgainAction', { node: 'datanode1', topic: 'ticks' }],
      ['deletePluginFile', { fileId: 'none' }],
      ['storeKeptLicence', { hostId: 'none', dir: solo.installDir, name: 'none' }],
      ...['continue-upgrade', 'upgrade-rollback', 'upgrade-finalize', 'upgrade-end'].map((kind) =>
        operation('begin', kind, noUpgrade),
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
  const api = `/api/clusters/${solo.id}`;
  const actions = serverActions().filter(({ file }) =>
    /clusters\/(\[clusterId\]\/|operation-|waiver-)/.test(file),
  );
  const { documents } = await (await page.request.get(`${api}/config`)).json();
  const upload = { data: 'module desk', headers: { origin: deck.url } };
  const { id: fileId } = await (
    await page.request.post(`${api}/plugins/upload?name=desk.dos`, upload)
  ).json();
  const { refused, failed, own, harmless } = questions({ ...arranged, documents, fileId } as Known);

  /** Calls an action on the stopped cluster and returns the response. */
  const ask = async ([name, input = {}]: Asked): Promise<string> => {
    const action = actions.find((each) => each.name === name);
    if (!action) throw new Error(`there is no ${name}`);
    const consent = name === 'beginOperationAction' && { consent: await consentTo(input) };
    return act(page.request, deck.url, action, { clusterId: solo.id, ...input, ...consent });
  };
  /** Returns the confirmations that the operation's review requires. */
  const consentTo = async (asked: object) => {
    const answer = await ask(['reviewOperationAction', asked]);
    // A long text precedes the result without a line break.
    const result = JSON.parse(/\d+:(\{"ok".*)$/m.exec(answer)?.[1] ?? '{}');
    const { findings = [], word } = result.data ?? {};
    return { accepted: tokensOf(findings), word };
  };
  /** Starts a run through an action and returns it once it has finished. */
  const run = async (asked: Asked): Promise<{ status: string; error?: unknown }> => {
    const answer = await ask(asked);
    const id = /"ok":true,"data":(?:\{"runId":)?"(\w+)"/.exec(answer)?.[1];
    expect(id, `${nameOf(asked)}: ${answer}`).toBeDefined();
    return until(`the run of ${nameOf(asked)} ends`, async () => {
      const found = await (await page.request.get(`/api/runs/${id}`)).json();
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
    const data = { alias: 'datanode1', script: 'undef all' };
    const answer = await page.request.post(`${api}/shell`, { data, headers: { origin: deck.url } });
    expect(await answer.json()).toMatchObject({ error: { code: 'DDB-OTHER-NODE' } });
  });

  await test.step('the test cases cover every cluster action and operation kind', async () => {
    const asked = [...refused, ...failed, ...own, ...harmless, operation('begin', 'destroy')];
    expect([...new Set(asked.map(([name]) => name))].sort()).toEqual(actions.map(({ name }) => name).sort());
    const begun = (await kindsOf(deck.url)).map((kind) => nameOf(operation('begin', kind)));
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
    const [, destroy = {}] = operation('begin', 'destroy');
    await expect.poll(async () => (await consentTo(destroy)).word).toBe('solo');
    expect(await run(operation('begin', 'destroy'))).toMatchObject({ status: 'succeeded' });
    expect(await fingerprint()).toEqual(before);
  });
});
