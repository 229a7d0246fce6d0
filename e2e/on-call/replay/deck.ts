// The real Deck, watching the world.
import { vi } from 'vitest';
import { z } from 'zod';
import { startAlerts } from '@/lib/alerts/boot';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import * as http from '@/lib/core/http/outbound';
import * as scheduler from '@/lib/core/scheduler/scheduler';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { startHealthChecks } from '@/lib/health/boot';
import { createCredential } from '@/lib/inventory/hosts/credentials';
import { startStatus } from '@/lib/monitoring/status/manager';
import { onStatusChange, statusOf } from '@/lib/monitoring/status/status';
import { startReplicaJob } from '@/lib/operations/replicas/health/job';
import { db } from '@/lib/platform/db/client';
import { startEngine } from '@/lib/runs/boot';
import { createRun } from '@/lib/runs/create';
import type { RunDeps } from '@/lib/runs/deps';
import { registerAction } from '@/lib/runs/registry';
import { stopEngine } from '@/lib/runs/shutdown';
import { json } from '@/lib/runs/store';
import { anna, fakeDeps, planOf } from '@/lib/testing/runs/plans';
import { forgetMemory } from '../forget';
import type { Log } from '../record';
import { Witness } from '../witness';
import { connectHosts } from './hosts';
import { connectNodes } from './nodes';
import { type Node, pause, type World } from './world';

export const clusterId = 'lab';
/** The world has no clocks, jobs, logs or files. */
const IDLE_JOBS = /^(host-clocks|failed-jobs|log-patterns|health-checks|container.*)$/;

async function storeCluster(spec: ClusterSpec): Promise<void> {
  const addresses = spec.hosts.map(({ address }) => address);
  const credentialId = await createCredential(
    { name: 'lab', username: 'root', kind: 'password', password: 'unused-1', sudo: 'none' },
    anna,
  );
  await db().cluster.create({
    data: {
      id: clusterId,
      name: 'lab',
      installDir: '/opt/dolphindb',
      spec: json(spec),
      createdBy: 'anna',
      consoleUser: 'admin',
      ...typedPassword(clusterId, '123456', addresses.join(', ')),
    },
  });
  for (const [position, address] of addresses.entries()) {
    await db().host.create({ data: { id: address, name: address, address, credentialId } });
    await db().clusterHost.create({ data: { clusterId, hostId: address, position } });
  }
  await storeLayout(db(), clusterId);
  await db().cluster.update({ where: { id: clusterId }, data: { deployedAt: new Date() } });
}

export class Deck {
  readonly witness: Witness;
  isUp = false;
  protected deps: Partial<RunDeps> = fakeDeps;

  constructor(
    protected readonly world: World,
    private readonly log: Log,
  ) {
    this.witness = new Witness(clusterId, log);
  }

  async install(spec: ClusterSpec): Promise<void> {
    connectNodes(this.world);
    connectHosts(this.world);
    const { startJob } = scheduler;
    vi.spyOn(scheduler, 'startJob').mockImplementation((job) =>
      startJob(IDLE_JOBS.test(job.name) ? { ...job, run: async () => {} } : job),
    );
    const fetch = async (_url: string, { body }: { body: string }): Promise<Response> => {
      this.witness.receive(body);
      return new Response('ok');
    };
    vi.spyOn(http, 'outbound').mockResolvedValue({ fetch, proxyDispatcher: () => undefined } as never);
    await storeCluster(spec);
    await this.witness.subscribe('http://127.0.0.1');
  }

  async start(): Promise<void> {
    const { world } = this;
    registerAction({
      name: 'fake',
      impact: 'disruptive',
      args: z.object({ alias: z.string(), verb: z.string() }),
      describe: () => ({ commands: [] }),
      effects: ({ alias, verb }) => (verb === 'stop' ? { stops: [alias] } : { starts: [alias] }),
      async apply(_ctx, { alias, verb }) {
        const node = world.nodes.find((each) => each.alias === alias)!;
        await pause(1);
        await (verb === 'stop' ? world.kill(node) : world.start(node));
        await pause(world.pick([2, 9]));
        while (verb === 'start' && !world.isLed) await pause(1);
      },
    });
    const clusterIds = (): string[] => [clusterId];
    await startEngine(this.deps);
    await startStatus();
    await startAlerts({ clusterIds, statusOf, onStatusChange });
    startReplicaJob(() => (statusOf(clusterId)?.leader ? [clusterId] : []));
    startHealthChecks(clusterIds);
    this.isUp = true;
  }

  async stop(): Promise<void> {
    this.isUp = false;
    await stopEngine();
    // Work in progress ends meanwhile.
    await pause(30);
    forgetMemory();
  }

  async restart(): Promise<void> {
    const from = Date.now();
    await this.stop();
    await this.start();
    this.log({ type: 'deck-down', from, to: Date.now() });
  }

  /** Works on one node at a time, in a run. */
  async run(kind: 'stop' | 'start' | 'restart', nodes: Node[]): Promise<void> {
    const verbs = kind === 'restart' ? ['stop', 'start'] : [kind];
    const steps = nodes.flatMap(({ alias }) =>
      verbs.map((verb) => ({ key: `${verb}-${alias}`, args: { alias, verb } })),
    );
    const id = await createRun({ clusterId, kind, plan: { ...planOf({ steps }), kind }, actor: anna });
    while (await db().run.count({ where: { id, endedAt: null } })) await pause(5);
    const { status, error } = await db().run.findUniqueOrThrow({ where: { id } });
    if (status !== 'succeeded') throw new Error(JSON.stringify(error));
  }
}
