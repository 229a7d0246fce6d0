import 'server-only';
import { opener } from '@/lib/cluster/installations/sessions/leader';
import { logger } from '@/lib/core/logger';
import { sightingsOf } from '@/lib/monitoring/probes/sightings';
import { LATE_MS, repliesLate, usualDelayMs } from '@/lib/protocols/dolphindb/reply-times';
import { isOverdue, SILENT_TIMES } from '@/lib/state/node/evaluate';
import { Cadence, hasWorsened, type PollerHooks } from './cadence';
import { awaitsRepeat, CallWatch, MAX_HELD } from './calls';
import { controllersOf, type WatchedCluster } from './inventory';
import { FactsWatch } from './leader-facts';
import { type Inspection, LeaderLink, siteKey } from './leader-link';
import { Loop, type Work } from './loop';
import { allNodes, mergeStatus, type Observed } from './merge';
import { PortWatch } from './ports';
import { ProcessWatch } from './processes';
import type { ClusterStatus } from './types';
import { unlistedNodes } from './unlisted';

/** After a poll has taken this long, its predecessor's table stands only while the leader is known to run. */
const OUTDATED_MS = 8000;
const GUARD_MS = { watched: 100, idle: 1000 };
/** A usual delay beyond the leader's heartbeat time-out may come from stalls instead of load. */
const STALL_MS = 8000;

/** Keeps one cluster's status current from three independent sources: the leader, port probes and, for silent nodes, SSH. */
export class ClusterPoller {
  status: ClusterStatus | undefined;
  readonly cadence: Cadence;
  private readonly ports = new PortWatch(() => this.loops[1]?.wake());
  private readonly calls = new CallWatch((site, timeoutMs) =>
    opener([...this.cluster.nodeArgs.values()], { unshared: true })(site, timeoutMs),
  );
  private readonly processes = new ProcessWatch();
  private link: LeaderLink;
  private table: Observed['table'];
  private untold: Observed['untold'];
  /** Aliases that the table lists as online. */
  private online = new Set<string>();
  /** The slow nodes whose delay load can explain. */
  private loaded = new Set<string>();
  private isPollLate = false;
  private readonly facts = new FactsWatch();
  private hasPolled = false;
  private isStopped = false;
  private merging: NodeJS.Immediate | undefined;
  private mergeError: unknown;
  private readonly loops: Loop[];
  private guard: NodeJS.Timeout | undefined;

  constructor(
    private cluster: WatchedCluster,
    private readonly hooks: PollerHooks,
  ) {
    this.link = new LeaderLink(controllersOf(cluster));
    this.cadence = new Cadence(hooks, () => this.wake());
    const interval = (): number => this.cadence.nextMs();
    this.loops = [
      new Loop(this.paced(this.poll), interval),
      new Loop(this.paced(this.probe), interval, () => awaitsRepeat(this.ports.seen, this.calls.seen)),
    ];
    this.guardLink();
  }

  /** Polls early when the session with the leader closes. */
  private guardLink(): void {
    if (!this.link.alive) this.wake();
    this.guard = setTimeout(
      () => this.guardLink(),
      this.cadence.isWatched ? GUARD_MS.watched : GUARD_MS.idle,
    ).unref();
  }

  get inventory(): WatchedCluster {
    return this.cluster;
  }

  get name(): string {
    return this.cluster.name;
  }

  /** The errors that currently keep the status from being updated. */
  get errors(): unknown[] {
    return [this.mergeError, ...this.loops.map(({ error }) => error)].filter(Boolean);
  }

  /** Applies the current inventory data. */
  update(cluster: WatchedCluster): void {
    if (cluster === this.cluster) return;
    const moved = JSON.stringify(controllersOf(cluster)) !== JSON.stringify(controllersOf(this.cluster));
    this.cluster = cluster;
    if (moved) {
      this.link.close();
      this.link = new LeaderLink(controllersOf(cluster));
    }
    // Before the first poll, there is nothing to show.
    if (this.status) this.soon();
  }

