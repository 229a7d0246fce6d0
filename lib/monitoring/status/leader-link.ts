import 'server-only';
import { askLeader, opener, siteOf } from '@/lib/cluster/installations/sessions/leader';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { closeAfter } from '@/lib/core/async/closing';
import type { CannotTell } from '@/lib/core/findings/cannot-tell';
import { hasMajority } from '@/lib/core/topology/majority';
import { isDdbError, type Site } from '@/lib/protocols/dolphindb/errors';
import { loadedLicence } from '@/lib/protocols/dolphindb/licence';
import { version } from '@/lib/protocols/dolphindb/nodes';
import { type ClusterNode, clusterPerf } from '@/lib/protocols/dolphindb/perf';
import { usualDelayMs } from '@/lib/protocols/dolphindb/reply-times';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { scalar } from '@/lib/protocols/dolphindb/values';
import { ANSWERS, type Answer, answerOf } from './calls';

/** One poll of a cluster through its controllers. */
export interface Inspection {
  source: 'leader' | 'controller' | 'none';
  leader: Site | null;
  /** The alias of a leader that followers name, but that does not respond to Deck. */
  hiddenLeader?: string;
  nodes: ClusterNode[];
  /** The controllers respond, but their list of nodes says nothing. */
  untold?: CannotTell;
  /**
   * Call results of the controllers that were queried directly, by `host:port`. Those that did not
   * respond are absent.
   */
  asked: Map<string, Answer>;
}

/** The leader's version and licence, queried rarely. */
export interface LeaderFacts {
  version?: string;
  licenceExpires?: string;
}

/** How long a query waits for a controller that shows no sign of life, in ms. */
const ASK_MS = 2500;
const DISCOVER_MS = 1500;
/** The most that is added to these for a slow link. */
const SLACK_MS = 4000;
const FACTS_MS = 5000;

/** Returns `host:port`. */
export const siteKey = ({ host, port }: Site): string => `${host}:${port}`;

const activeMasterOf = async (session: DdbSession, timeoutMs: number) =>
  scalar(await session.call('getActiveMaster', [], { timeoutMs }));

const controllersIn = (nodes: ClusterNode[]) => nodes.filter(({ role }) => role === 'controller');

/** Servers before 2.00.7 and 1.30.19 have no column isLeader; without HA the column is empty. */
function unmarked(nodes: ClusterNode[]): boolean {
  return controllersIn(nodes).every(({ isLeader }) => isLeader === null);
}

/** Keeps one session open with the leader, after verifying that it belongs to the cluster. Follows leader changes. */
export class LeaderLink {
  private session: DdbSession | undefined;
  private site: Site | undefined;
  private closed = false;
  private askingFacts: Promise<LeaderFacts> | undefined;
  /** How many it has opened. After a new one, the leader may run another version. */
  sessions = 0;

  constructor(private readonly controllers: NodeArgs[]) {}

  /** False when the session was lost, in which case the caller should poll again at once. */
  get alive(): boolean {
    return this.session === undefined || this.session.open;
  }

  /** Queries the leader's table. Never throws on network errors. Slow controllers can make it take a minute or more. */
  async poll(): Promise<Inspection> {
    return (await this.askLeader()) ?? (await this.discover());
  }

  /** Returns the leader's version and licence, where reported. */
  facts(): Promise<LeaderFacts> {
    this.askingFacts = this.askFacts();
    return this.askingFacts;
  }

  private async askFacts(): Promise<LeaderFacts> {
    const { session } = this;
    if (!session?.open) return {};
    const options = { timeoutMs: FACTS_MS };
    const number = (await version(session, options).catch(() => undefined))?.number;
    const expires = (await loadedLicence(session, options).catch(() => undefined))?.expiration;
    return { ...(number && { version: number }), ...(expires && { licenceExpires: expires }) };
  }

  /** Closes the link permanently, including a poll in progress. */
  close(): void {
    this.closed = true;
    this.hangUp();
  }

  private withSlack(ms: number): number {
    const usualMs = Math.max(0, ...this.controllers.map((node) => usualDelayMs(siteKey(siteOf(node)))));
    // A new connection takes three round trips.
    return ms + Math.min(SLACK_MS, Math.round(3 * usualMs));
  }

