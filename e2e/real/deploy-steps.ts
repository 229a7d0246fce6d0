import { checkCompatibility, storedRehearsal } from '@/lib/cluster/compatibility/check';
import { describeDifference } from '@/lib/cluster/compatibility/report';
import { configView } from '@/lib/cluster/revisions/view';
import { setEntry } from '@/lib/core/config/edit';
import { compareVersions } from '@/lib/core/lint/version';
import { configFileOf, runsQueries } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { addLicence } from '@/lib/inventory/licences/licences';
import { createDraft } from '@/lib/operations/deploy/create-draft';
import { OPTION_NAMES } from '@/lib/operations/deploy/options/schema';
import { updateDraft } from '@/lib/operations/deploy/update-draft';
import { db } from '@/lib/platform/db/client';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { dropTable, tableExists } from '@/lib/protocols/dolphindb/table-restore';
import type { TableName } from '@/lib/protocols/dolphindb/tables';
import { operations } from '@/lib/registry/kinds';
import { savePolicy } from '@/lib/table-backups/policies/policies';
import { actor, hostIdsOf, perform, upload } from './deck';
import type { Inputs, Package } from './inputs';
import { explain } from './journal';
import { describeLayout } from './layouts';
import { compareRows, createTable } from './rows';
import { asGuest, CALL, pidOf, Servers } from './servers';
import { type Step, skip } from './steps';

export const installDirOf = (where: string): string => `/opt/deployed-${where.toLowerCase()}`;

/** Restarts through Deck, and throws unless every node has a new process. */
export async function restart({ spec }: Servers, clusterId: string): Promise<string> {
  const before = await Promise.all(spec.nodes.map(pidOf));
  const result = await perform(operations.restart, { clusterId });
  const after = await Promise.all(spec.nodes.map(pidOf));
  const stale = spec.nodes.filter((_, at) => !after[at] || after[at] === before[at]);
  if (stale.length > 0)
    throw new Error(`No new process runs for ${stale.map(({ alias }) => alias).join(', ')}.`);
  return `${result} Every node has a new process.`;
}

async function compareVersion({ spec }: Servers, pack: Package): Promise<string> {
  for (const node of spec.nodes) {
    const { number, full } = await asGuest(node, (session) => version(session, CALL));
    if (compareVersions(number, pack.version) !== 0)
      throw new Error(`${node.alias} runs ${full} instead of ${pack.version}.`);
  }
  return `Every node runs ${pack.version}.`;
}

interface Deployment {
  where: string;
  after: Step;
  inputs: Inputs;
  password: string;
  layout(): ClusterSpec;
}