  /** Registers a viewer. Returns a function that unregisters it. */
  watch(): () => void {
    return this.cadence.watch();
  }

  /** Triggers a poll now that also queries the version and licence again. */
  forgetFacts(): void {
    this.facts.forget();
    this.wake();
  }

  /** Call after nodes were started or stopped: what Deck saw of their processes is no longer true. */
  nodesChanged(): void {
    this.processes.forget();
    this.cadence.hurry();
  }

  /** Connects to a host's ports again, because an open probe outlasts a cut in the network. */
  async reprobe(address: string): Promise<void> {
    const nodes = this.cluster.nodes.filter(({ host }) => host === address);
    for (let time = 0; time < SILENT_TIMES; time++) await this.ports.renew(nodes);
    this.merge();
  }

  /** Polls again now. */
  wake(): void {
    for (const loop of this.loops) loop.wake();
  }

  /** Resolves once the status rests on a poll, and then a probe, that started after this call. */
  async refresh(): Promise<void> {
    for (const loop of this.loops) {
      this.cadence.endWaits();
      await loop.next();
    }
    if (this.merging && !this.isStopped) this.merge();
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.guard);
    clearImmediate(this.merging);
    for (const loop of this.loops) loop.stop();
    this.ports.close();
    this.calls.close();
    this.link.close();
  }

  private paced(work: Work): Work {
    return async (isAsked) => {
      await this.cadence.turn(isAsked);
      if (!this.isStopped) await work.call(this, isAsked);
    };
  }

  private async poll(isAsked: boolean): Promise<void> {
    const { link } = this;
    const began = performance.now();
    const timer = setInterval(() => this.whileLate(performance.now() - began), LATE_MS).unref();
    const inspection = await link.poll().finally(() => {
      clearInterval(timer);
      this.isPollLate = false;
    });
    if (link !== this.link) return;
    const isFirst = !this.hasPolled;
    this.hasPolled = true;
    this.take(inspection);
    if (isFirst) this.loops[1]?.wake();
    this.checkProcesses();
    if (this.status) this.hooks.confirmed(this.status);
    const facts = inspection.leader && this.facts.round(link, inspection.leader, () => this.soon());
    if (isAsked) await facts;
  }

  /** The other sources keep the status current while the controllers take their time. */
  private whileLate(waitedMs: number): void {
    if (this.isStopped) return;
    const leader = this.status?.nodes.find(({ alias }) => alias === this.status?.leader?.alias);
    const isOutdated = this.table && waitedMs > OUTDATED_MS && leader?.health !== 'running';
    if (isOutdated) this.take({ source: 'none', leader: null, nodes: [], asked: new Map() });
    if (isOutdated || !this.isPollLate) {
      this.isPollLate = true;
      this.loops[1]?.wake();
    }
  }

  /** Returns whether a node keeps Deck waiting for longer than it usually does. */
  private isQuiet(alias: string): boolean {
    const call = this.calls.seen.get(alias);
    return isOverdue(call) || (call?.result === 'late' && !this.loaded.has(alias));
  }

  private checkProcesses(): void {
    const { nodes, nodeArgs } = this.cluster;
    const doubted = nodes.filter(({ alias }) => !this.table || this.isQuiet(alias));
    void this.processes.round(doubted, nodeArgs, () => this.soon());
  }

  private take(inspection: Inspection): void {
    const at = Date.now();
    const { source, leader, hiddenLeader, nodes } = inspection;
    this.untold = inspection.untold;
    this.table = source === 'none' ? undefined : { at, from: source, rows: nodes, leader, hiddenLeader };
    const runs = (alias: string): boolean =>
      this.status?.nodes.find((node) => node.alias === alias)?.health === 'running';
    const isDropped = nodes.some(({ alias, online }) => !online && this.online.has(alias) && runs(alias));
    this.online = new Set(this.table?.rows.filter((row) => row.online).map(({ alias }) => alias));
    for (const { alias, address, port } of controllersOf(this.cluster)) {
      const answer = inspection.asked.get(siteKey({ host: address, port }));
      if (answer) this.calls.note(alias, answer, at);
    }
    if (isDropped) this.cadence.attend();
    this.merge();
  }

  private async probe(): Promise<void> {
    // Before the first poll, every node would be a suspect and get a throwaway connection.
    if (!this.hasPolled && !this.isPollLate) return;
    const nodes = allNodes(this.cluster.nodes, this.table?.rows ?? []);
    const suspect = (alias: string) => !this.online.has(alias);
    const unlisted = unlistedNodes(this.cluster.nodes, this.table?.rows ?? []);
    // An open probe stays open when the network is cut, so a call without a response triggers a new probe.
    const reprobe = (alias: string) => this.isQuiet(alias) || (suspect(alias) && !unlisted.includes(alias));
    await this.ports.round(nodes, reprobe, () => this.soon());
    this.calls.expire(this.ports.seen);
    const open = nodes.filter(({ alias }) => this.ports.seen.get(alias)?.result === 'accepts');
    const isDue = (alias: string) =>
      suspect(alias) || (this.isPollLate && alias === this.status?.leader?.alias);
    const { isAttentive } = this.cadence;
    // The leader's table misses most of a stall.
    const asksData = nodes.length <= MAX_HELD;
    const asked = open.filter(
      ({ alias, spec }) => isAttentive || isDue(alias) || (asksData && spec?.role === 'datanode'),
    );
    const changed = (alias: string): void => {
      this.soon();
      if (!this.isQuiet(alias)) return;
      if (this.online.has(alias) && !this.loaded.has(alias)) this.cadence.attend();
      this.checkProcesses();
      this.loops[1]?.wake();
    };
    void this.calls.round(asked, isDue, changed, isAttentive || asksData);
    if (this.isPollLate) this.checkProcesses();
    // While a controller responds, its next poll rebuilds the status anyway. Changes were reported above.
    if (!this.table) this.soon();
  }

  /** Coalesces simultaneous updates into one rebuild of the status. */
  private soon(): void {
    this.merging ??= setImmediate(() => this.merge());
  }

  /** Rebuilds the status from what has been observed. */
  merge(): void {
    clearImmediate(this.merging);
    this.merging = undefined;
    const { id, ha, nodes, restartFor } = this.cluster;
    const before = this.status;
    const { links, joining } = sightingsOf(id);
    const { roundAt } = this.ports;
    const slow = nodes.filter((node) => repliesLate(siteKey(node)));
    this.loaded = new Set(slow.flatMap((node) => (usualDelayMs(siteKey(node)) < STALL_MS ? node.alias : [])));
    this.processes.expire((alias) => !this.table || this.isQuiet(alias));
    if (this.table) this.processes.problems.clear();
    const delayMs = this.table?.leader ? usualDelayMs(siteKey(this.table.leader)) : 0;
    try {
      this.status = mergeStatus(
        {
          clusterId: id,
          now: Date.now(),
          intervalMs: this.hooks.intervalMs(this.cadence.isWatched) + LATE_MS * Math.floor(delayMs / LATE_MS),
          ha,
          nodes,
          restartFor,
          ...(this.table ? { table: this.table } : {}),
          untold: this.untold,
          links,
          joining,
          ports: this.ports.seen,
          calls: this.calls.seen,
          slow: new Set(slow.map(({ alias }) => alias)),
          processes: this.processes.seen,
          ...(roundAt === undefined ? {} : { probedAt: roundAt }),
          ...this.facts.seen,
          problems: [...this.processes.problems.values()],
        },
        before,
      );
      if (this.status.seq !== before?.seq) this.hooks.changed(this.status, before);
      if (before && hasWorsened(before, this.status)) this.cadence.attend();
      this.mergeError = undefined;
    } catch (err) {
      this.mergeError = err;
      logger().error({ err, clusterId: id }, 'building the cluster status failed');
    }
  }
}
