// Between the rounds, checks what a change in a cluster's status has put in doubt. A quiet cluster costs nothing.
import 'server-only';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import { groupBy } from '@/lib/core/group-by';
import { noteFault } from '@/lib/core/scheduler/faults';
import { holdsData } from '@/lib/core/topology/roles';
import { expectations } from '@/lib/monitoring/last-known/planned-stops';
import { outagesOf } from '@/lib/monitoring/outages/outages';
import { probeResults } from '@/lib/monitoring/probes/results';
import { type Sightings, sightingsOf } from '@/lib/monitoring/probes/sightings';
import { statusHub } from '@/lib/monitoring/status/hub';
import type { ClusterPoller } from '@/lib/monitoring/status/poller';
import type { ClusterStatus, NodeStatus } from '@/lib/monitoring/status/types';
import { checkAfterChange } from '@/lib/operations/replicas/health/job';
import { findUnfinishedChange } from '@/lib/operations/scaling/unfinished-change';
import { dormantControllers, isAnyRunning } from '../removed-nodes';
import { probeAgain } from '../rounds';
import { nodesInDoubt, testLinks } from './links';
import { sightHost } from './sight';

/** A check is repeated after a tenth of the time since the last change, within these limits. */
const PAUSE_MS = { least: 4000, most: 60_000 };
/** The probes cost more than the other checks. */
const PROBE_PAUSES = 3;
/** After this many, the replica check's own schedule follows a recovery. */
const REPLICA_CHECKS = 12;

const digestOf = (nodes: NodeStatus[]): string =>
  nodes.map(({ since, hidden }) => `${since} ${hidden}`).join();

/** Times are as `performance.now()`. */
interface Task {
  basis: string;
  changedAt: number;
  endedAt: number;
  isRunning: boolean;
}

interface Occasion {
  /** The task runs when this changes. */
  basis: string;
  /** It also runs again and again while this is true. */
  isOpen: boolean;
  pauses?: number;
}

export class Follower {
  private readonly tasks = new Map<string, Task>();
  private readonly sightings: Sightings;
  private runs = 0;
  /** The nodes' states outside runs. A run checks the nodes that it restarts, so during one only faults start a round. */
  private beforeRun = '';
  private replicas = { basis: '', checksLeft: 0 };

  constructor(private readonly poller: ClusterPoller) {
    this.sightings = sightingsOf(poller.inventory.id);
  }

  runEnded(): void {
    this.runs++;
  }

  /** Starts the checks that are due. Each runs by itself, so that a silent host delays no other. */
  turn(): Promise<void>[] {
    const { status } = this.poller;
    if (!status || status.source === 'none') return [];
    const expected = expectations(status.clusterId, Date.now(), status.intervalMs);
    const isInRun = statusHub().activeRuns.has(status.clusterId);
    const busy = isInRun ? expected.busy : new Set<string>();
    if (!isInRun) this.beforeRun = digestOf(status.nodes);
    const idle = status.nodes.filter(({ alias }) => !busy.has(alias));
    const down = idle.filter(
      ({ alias, health }) =>
        (health === 'stopped' || health === 'unresponsive') && !expected.stopped.has(alias),
    );
    return [
      ...this.followHosts(idle, down),
      ...this.followLinks(status, busy),
      ...this.followNodes({ ...status, nodes: idle }, down),
      ...(busy.size > 0 ? [] : this.followReplicas(status)),
    ];
  }

