import 'server-only';
import { preferringRoot } from '@/lib/cluster/installations/remote';
import { unfinishedUpgradeOf } from '@/lib/cluster/records/open-upgrade';
import { type ResolvedNode, resolveNodes } from '@/lib/cluster/records/resolve-nodes';
import { toAppError } from '@/lib/core/errors/errors';
import { groupBy } from '@/lib/core/group-by';
import { singleton } from '@/lib/core/singleton';
import { sharedConnection } from '@/lib/inventory/hosts/connections';
import { messageCleaner } from '@/lib/monitoring/logs/clean';
import { withoutScripts } from '@/lib/monitoring/logs/scripts';
import { statusOf } from '@/lib/monitoring/status/status';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { withOrder } from '@/lib/state/upgrade-advice';
import { stoppedByRuns } from './by-run';
import { hostFactsCommand, parseHostFacts } from './collect-evidence';
import { diagnoseOutage } from './diagnose';
import { shownLines } from './last-words';
import { ranSince } from './superseded';
import type { Outage } from './types';

const CONNECT_MS = 5000;
const CHECK_MS = 10_000;
/** Recheck interval for results that may change: an unresponsive host, an exiting process or a cause that a user removes. */
const AGAIN_MS = 10_000;
/** Something may have tried to restart a dead node, and failed too quickly for a poll to notice. */
const DEAD_AGAIN_MS = 60_000;

/** `wroteAt`: the last sign of life in its log; `open`: may still change. */
type Found = Outage & { wroteAt?: number; open?: boolean };

interface Away {
  place: ResolvedNode;
  status: NodeStatus;
}

async function ask({ hostId }: ResolvedNode, command: string): Promise<string> {
  const connection = await sharedConnection(hostId, { timeoutMs: CONNECT_MS, retrySudo: false });
  const options = { timeoutMs: CHECK_MS, label: 'find out why nodes stopped' };
  try {
    // Only root may see all users' processes and, on many systems, the kernel log.
    return (await preferringRoot(connection).exec(command, options)).stdout;
  } finally {
    connection.close();
  }
}

function unseen({ alias, evidence }: NodeStatus, error: unknown): Found {
  const { text, code } = toAppError(error);
  const why = {
    en: `${evidence?.en ?? ''} Deck cannot check the host: ${text.en} (${code})`.trim(),
    zh: `${evidence?.zh ?? ''}Deck 无法查看所在主机：${text.zh}（${code}）`,
  };
  return { alias, died: false, why, lines: [], open: true };
}

/** Inspects one host for its down nodes. Never throws. */
async function inspectAt(clusterId: string, away: [Away, ...Away[]]): Promise<Found[]> {
  const locations = away.map(({ place }) => place);
  try {
    const output = await ask(away[0].place, hostFactsCommand(locations));
    const { host, nodes } = parseHostFacts(output, locations, Date.now());
    const clean = await messageCleaner(clusterId);
    return away.flatMap(({ status }, at): Found[] => {
      const observed = nodes[at];
      if (!observed) return [];
      const { output: written, log, wroteAt, pid, portTaken, missing, fullDisks } = observed;
      return [
        {
          alias: status.alias,
          lines: shownLines(log.length > 0 ? log : written).map((line) =>
            clean(withoutScripts(line).slice(0, 400)),
          ),
          ...diagnoseOutage(status, host, observed),
          ...(wroteAt !== undefined && { wroteAt }),
          ...(portTaken && pid === undefined && { startFailedAt: Date.now() }),
          open: pid !== undefined || portTaken || missing !== undefined || fullDisks.length > 0,
        },
      ];
    });
  } catch (error) {
    return away.map(({ status }) => unseen(status, error));
  }
}

interface Kept {
  found: Promise<Found | undefined>;
  /** On the `performance.now()` clock. */
  until: number;
}

/** Returns the hosts' evidence for these nodes, which is kept while it cannot change. */
async function inspectedNodes(clusterId: string, away: Away[]): Promise<Found[]> {
  const memory = singleton('outages', () => new Map<string, Map<string, Kept>>());
  const before = memory.get(clusterId);
  const keyOf = ({ status }: Away) => `${status.alias} ${status.since} ${status.health}`;
  const now = new Map<string, Kept>();
  const due: Away[] = [];
  for (const each of away) {
    const kept = before?.get(keyOf(each));
    if (kept && kept.until > performance.now()) now.set(keyOf(each), kept);
    else due.push(each);
  }
  for (const group of groupBy(due, ({ place }) => place.hostId).values()) {
    const inspect = inspectAt(clusterId, group);
    for (const each of group) {
      const own = inspect.then((all) => all.find(({ alias }) => alias === each.status.alias));
      const kept: Kept = { found: own, until: Number.POSITIVE_INFINITY };
      void own.then((found) => {
        if (found?.open) kept.until = performance.now() + AGAIN_MS;
        else if (found?.died) kept.until = performance.now() + DEAD_AGAIN_MS;
      });
      now.set(keyOf(each), kept);
    }
  }
  memory.set(clusterId, now);
  return (await Promise.all([...now.values()].map(({ found }) => found))).filter((one) => one !== undefined);
}

/** Returns why each down node is down, omitting nodes on unreachable hosts. */
export async function outagesOf(clusterId: string): Promise<Outage[]> {
  const gone = (statusOf(clusterId)?.nodes ?? []).filter(
    ({ health }) => health === 'stopped' || health === 'unresponsive',
  );
  if (gone.length === 0) return [];
  const locations = new Map((await resolveNodes(clusterId)).map((place) => [place.alias, place]));
  const away = gone.flatMap((status): Away[] => {
    const place = locations.get(status.alias);
    return place ? [{ place, status }] : [];
  });
  const [runs, seen] = await Promise.all([stoppedByRuns(clusterId), inspectedNodes(clusterId, away)]);
  const outages = seen.map(({ wroteAt = 0, open: _, ...found }): Outage => {
    const byRun = runs.get(found.alias);
    const status = gone.find(({ alias }) => alias === found.alias);
    if (!byRun || !status || ranSince(byRun, wroteAt, status)) return found;
    const { completed: __, ...stop } = byRun;
    // The host has better evidence of why a node crashed. The run only shows when.
    return stop.died && found.died ? { ...found, run: stop.run } : { ...stop, lines: found.lines };
  });
  const upgrade = await unfinishedUpgradeOf(clusterId);
  return outages.map(({ code, ...each }) =>
    upgrade && each.remedy ? { ...each, remedy: withOrder(upgrade, each.remedy, code) } : each,
  );
}
