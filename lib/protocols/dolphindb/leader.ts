import { closeAfter } from '@/lib/core/async/closing';
import { type CannotTell, cannotTellOf, isCannotTell } from '@/lib/core/findings/cannot-tell';
import { singleton } from '@/lib/core/singleton';
import { hasMajority } from '@/lib/core/topology/majority';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { hiddenLeader, inContact, isMislisted, listsOffline } from './contact';
import { type DdbError, isDdbError, type Site } from './errors';
import { type ControllerAnswer, decideLeader, isSelf, vote } from './leader-decide';
import { type ClusterNode, perfTable } from './perf';
import { type DdbSession, openSession } from './session';
import { shareCalls } from './shared-calls';
import { scalar } from './values';

export interface FindLeaderOptions {
  /** Timeout in ms for each request. */
  timeoutMs?: number;
  /** Opens a session at a site. The default does not check the node's identity. */
  open?: OpenSite;
  /** Has every controller list the nodes, which also shows one that hangs only in that call. */
  isThorough?: boolean;
}

/** Opens a session with the node that is expected at a site, within a deadline in ms. */
export type OpenSite = (site: Site, timeoutMs: number) => Promise<DdbSession>;

/** Connects without an identity check. */
export const openAnyone: OpenSite = ({ host, port }, timeoutMs) => openSession({ host, port, timeoutMs });

export interface ControllerState extends Site {
  reachable: boolean;
  /** It responds to Deck, but is not in contact with the other controllers, so it does not count for the quorum. */
  cutOff?: true;
  isLeader: boolean | null;
  /** Why it did not respond. */
  error?: DdbError;
}

/** Returns whether a controller responds to Deck and counts for the quorum. */
export const isInContact = (state?: ControllerState): boolean => Boolean(state?.reachable && !state.cutOff);

export interface LeaderView {
  /** The address at which Deck reaches the leader; null during an election or without a majority. */
  leader: Site | null;
  /** The alias of a leader that its followers name, but that does not respond to Deck. It may just have died. */
  hiddenLeader?: string;
  controllers: ControllerState[];
  /** More than half of the controllers respond and are in contact. */
  quorum: boolean;
  /** The nodes as reported by the leader, or else by the first controller that responded. Empty if none did. */
  nodes: ClusterNode[];
  /** That controller responded, but its list of nodes says nothing. */
  untold?: CannotTell;
}

interface Asked extends ControllerAnswer {
  error?: DdbError;
  /** The leader's alias, from a controller that was asked for nothing else. */
  follows?: string;
  untold?: CannotTell;
}

/** Returns the leader's alias, or '' if this controller knows of no leader. */
export async function activeMaster(session: DdbSession, timeoutMs: number): Promise<string> {
  try {
    return String(scalar(await session.call('getActiveMaster', [], { timeoutMs })) ?? '');
  } catch (error) {
    if (!isDdbError(error) || !session.open) throw error;
    return '';
  }
}

async function askController(site: Site, options: FindLeaderOptions, isBrief = false): Promise<Asked> {
  const timeoutMs = options.timeoutMs ?? 3000;
  try {
    const session = await (options.open ?? openAnyone)(site, timeoutMs);
    return await closeAfter(session, async () => {
      if (isBrief) return { site, follows: await activeMaster(session, timeoutMs) };
      const table = await perfTable(session, { timeoutMs }).catch(
        (error: unknown) => cannotTellOf(error) ?? Promise.reject(error),
      );
      if (isCannotTell(table))
        return { site, nodes: [], untold: table, activeMaster: await activeMaster(session, timeoutMs) };
      const { nodes, marksLeader } = table;
      const own = nodes.find((node) => node.port === site.port && node.host === site.host);
      const answer = { site: { ...site, alias: site.alias ?? own?.alias }, nodes };
      if (marksLeader || isStandaloneNode(own)) return answer;
      return { ...answer, activeMaster: await activeMaster(session, timeoutMs) };
    });
  } catch (error) {
    if (!isDdbError(error)) throw error;
    return { site, redirect: error.leader, error };
  }
}

/**
 * Controllers list their nodes one at a time, and only the leader's list is used. So while the `expected` leader
 * still leads, the others are only asked whom they follow.
 */
async function askAll(sites: Site[], options: FindLeaderOptions, expected?: Site): Promise<Asked[]> {
  const isBrief = ({ alias }: Site): boolean => Boolean(alias && expected?.alias && alias !== expected.alias);
  const answers = await Promise.all(sites.map((site) => askController(site, options, isBrief(site))));
  const leader = answers.find(({ site, nodes }) => nodes && site.alias === expected?.alias);
  const claim = leader && vote(leader);
  const isAgreed =
    leader &&
    claim &&
    isSelf(leader, claim) &&
    answers.every(({ follows = claim.alias }) => follows === claim.alias);
  return Promise.all(
    answers.map((answer) => {
      if (answer.follows === undefined) return answer;
      return isAgreed && !listsOffline(leader, answer)
        ? { site: answer.site, nodes: [], redirect: claim }
        : askController(answer.site, options);
    }),
  );
}