  private when(name: string, { basis, isOpen, pauses = 1 }: Occasion, work: () => unknown): Promise<void>[] {
    const now = performance.now();
    const task = this.tasks.get(name) ?? {
      basis,
      changedAt: now,
      endedAt: Number.NEGATIVE_INFINITY,
      isRunning: false,
    };
    this.tasks.set(name, task);
    if (task.isRunning) return [];
    const pauseMs = pauses * Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, (now - task.changedAt) / 10));
    if (task.basis !== basis) task.changedAt = now;
    else if (!isOpen || now - task.endedAt < pauseMs) return [];
    task.basis = basis;
    task.isRunning = true;
    const end = (): void => {
      task.isRunning = false;
      task.endedAt = performance.now();
    };
    return [Promise.resolve().then(work).catch(noteFault).then(end)];
  }

  private followHosts(idle: NodeStatus[], down: NodeStatus[]): Promise<void>[] {
    const { id, nodeArgs, watchedOnly } = this.poller.inventory;
    const { hosts, doubted } = this.sightings;
    const byHost = groupBy(idle, ({ host }) => host);
    return [...groupBy([...nodeArgs.values()], ({ hostId }) => hostId)].flatMap(([hostId, nodes]) => {
      if (watchedOnly?.includes(hostId)) return [];
      const own = byHost.get(nodes[0].address) ?? [];
      const error = hosts.get(hostId)?.error;
      // Hosts lock accounts, so only the round repeats a login that was rejected.
      const mayPass = isNoResponse(error) || error === 'SSH-HOST-KEY-CHANGED';
      const isOpen = error ? mayPass : doubted.has(hostId) || own.some((node) => down.includes(node));
      return this.when(hostId, { basis: `${this.runs} ${error} ${digestOf(own)}`, isOpen }, () => {
        doubted.delete(hostId);
        return sightHost(id, nodes).then(() => hosts.get(hostId)?.error !== error && this.poller.wake());
      });
    });
  }

  private followLinks(status: ClusterStatus, busy: ReadonlySet<string>): Promise<void>[] {
    const doubted = nodesInDoubt(this.poller, busy);
    const isOpen = doubted.length > 0;
    return this.when('links', { basis: isOpen ? digestOf(status.nodes) : '', isOpen }, async () => {
      this.sightings.links = isOpen ? await testLinks(this.poller, doubted) : undefined;
      this.poller.merge();
      this.poller.wake();
    });
  }

  private followNodes({ clusterId, nodes }: ClusterStatus, down: NodeStatus[]): Promise<void>[] {
    const { hosts, readiness } = this.sightings;
    const troubles = [...hosts].flatMap(([id, { error, emptied }]) =>
      error || emptied ? `${id} ${error}` : [],
    );
    const faulty = nodes.filter((node) => node.hidden || node.health !== 'running');
    const basis = `${troubles} ${this.beforeRun} ${digestOf(faulty)}`;
    const isBroken =
      down.some(({ alias }) => readiness.get(alias)?.problem || this.sightings.failedStarts.has(alias)) ||
      [...readiness.values()].some(({ unwritable, blockedFrom }) => unwritable || blockedFrom?.length) ||
      Boolean(probeResults(clusterId).tables?.problems.length);
    const dormant = dormantControllers().get(clusterId) ?? [];
    return [
      ...this.when('probes', { basis: `${basis} ${isBroken}`, isOpen: isBroken, pauses: PROBE_PAUSES }, () =>
        probeAgain(clusterId),
      ),
      ...this.when('starts', { basis: `${this.runs} ${basis}`, isOpen: down.length > 0 }, () =>
        this.diagnose(clusterId, down),
      ),
      ...this.when('removed', { basis: `${dormant.length}`, isOpen: dormant.length > 0 }, async () => {
        if (await isAnyRunning(dormant)) probeAgain(clusterId);
      }),
    ];
  }

  /** A node that returns may have stale replicas. One whose disk fails can stop only if others have them all. */
  private followReplicas({ clusterId, nodes, leader }: ClusterStatus): Promise<void>[] {
    const dataNodes = nodes.filter(holdsData);
    const offline = dataNodes.filter(({ health }) => health !== 'running').length;
    const failed = dataNodes.filter(({ alias }) => this.sightings.readiness.get(alias)?.cannotStore).length;
    const basis = `${digestOf(dataNodes)} ${leader !== null} ${failed}`;
    return this.when('replicas', { basis, isOpen: this.replicas.checksLeft > 0 }, async () => {
      const left = basis === this.replicas.basis ? this.replicas.checksLeft : REPLICA_CHECKS;
      const isSettled = !leader || (await checkAfterChange(clusterId, offline));
      this.replicas = { basis, checksLeft: isSettled ? 0 : left - 1 };
    });
  }

  private async diagnose(clusterId: string, down: NodeStatus[]): Promise<void> {
    const change = await findUnfinishedChange(clusterId);
    this.sightings.joining = change?.nodeChange.add.map(({ host, port }) => `${host}:${port}`);
    const outages = down.length > 0 ? await outagesOf(clusterId) : [];
    this.sightings.failedStarts = new Map(
      outages.flatMap(({ alias, why, remedy, startFailedAt: at }) =>
        at ? [[alias, { message: why, remedy, at }]] : [],
      ),
    );
  }
}
