// @needs hosts=0
// Crosses hazards with every operation and layout. The checks' commands run on real files and processes.

import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { fileOf, ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { usualCommand } from '@/lib/cluster/installations/process/systemd-unit';
import { controllersOf, dataHoldersOf, nodesIn } from '@/lib/cluster/records/layout';
import * as group from '@/lib/cluster/revisions/read-group';
import { AppError } from '@/lib/core/errors';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { configFileOf } from '@/lib/core/topology/roles';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { observe } from '@/lib/operations/next-start/next-start';
import { nextStartRule } from '@/lib/operations/next-start/rule';
import { Sources } from '@/lib/operations/next-start/sources';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { withSharedAnswers } from '@/lib/runs/shared-answers';
import { hosts } from '@/lib/testing/hosts';
import { homeOf, licenceUntil, localCluster, put, scriptOf } from '@/lib/testing/local-cluster';
import { localDocker } from '@/lib/testing/local-docker';
import { localContext, localHost } from '@/lib/testing/local-host';
import { STOPPING_PLANS } from '@/lib/testing/operations/stopping-plans';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { operations } from './kinds';
import { registerOperations } from './register';

withDatabase();
afterAll(() => vi.restoreAllMocks());
beforeAll(() => {
  registerOperations();
  // The first controller's copy stands for the Raft group.
  vi.spyOn(group, 'readGroup').mockImplementation(async (cluster) => ({
    texts: { 'cluster.cfg': readFileSync(fileOf(controllersOf(cluster)[0], 'cluster.cfg'), 'utf8') },
  }));
});

const small = { dataNodesPerHost: 2, computeNodesPerHost: 0 };
const LAYOUTS = {
  standalone: () => localCluster(standaloneSpec(hosts(1)[0], 8848)),
  'one controller': () => localCluster(defaultHaSpec(hosts(1), { ...small, ha: false })),
  'high availability': () => localCluster(defaultHaSpec(hosts(1), { ...small, controllers: 3 })),
  async containers() {
    const cluster = await localCluster(defaultHaSpec(hosts(1), { ...small, ha: false }), true);
    const [at] = cluster.installations;
    const docker = localDocker(at);
    const { image: fileName, imageId: binarySha256 } = docker.services.agent.next;
    const installed = { fileName, binarySha256, version: '', variant: '', sha256: '' };
    put(
      ownPathsOf(at.dir).marker,
      JSON.stringify({ cluster: { id: cluster.id, name: '' }, package: installed }),
    );
    return { ...cluster, docker };
  },
};

function toolsFor(cluster) {
  const [keeper] = controllersOf(cluster);
  const [holder] = dataHoldersOf(cluster);
  const own = fileOf(keeper, configFileOf(keeper));
  return {
    keeper,
    docker: cluster.docker,
    // An image that the host lacks keeps the review from trying the settings in a real container.
    override(change) {
      for (const { next, present } of Object.values(cluster.docker.services)) {
        Object.assign(next, { imageId: undefined }, change(next));
        present.isOutdated = true;
      }
    },
    storage: `${homeOf(holder)}/storage`,
    disk: `${holder.dir}/disk`,
    edit: (change) => put(own, change(readFileSync(own, 'utf8'))),
    set: (line) =>
      appendFileSync(
        fileOf(keeper, configFileOf(holder)),
        `${holder === keeper ? '' : `${holder.alias}.`}${line}\n`,
      ),
  };
}

const copy = (from, to) => cpSync(from, to, { recursive: true });
const RESTORED = { restore: 'the backup repairs it', 'upgrade-rollback': 'the backup repairs it' };
const REPLACED = {
  containers: 'the executable is in the image',
  upgrade: 'the new package repairs it',
  'continue-upgrade': 'the new package repairs it',
  'upgrade-rollback': 'the backup repairs it',
};
const MISSING = /START-DATA-MISSING|RESTORE-STORAGE-MOVED/;

/** Each hazard with its finding, and the operations and layouts that must stay silent, with the reason. */
const HAZARDS = [
  ['nothing', undefined, () => {}],
  [
    'the same data through a link',
    undefined,
    ({ set, storage, disk }) => {
      symlinkSync(storage, disk);
      set(`volumes=${disk}`);
    },
  ],
  [
    'a complete copy and a further volume',
    undefined,
    ({ set, storage, disk }) => {
      copy(storage, disk);
      set(`volumes=${disk},${disk}2`);
    },
  ],
  ['a disk that is not mounted', /START-DATA-MISSING/, ({ storage }) => rmSync(storage, { recursive: true })],
  ['a new first volume', MISSING, ({ set, storage, disk }) => set(`volumes=${disk},${storage}`), RESTORED],
  ['an empty redo directory', MISSING, ({ set, disk }) => set(`redoLogDir=${disk}`), RESTORED],
  [
    'an empty dfsMetaDir',
    MISSING,
    ({ edit, disk }) => edit((text) => `${text}dfsMetaDir=${disk}\n`),
    RESTORED,
  ],
  [
    'a stale copy',
    /START-DATA-STALE|RESTORE-STORAGE-MOVED/,
    ({ set, storage, disk }) => {
      copy(storage, disk);
      put(`${storage}/CHUNKS/prices/2/t/price.col`, 'new rows');
      set(`volumes=${disk}`);
    },
    RESTORED,
  ],
  [
    'data in the spill directory',
    /V-PTH-14/,
    ({ set, storage, disk }) => {
      symlinkSync(storage, disk);
      set(`tempResultsSpillDir=${disk}`);
    },
    RESTORED,
  ],
  ['a blank first line', /START-CONFIG/, ({ edit }) => edit((text) => `\n${text}`), RESTORED],
  [
    'another alias',
    /CONFIG-IDENTITY/,
    ({ edit, keeper }) => edit((text) => text.replace(keeper.alias, 'other')),
    RESTORED,
  ],
  [
    'an expired licence',
    /START-LICENCE/,
    ({ keeper }) => put(pathsOf(keeper).licence, licenceUntil('2020.01.01')),
    { licence: 'the new licence repairs it' },
  ],
  [
    'a deleted start script',
    /START-ACCESS/,
    ({ keeper }) => rmSync(scriptOf(keeper)),
    { containers: 'a container has no start script' },
  ],
  ['a deleted executable', /START-INSTALLATION/, ({ keeper }) => rmSync(pathsOf(keeper).binary), REPLACED],
  [
    'a certificate without its key',
    /START-CERTIFICATE/,
    ({ edit, keeper }) => {
      put(`${homeOf(keeper)}/keys/server.crt`, '');
      edit((text) => `${text}enableHTTPS=true\n`);
    },
    RESTORED,
  ],
  [
    'another home in the launcher',
    /LAUNCH-OPTIONS/,
    ({ keeper, disk }) =>
      put(
        scriptOf(keeper),
        `nohup ${pathsOf(keeper).binary} ${usualCommand(keeper).slice(1).join(' ')} -home ${disk} &`,
      ),
    { containers: 'a container has no start script' },
  ],
];

const mounting = (mount) => (next) => ({
  mounts: [...next.mounts, { type: 'bind', readOnly: false, ...mount }],
});
const KEEPS = {
  'rolling-restart': 'restarted one by one, the nodes keep their container',
  configure: 'restarted one by one, the nodes keep their container',
};
const NEW_IMAGE = { ...REPLACED, containers: undefined };

/** The same for containers alone. A hazard that only warns has its firmness last. */
const CONTAINER_HAZARDS = [
  ['a harmless override', undefined, ({ override }) => override(() => ({ environment: { MINE: '1' } }))],
  ['a Compose error', /CONTAINER-COMPOSE/, ({ docker }) => Object.assign(docker, { error: 'mem_limt' })],
  [
    'another image',
    /CONTAINER-IMAGE/,
    ({ override }) => override(() => ({ image: 'dolphindb:v2' })),
    NEW_IMAGE,
  ],
  [
    'another home in the command',
    /LAUNCH-OPTIONS/,
    ({ override, disk }) => override(({ command }) => ({ command: [...command, '-home', disk] })),
  ],
  [
    'a mount that hides the data',
    MISSING,
    ({ override, disk, storage }) => override(mounting({ source: disk, target: storage })),
    KEEPS,
  ],
  [
    'a read-only home',
    /CONTAINER-PLACE/,
    ({ override, keeper }) =>
      override(mounting({ source: homeOf(keeper), target: homeOf(keeper), readOnly: true })),
  ],
  [
    'a directory that cannot be mounted',
    /CONTAINER-PLACE/,
    ({ set }) => set('persistenceDir=/data'),
    RESTORED,
  ],
  [
    'a mount without its source',
    /CONTAINER-SOURCE/,
    ({ docker, disk }) => {
      for (const each of Object.values(docker.services.controller))
        Object.assign(each, mounting({ source: disk, target: '/backup' })(each));
    },
  ],
  [
    'a private network',
    /CONTAINER-SETTINGS/,
    ({ override }) => override(() => ({ hostNetwork: false })),
    {},
    () => ({ accept: expect.any(String) }),
  ],
  [
    'files in a container that is replaced',
    /CONTAINER-FILES/,
    ({ docker, override }) => {
      docker.held = ['/data/backup'];
      override(() => ({}));
    },
    { stop: 'a stop removes no container' },
    () => ({ seen: '/data/backup' }),
  ],
  [
    'data inside the container',
    /CONTAINER-DATA-INSIDE/,
    ({ docker, set }) => {
      docker.held = ['/data/streams'];
      set('persistenceDir=/data');
    },
    {},
    // The others keep the container, and need no copy of the metadata.
    (kind) => ({ severity: /upgrade|backup|restore|setup/.test(kind) ? 'error' : 'warning' }),
  ],
];

function plansOf(cluster) {
  return Object.entries(STOPPING_PLANS).flatMap(([kind, planned]) => {
    const stages = typeof planned === 'string' ? planned : planned(cluster);
    return typeof stages === 'string' ? [] : [{ version: 1, kind, stages }];
  });
}

function contextOf(cluster) {
  const conn = withSharedAnswers(localHost());
  return { ...localContext(), runId: '', clusterId: cluster.id, connect: async () => conn };
}

const review = (ctx, plan) => nextStartRule.review({ ...ctx, plan, pending: planSteps(plan) });

test('every operation has a plan or a reason', () => {
  expect(Object.keys(STOPPING_PLANS).sort()).toEqual(Object.keys(operations).sort());
});

describe.each(Object.entries(LAYOUTS))('%s', (layout, create) => {
  const hazards = layout === 'containers' ? [...HAZARDS, ...CONTAINER_HAZARDS] : HAZARDS;
  test.for(hazards)('%s', async ([, rule, plant, silent = {}, firmnessIn]) => {
    const cluster = await create();
    const sources = new Sources(contextOf(cluster), cluster, []);
    for (const node of cluster.installations.flatMap(nodesIn)) await observe(sources, node);
    for (const { path, from } of plansOf(cluster)
      .flatMap(planSteps)
      .flatMap((step) => effectsOf(step).puts))
      if (from?.includes('/backups/') && existsSync(path)) copy(path, from);
    plant(toolsFor(cluster));
    const ctx = contextOf(cluster);
    for (const plan of plansOf(cluster).toSorted(
      (a, b) => Number(a.kind === 'start') - Number(b.kind === 'start'),
    )) {
      const { kind } = plan;
      if (kind === 'start') await cluster.stop();
      const found = await review(kind === 'start' ? contextOf(cluster) : ctx, plan);
      if (!rule || silent[kind] || silent[layout]) expect.soft(found, kind).toEqual([]);
      else {
        const firmness = kind === 'stop' ? { severity: 'warning', accept: 'read' } : { severity: 'error' };
        expect
          .soft(
            found.find((each) => rule.test(each.rule)),
            kind,
          )
          .toMatchObject(firmnessIn?.(kind) ?? firmness);
      }
    }
  });

  test('a host that cannot be checked', async () => {
    const cluster = await create();
    const connect = () => Promise.reject(new AppError('SSH-TIMEOUT', { en: 'No answer.', zh: '无响应。' }));
    for (const plan of plansOf(cluster)) {
      const found = await review({ ...contextOf(cluster), connect }, plan);
      const asked = [...new Set(found.map(({ rule, accept }) => `${rule} ${accept}`))];
      expect.soft(asked, plan.kind).toEqual(plan.kind === 'stop' ? [] : ['START-UNCHECKED word']);
    }
  });
});

test('running controllers that do not give their configuration need a confirmation, and stopped ones none', async () => {
  const cluster = await LAYOUTS['high availability']();
  const restart = plansOf(cluster).find(({ kind }) => kind === 'restart');
  const silent = () => Promise.reject(new AppError('GROUP-SILENT', { en: 'No answer.', zh: '无响应。' }));
  await vi.mocked(group.readGroup).withImplementation(silent, async () => {
    expect(await review(contextOf(cluster), restart)).toContainEqual(
      expect.objectContaining({ rule: 'START-UNCHECKED' }),
    );
    await cluster.stop();
    expect(await review(contextOf(cluster), restart)).toEqual([]);
  });
});

test.each([
  ['cluster.nodes', /.*datanode2.*\n/, '', 'does not list datanode2'],
  ['controller.cfg', '10.0.0.80', '10.0.0.81', 'another address'],
])('a valid %s that describes other nodes holds back a restart', async (name, from, to, words) => {
  const cluster = await LAYOUTS['one controller']();
  const restart = plansOf(cluster).find(({ kind }) => kind === 'restart');
  const file = fileOf(controllersOf(cluster)[0], name);
  put(file, readFileSync(file, 'utf8').replace(from, to));
  expect(await review(contextOf(cluster), restart)).toMatchObject([
    { rule: 'START-CONFIG', message: { en: expect.stringContaining(words) } },
  ]);
});
