// @needs hosts=0
// Crosses hazards with every operation and layout. The checks' commands run on real files and processes.

import { existsSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { fileOf, ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import * as controllers from '@/lib/cluster/installations/sessions/controllers';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import * as group from '@/lib/cluster/revisions/read-group';
import { AppError } from '@/lib/core/errors/errors';
import { openQuestions, wordFor } from '@/lib/core/findings/consent';
import { forbids } from '@/lib/core/findings/finding';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { standaloneSpec } from '@/lib/core/topology/standalone';
import { outlookOf } from '@/lib/operations/review/outlook';
import { summaryOf } from '@/lib/operations/review/summary';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { observe } from '@/lib/safety/next-start/next-start';
import { nextStartRule } from '@/lib/safety/next-start/rule';
import { Sources } from '@/lib/safety/next-start/sources';
import { soundState } from '@/lib/state/layout';
import { CONTAINER_HAZARDS, copy, HAZARDS, toolsFor } from '@/lib/testing/hazards';
import { hosts } from '@/lib/testing/hosts';
import { asInReviews, endlessReview } from '@/lib/testing/kept-answers';
import { localCluster, put } from '@/lib/testing/local-cluster';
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
  const nodes = ['datanode1', 'datanode2'].map((alias) => ({ alias, online: true }));
  vi.spyOn(controllers, 'askControllers').mockResolvedValue({ nodes });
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

const onlyStarts = (kind) => ['start', 'rebuild-host', 'maintenance-leave'].includes(kind);
const onlyStops = (kind) => ['stop', 'maintenance-enter'].includes(kind);

function plansOf(cluster) {
  return Object.entries(STOPPING_PLANS).flatMap(([kind, planned]) => {
    const stages = typeof planned === 'string' ? planned : planned(cluster);
    return typeof stages === 'string' ? [] : [{ version: 1, kind, stages }];
  });
}

function contextOf(cluster) {
  const conn = asInReviews(localHost());
  return {
    ...localContext(),
    runId: '',
    clusterId: cluster.id,
    connect: async () => conn,
    inReview: endlessReview(),
  };
}

const review = (ctx, plan) =>
  ctx.inReview(() => nextStartRule.review({ ...ctx, plan, pending: planSteps(plan) }));

test('every operation has a plan or a reason', () => {
  expect(Object.keys(STOPPING_PLANS).sort()).toEqual(Object.keys(operations).sort());
});

test('a restart asks before it loads more replicas than there are data nodes', async () => {
  const cluster = await LAYOUTS['one controller']();
  toolsFor(cluster).edit((text) => text.replace(/dfsReplicationFactor=\d/, 'dfsReplicationFactor=3'));
  const plan = plansOf(cluster).find(({ kind }) => kind === 'restart');
  expect(await review(contextOf(cluster), plan)).toMatchObject([
    { rule: 'START-CONFIG', accept: 'word', covers: [expect.stringContaining('V-REP-01')] },
  ]);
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
    // Each keeps the host's answers: one from before the stop, and one from after it.
    const running = contextOf(cluster);
    const stopped = contextOf(cluster);
    for (const plan of plansOf(cluster).toSorted(
      (a, b) => Number(onlyStarts(a.kind)) - Number(onlyStarts(b.kind)),
    )) {
      const { kind } = plan;
      if (kind === 'start') await cluster.stop();
      const found = await review(onlyStarts(kind) ? stopped : running, plan);
      if (!rule || silent[kind] || silent[layout]) expect.soft(found, kind).toEqual([]);
      else {
        const firmness = onlyStops(kind) ? { severity: 'warning', accept: 'read' } : { severity: 'error' };
        expect
          .soft(
            found.find((each) => rule.test(each.rule)),
            kind,
          )
          .toMatchObject(firmnessIn?.(kind) ?? firmness);
        // Nothing is lost where Deck keeps the container or copies its files out.
        if (firmnessIn && firmnessIn(kind).severity !== 'error') continue;
        const easy = { accepted: [], routine: true, word: wordFor(found, cluster.name) };
        expect
          .soft(
            [...found.filter(forbids), ...openQuestions(found, easy, cluster.name)],
            `${kind} with --yes and the name`,
          )
          .toContain(found.find((each) => rule.test(each.rule)));
      }
    }
  });

  test('the summary announces every full stop', async () => {
    const cluster = await create();
    for (const plan of plansOf(cluster).filter(({ kind }) =>
      /^(stop|restart|licence|backup|restore|upgrade.*)$/.test(kind),
    ))
      expect
        .soft(summaryOf(outlookOf(soundState(cluster.spec), cluster.spec, plan)).interrupts.en, plan.kind)
        .toMatch(/^All clients/);
  });

  test('a host that cannot be checked', async () => {
    const cluster = await create();
    const connect = () => Promise.reject(new AppError('SSH-TIMEOUT', { en: 'No answer.', zh: '无响应。' }));
    for (const plan of plansOf(cluster)) {
      const found = await review({ ...contextOf(cluster), connect }, plan);
      const asked = [...new Set(found.map(({ rule, accept }) => `${rule} ${accept}`))];
      expect.soft(asked, plan.kind).toEqual(onlyStops(plan.kind) ? [] : ['START-UNCHECKED word']);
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

test('a backup of running nodes asks if a container takes their metadata from another path', async () => {
  const cluster = await LAYOUTS.containers();
  const { stages } = plansOf(cluster).find(({ kind }) => kind === 'backup');
  const plan = { stages: stages.filter(({ steps }) => steps.some(({ action }) => action === 'take-backup')) };
  expect(await review(contextOf(cluster), plan)).toEqual([]);
  const { data } = pathsOf(cluster.installations[0]);
  cluster.docker.services.agent.present.mounts.push({ type: 'bind', source: '/srv', target: data });
  expect(await review(contextOf(cluster), plan)).toMatchObject([{ rule: 'CONTAINER-ELSEWHERE' }]);
});