function claimedElsewhere(answers: Asked[]): Site[] {
  const claims = answers.flatMap(({ redirect, nodes }) => [
    ...(redirect ? [redirect] : []),
    ...(nodes ?? [])
      .filter((node) => node.role === 'controller' && node.isLeader)
      .map(({ host, port, alias }) => ({ host, port, alias })),
  ]);
  const unknown = claims.filter((claim) => !answers.some((answer) => isSelf(answer, claim)));
  return unknown.slice(0, 1);
}

/** Resolves the leader alias reported by a server without `isLeader` to that controller's site. */
function withNamedLeader(answer: Asked, all: Asked[]): Asked {
  if (!answer.activeMaster) return answer;
  const known = [...all.map(({ site }) => site), ...(answer.nodes ?? [])];
  const named = known.find(({ alias }) => alias === answer.activeMaster);
  return named ? { ...answer, redirect: { host: named.host, port: named.port, alias: named.alias } } : answer;
}

/** Servers without `isLeader` do not list the other controllers, so each one's own row is added. */
function nodesOf(chosen: ControllerAnswer | undefined, all: Asked[]): ClusterNode[] {
  const source = chosen ?? all.find(({ nodes }) => nodes);
  const nodes = source?.nodes ?? [];
  if (source?.activeMaster === undefined) return nodes;
  const ownRows = all.flatMap((answer) => answer.nodes?.filter((row) => isSelf(answer, row)) ?? []);
  return [...nodes, ...ownRows.filter((row) => !nodes.some(({ alias }) => alias === row.alias))];
}

const RECENT_MS = 60_000;

interface LastLeader {
  site: Site;
  at: number;
  /** Its list has the `isLeader` column. Older servers' lists are incomplete on their own. */
  isMarked: boolean;
}

const lastLeaders = singleton('last-leaders', () => new Map<string, LastLeader>());
const keyOf = (controllers: Site[]): string =>
  controllers
    .map(({ host, port }) => `${host}:${port}`)
    .sort()
    .join();

/** Returns the leader that these controllers agreed on within the last minute. It may have changed since. */
export function recentLeader(controllers: Site[]): Site | undefined {
  const last = lastLeaders.get(keyOf(controllers));
  return last && performance.now() - last.at < RECENT_MS ? last.site : undefined;
}

/** Queries all controllers for the leader, as guest. A leader outside the list is queried too. Never throws on network errors. */
export async function findLeader(controllers: Site[], options: FindLeaderOptions = {}): Promise<LeaderView> {
  const ask = async (sites: Site[], expected?: Site): Promise<Asked[]> => {
    shareCalls([...controllers, ...sites]);
    const answers = await askAll(sites, options, expected);
    return answers.map((answer) => withNamedLeader(answer, answers));
  };
  const last = lastLeaders.get(keyOf(controllers));
  const listed = await ask(controllers, last?.isMarked && !options.isThorough ? last.site : undefined);
  const further = await ask(claimedElsewhere(listed));
  const chosen: Asked | undefined = decideLeader([...listed, ...further]);
  const reachable = (answer: Asked) =>
    answer.nodes !== undefined || isDdbError(answer.error, 'DDB-NOT-LEADER');
  const responding = listed.filter(reachable);
  const silent = listed.filter((answer) => !reachable(answer));
  const hidden = chosen ? undefined : hiddenLeader(responding, silent);
  const group = inContact(responding, chosen);
  const untold = (chosen ?? responding[0])?.untold;
  const mislisted = group.filter(isMislisted);
  const quorum = hasMajority(group.length, controllers.length);
  if (chosen && quorum)
    lastLeaders.set(keyOf(controllers), {
      site: chosen.site,
      at: performance.now(),
      isMarked: chosen.activeMaster === undefined,
    });
  else lastLeaders.delete(keyOf(controllers));
  return {
    leader: chosen?.site ?? null,
    ...(hidden && { hiddenLeader: hidden.site.alias }),
    controllers: listed.map((answer) => ({
      ...answer.site,
      reachable: reachable(answer),
      ...(reachable(answer) && !group.includes(answer) && { cutOff: true as const }),
      isLeader: chosen ? answer === chosen : null,
      error: answer.error,
    })),
    quorum,
    nodes: nodesOf(chosen, listed).map((row) =>
      mislisted.some((answer) => isSelf(answer, row)) ? { ...row, state: 1, online: true } : row,
    ),
    ...(untold && { untold }),
  };
}