  private hangUp(): void {
    this.session?.close();
    this.session = undefined;
    this.site = undefined;
  }

  private async askLeader(): Promise<Inspection | undefined> {
    const { session, site } = this;
    if (!session || !site) return undefined;
    if (session.open) {
      try {
        // Behind these calls, the poll would time out unsent and lose a sound session.
        await this.askingFacts;
        const nodes = await clusterPerf(session, { timeoutMs: this.withSlack(ASK_MS) });
        if (await this.leads(session, site, nodes)) {
          return { source: 'leader', leader: site, nodes, asked: new Map([[siteKey(site), ANSWERS]]) };
        }
      } catch (error) {
        if (!isDdbError(error)) throw error;
      }
    }
    return undefined;
  }

  private async leads(session: DdbSession, site: Site, nodes: ClusterNode[]): Promise<boolean> {
    const controllers = controllersIn(nodes);
    if (!unmarked(nodes)) {
      // A leader that is cut off may not know yet that the others have elected a new one.
      const isFollowed = hasMajority(controllers.filter(({ online }) => online).length, controllers.length);
      return isFollowed && controllers.some((row) => row.isLeader === true && isSame(row, site));
    }
    if (this.controllers.length <= 1) return true;
    const active = await activeMasterOf(session, ASK_MS);
    return active !== '' && active === (site.alias ?? controllers.find((row) => isSame(row, site))?.alias);
  }

  private async discover(): Promise<Inspection> {
    const options = { asksUnlisted: false, unshared: true };
    const view = await askLeader(this.controllers, this.withSlack(DISCOVER_MS), options);
    const asked: Inspection['asked'] = new Map();
    for (const controller of view.controllers) {
      const answer = controller.reachable ? ANSWERS : answerOf(controller.error);
      if (answer) asked.set(siteKey(controller), answer);
    }
    const reachable = view.controllers.filter((controller) => controller.reachable);
    const old = !view.leader && view.nodes.length > 0 && unmarked(view.nodes);
    const leader = view.leader ?? (old ? await this.activeMaster(reachable) : null);
    const { untold } = view;
    if (leader && (await this.open(leader))) {
      if (untold) return { source: 'controller', leader, nodes: [], untold, asked };
      const nodes = view.leader ? view.nodes : ((await this.askLeader())?.nodes ?? view.nodes);
      return { source: 'leader', leader, nodes, asked };
    }
    this.hangUp();
    return {
      ...(untold && { untold }),
      source: view.nodes.length > 0 ? 'controller' : 'none',
      leader: null,
      hiddenLeader: leader?.alias ?? view.hiddenLeader,
      nodes: view.nodes,
      asked,
    };
  }

  /** Finds the leader on servers whose table does not mark it. */
  private async activeMaster(reachable: Site[]): Promise<Site | null> {
    for (const site of reachable) {
      try {
        const session = await opener(this.controllers, { unshared: true })(site, DISCOVER_MS);
        const alias = await closeAfter(session, () => activeMasterOf(session, DISCOVER_MS));
        const found = this.controllers.find((controller) => controller.alias === alias);
        if (found) return siteOf(found);
      } catch (error) {
        if (!isDdbError(error)) throw error;
      }
    }
    return null;
  }

  private async open(leader: Site): Promise<boolean> {
    // A leader whose own list does not show that it leads is found again in every poll.
    if (this.session?.open && this.site && isSame(this.site, leader)) return true;
    const known = this.controllers.map(siteOf).find((site) => isSame(leader, site));
    this.hangUp();
    try {
      this.session = await opener(this.controllers, { unshared: true })(leader, this.withSlack(DISCOVER_MS));
      this.sessions++;
      if (this.closed) this.session.close();
      const alias = leader.alias ?? known?.alias;
      this.site = { ...leader, ...(alias && { alias }) };
      return true;
    } catch (error) {
      if (!isDdbError(error)) throw error;
      return false;
    }
  }
}

function isSame(a: Site, b: Site): boolean {
  if (a.port === b.port && a.host.toLowerCase() === b.host.toLowerCase()) return true;
  return a.alias !== undefined && a.alias === b.alias;
}
