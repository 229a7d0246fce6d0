import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { packagePaths } from '@/lib/cluster/installations/paths';
import { type ResolvedInstallation, resolveInstallations, storedOf } from '@/lib/cluster/records/layout';
import type { InstallPaths } from '@/lib/cluster/records/node';
import { contextOf, type ResolvedCluster, resolveLayout } from '@/lib/cluster/records/resolve-cluster';
import { documentsOfSpec } from '@/lib/cluster/revisions/documents';
import { rollingRestartStages } from '@/lib/cluster/rollout/rounds';
import { startStages } from '@/lib/cluster/rollout/start-stages';
import { allNodes } from '@/lib/cluster/rollout/steps';
import { heldStopStages } from '@/lib/cluster/rollout/stop-stages';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { writeStages } from '@/lib/operations/configure/plan';
import { licenceStages } from '@/lib/operations/licence/plan';
import { backupStages, restoreStages } from '@/lib/operations/metadata-backup/stages';
import { recallFiles, replaceFiles } from '@/lib/operations/scaling/replace-files';
import { stagesOf } from '@/lib/operations/upgrade/operation';
import { rollbackStages } from '@/lib/operations/upgrade/plan-rollback';
import type { UpgradeMethod } from '@/lib/operations/upgrade/schemas';
import type { PlanStage } from '@/lib/runs/plan';
import { hosts } from '@/lib/testing/hosts';
import { localContext } from '@/lib/testing/local-host';
import { terms, zipOf } from '@/lib/testing/operations/known';
import { dirForTest } from '@/lib/testing/temp-dir';
import { allActions } from './actions';

const dir = '/srv/ddb';
const places: InstallPaths = {
  programs: `${dir}/bin`,
  work: '/var/ddb',
  config: '/etc/ddb',
  data: '/data/ddb',
  log: '/var/log/ddb',
};
const start = {
  controller: { command: ['/srv/ddb/bin/dolphindb', '-mode', 'controller'] },
  agent: { unit: 'a.service' },
};

const spec = defaultHaSpec(hosts(3));
const known = hosts(3).map(({ address }) => ({ id: address, address }));
const usual = resolveLayout({ id: 'c', name: 'demo', installDir: dir, spec }, known);
const elsewhere = (at: ResolvedInstallation) => ({ ...storedOf(at), places, start });
const cluster: ResolvedCluster = {
  ...usual,
  installations: resolveInstallations(usual.installations.map(elsewhere), spec, known),
};
const context = contextOf(cluster);
const nodes = allNodes(context);
const settings = { ha: true, documents: [] };
const sha256 = 'a'.repeat(64);
const at = '2026-01-02T03:04:05.678Z';

const upgrade = (method: UpgradeMethod): PlanStage[] =>
  stagesOf({
    cluster,
    method,
    upgradeId: 'u',
    backupId: 'b',
    settings,
    package: zipOf('3.00.2'),
    seen: { from: { version: '2.00.11.3', variant: '' }, installations: [], leader: null },
  });
const backup = {
  id: 'b',
  settings,
  consistency: 'quiet',
  kind: 'manual',
  version: '',
  programs: true,
} as const;
const changes = documentsOfSpec(spec).map(({ key, text }) => ({ key, base: text, text: `${text}\n` }));

const plans: Record<string, PlanStage[]> = {
  start: startStages(context),
  stop: heldStopStages(context),
  restart: rollingRestartStages(
    context,
    nodes.map(({ alias }) => alias),
    { since: at, leader: null },
  ),
  backup: backupStages(context, backup),
  restore: restoreStages(context, { id: 'b', settings, what: ['metadata', 'programs'], stamp: 's' }),
  configure: writeStages({
    context,
    ha: true,
    revision: { id: 'r', number: 2 },
    changes,
    copies: [],
    restart: [],
    at,
  }),
  licence: licenceStages({
    context,
    licence: { id: 'l', sha256 },
    terms,
    at,
    restart: [],
    ways: new Map(nodes.map(({ alias }) => [alias, 'online'])),
  }),
  'upgrade by Deck': upgrade('own'),
  'upgrade by script': upgrade('script-offline'),
  'rolling upgrade': upgrade('rolling'),
  rollback: rollbackStages(context, {
    upgradeId: 'u',
    from: { version: '2.00.11.3', variant: '' },
    stamp: 's',
    compare: true,
  }),
};

test.each(Object.entries(plans))(
  '%s uses the installation’s actual paths, not the default package layout',
  (_, stages) => {
    const steps = stages.flatMap((stage) => stage.steps);
    expect(steps.length).toBeGreaterThan(0);
    for (const { action, args } of steps) {
      const described = allActions.find(({ name }) => name === action)?.describe(args, {} as never);
      expect(JSON.stringify([args, described])).not.toContain(packagePaths(dir).programs);
    }
  },
);

test('a controller added to an agent’s installation with custom paths gets an explicit start command', () => {
  const agents = cluster.installations.map(({ controller: _, ...rest }) => rest);
  const [first] = resolveLayout({ ...cluster, installations: agents }, known).installations;
  expect(first?.controller?.start?.command?.join(' ')).toContain(
    '/srv/ddb/bin/dolphindb -console 0 -mode controller -home /data/ddb -config /etc/ddb/controller.cfg',
  );
  expect(first?.agent?.start).toEqual(start.agent);
});

test('a config file with a custom name can be restored after a node change has replaced it', async () => {
  const home = dirForTest('deck-places-');
  const file = `${home}/master.conf`;
  const where = { dir: home, places: { ...places, config: home, files: { 'controller.cfg': file } } };
  writeFileSync(file, 'single');
  await replaceFiles.apply(localContext(), {
    ...where,
    files: [{ name: 'controller.cfg', content: 'raft' }],
  });
  expect(readFileSync(file, 'utf8')).toBe('raft');
  await recallFiles.apply(localContext(), { ...where, names: ['controller.cfg'] });
  expect(readFileSync(file, 'utf8')).toBe('single');
});