/** Returns the steps that deploy a layout and operate it. Each asks the servers for the result, not only Deck. */
export function deploySteps({ where, after, inputs, password, layout }: Deployment): Step[] {
  const installDir = installDirOf(where);
  let clusterId = '';
  let servers: Servers;
  // Only `dropped` is dropped, so that a failed restore does not fail the later comparisons.
  const kept: TableName[] = [];
  const dropped: TableName[] = [];

  const deployed: Step = {
    name: 'Deploy',
    where,
    after,
    async run() {
      const spec = layout();
      servers = new Servers(spec, password);
      const packageId = await upload(inputs.first);
      const licenceId = await addLicence({ fileName: 'dolphindb.lic', bytes: inputs.licence }, actor);
      clusterId = await createDraft({ name: where, hostIds: await hostIdsOf(spec) }, actor);
      const { revision } = await db().cluster.findUniqueOrThrow({ where: { id: clusterId } });
      await updateDraft({ id: clusterId, revision, spec, installDir, packageId, licenceId }, actor);
      const result = await perform(operations.deploy, {
        clusterId,
        until: 'start',
        password,
        // The test must leave no service or user on the hosts.
        options: Object.fromEntries(OPTION_NAMES.map((name) => [name, false])),
      });
      return `${describeLayout(spec)}. ${result} ${await compareVersion(servers, inputs.first)}`;
    },
  };
  const steps = [deployed];
  const add = (name: string, needed: Step, work: () => Promise<string>): Step => {
    const run = async (): Promise<string> => {
      if (!(await servers.allRespond()))
        await perform(operations.start, { clusterId }).catch((error: unknown) =>
          skip(`An earlier step left nodes down. ${explain(error)}`),
        );
      const result = await work();
      if (!(await servers.allRespond())) throw new Error('A node is down after this step.');
      return result;
    };
    const step = { name, where, after: needed, run };
    steps.push(step);
    return step;
  };
  const withRows = async (...results: string[]): Promise<string> =>
    [...results, await compareRows(servers, kept)].join(' ');

  const written = add('Write rows', deployed, async () => {
    for (const engine of inputs.first.version.startsWith('1.')
      ? (['OLAP'] as const)
      : (['OLAP', 'TSDB'] as const)) {
      kept.push(await createTable(servers, `kept${engine}`, engine));
      dropped.push(await createTable(servers, `dropped${engine}`, engine));
    }
    return compareRows(servers, [...kept, ...dropped]);
  });

  add('Check compatibility', deployed, async () => {
    const { functions } = await checkCompatibility(clusterId);
    const surprises = functions.flatMap(({ name, differences }) =>
      differences
        .filter(({ expected }) => !expected)
        .map((each) => ({ ...each, text: describeDifference(name, each).en })),
    );
    const listed = [...new Set(surprises.map(({ text }) => text))].join('\n');
    if (surprises.some(({ breaking }) => breaking)) throw new Error(listed);
    const unread = new Set(functions.filter((each) => each.unread).map(({ name }) => name));
    return `${functions.length} checks found no unexpected difference that Deck cannot handle. ${listed} Results not read: ${[...unread].join(', ') || 'none'}.`;
  });

  add('Configure', deployed, async () => {
    const documents = (await configView(clusterId, { fresh: true })).documents
      .filter(({ kind }) => kind === configFileOf(servers.data))
      .map(({ key, kind, text, hash }) => ({
        key,
        text: setEntry(kind, text, 'maxConnections', '300'),
        baseHash: hash,
      }));
    const result = await perform(operations.configure, {
      clusterId,
      documents,
      note: '',
      restart: 'rolling',
    });
    for (const node of servers.spec.nodes.filter(runsQueries)) {
      const value = await servers.value('getConfig("maxConnections")', node);
      if (Number(value) !== 300) throw new Error(`${node.alias} has maxConnections=${value} instead of 300.`);
    }
    return `${result} getConfig shows the new maxConnections.`;
  });

  add('Restart', written, async () => withRows(await restart(servers, clusterId)));

  const saved = add('Back up tables', written, async () => {
    const policy = {
      name: 'all',
      enabled: true,
      selection: [],
      includeSettings: true,
      nodeAlias: servers.data.alias,
      directory: `${installDir}-tables`,
      cron: '',
      timeZone: 'UTC',
      keepDaily: 7,
      keepWeekly: 0,
      keepMonthly: 0,
      drillCron: '',
      offsiteTargetId: '',
    };
    return perform(operations['table-backup'], {
      clusterId,
      policyId: await savePolicy({ clusterId }, policy, actor),
    });
  });

  add('Pass the backup rehearsal', written, async () => {
    const { result, incomplete } = (await storedRehearsal(clusterId)) ?? {};
    if (!result) skip(`The backup did not complete its rehearsal. ${incomplete?.reason.text.en ?? ''}`);
    const others = result.checks.filter(({ state }) => state !== 'passed');
    const lines = others.map(
      ({ check, engine, state, reason }) =>
        `${engine} ${check} ${state}: ${reason?.text.en} ${reason?.seen ?? ''}`,
    );
    const passed = result.checks.length - others.length;
    if (passed === 0 || others.some(({ state }) => state === 'failed')) throw new Error(lines.join('\n'));
    return [`${passed} checks passed.`, ...lines].join('\n');
  });

  add('Restore dropped tables', saved, async () => {
    const { id: pointId } = await db().restorePoint.findFirstOrThrow({ where: { clusterId } });
    for (const table of dropped) {
      await servers.asAdmin(async (session) => {
        await dropTable(session, table);
        if (await tableExists(session, table)) throw new Error('The table still exists after dropTable.');
      });
      await perform(operations['table-restore'], {
        clusterId,
        pointId,
        database: table.database,
        table: table.name,
      });
    }
    return compareRows(servers, [...kept, ...dropped]);
  });

  const backedUp = add('Back up metadata', written, async () =>
    withRows(await perform(operations.backup, { clusterId, mode: 'stop', programs: false, note: '' })),
  );

  add('Restore metadata', backedUp, async () => {
    const { id } = await db().backup.findFirstOrThrow({ where: { clusterId } });
    await servers.ask('later = database("dfs://later", VALUE, [1, 2])');
    const result = await perform(operations.restore, { clusterId, id, what: ['metadata'] });
    if (await servers.value('existsDatabase("dfs://later")'))
      throw new Error('A database that was created after the backup still exists.');
    return withRows(result, 'A database that was created after the backup is gone.');
  });

  add('Upgrade', written, async () => {
    const newer = inputs.newer ?? skip('No newer package was given.');
    const result = await perform(operations.upgrade, {
      clusterId,
      packageId: await upload(newer),
      method: 'own',
    });
    return withRows(result, await compareVersion(servers, newer));
  });

  // An upgrade that failed halfway is rolled back too, with its nodes as they are.
  const rollBack = async (): Promise<string> => {
    const upgrade =
      (await db().upgrade.findFirst({ where: { clusterId } })) ?? skip('No upgrade was started.');
    const result = await perform(operations['upgrade-rollback'], { clusterId, upgradeId: upgrade.id });
    return withRows(result, await compareVersion(servers, inputs.first));
  };
  return [...steps, { name: 'Roll back', where, after: written, run: rollBack }];
}
