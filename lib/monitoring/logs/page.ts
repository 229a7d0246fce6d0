import 'server-only';
import { nodesByAlias, type ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import type { RoleName } from '@/lib/core/access/roles';
import { closeAfter } from '@/lib/core/async/closing';
import { publicError } from '@/lib/core/http/http';
import { admitToLog } from './access';
import { type Clean, lineCleaner } from './clean';
import { isFiltering, passes } from './filter';
import { readMoment, stampOf } from './format';
import { openLog, openRotated } from './open';
import { ownSignal } from './own-signal';
import { readPart } from './read-part';
import { filterOf, type PageQuery } from './request';
import type { LogEntry, LogFilter, LogPage, LogPart, LogSource } from './types';

const UTC = { zoneMinutes: 0, aheadMs: 0 };

/** Returns the requested time on the node's clock. */
function wallTime(at: string, clock: LogSource['clock']): string {
  const moment = readMoment(at);
  if (!moment) return '';
  return 'wall' in moment ? moment.wall : stampOf(moment.instant, clock ?? UTC);
}

/** Masks entries and drops those that no longer match, so that a search cannot be used to guess a secret. */
export function cleaned(entries: LogEntry[], filter: LogFilter, clean: Clean): LogEntry[] {
  const safe = entries.map((entry) => ({ ...entry, text: clean(entry.text) }));
  return isFiltering(filter) ? safe.filter((entry) => entry.continues || passes(entry, filter)) : safe;
}

async function partOf(
  clusterId: string,
  node: ResolvedNode,
  query: PageQuery,
  clean: Clean,
  signal: AbortSignal,
): Promise<{ part: LogPart; stamp: string }> {
  const { alias } = node;
  const filter = filterOf(query);
  try {
    const options = { clusterId, kind: query.kind, way: query.via, searching: isFiltering(filter), signal };
    // Only the host can distinguish the files of a log.
    const onHost = query.via === 'auto' && Boolean(query.cursors?.[alias]?.file);
    const { reader, source } = await openLog(node, onHost ? { ...options, way: 'ssh' } : options);
    return await closeAfter(reader, async () => {
      const stamp = query.at ? wallTime(query.at, source.clock) : '';
      const openHost =
        query.via === 'auto' ? async () => (await openRotated(node, options)).reader : undefined;
      const wanted = { to: query.to, kind: query.kind, cursor: query.cursors?.[alias], stamp, filter };
      const { size, entries, search, ...found } = await readPart(reader, wanted, openHost);
      const shown = cleaned(entries, filter, clean);
      // Counting dropped lines would still reveal that the text is there.
      const matches = shown.length < entries.length ? shown.length : search?.matches;
      const counted = search && matches !== undefined && { search: { ...search, matches } };
      return { part: { alias, ...found, entries: shown, sizeBytes: size, source, ...counted }, stamp };
    });
  } catch (error) {
    return {
      part: { alias, entries: [], atStart: true, atEnd: true, problem: publicError(error) },
      stamp: '',
    };
  }
}

/** Returns a page of several nodes' logs: the newest, next to given positions, or around a time. An unreadable log carries its error. Throws AUTH-FORBIDDEN, NOT-FOUND and LOG-TEXT. */
export async function logPage(
  clusterId: string,
  query: PageQuery,
  role: RoleName,
  signal: AbortSignal,
): Promise<LogPage> {
  const hide = await admitToLog(clusterId, query.kind, role);
  filterOf(query);
  const [nodes, clean] = await Promise.all([nodesByAlias(clusterId, query.nodes), lineCleaner(clusterId)]);
  const found = await Promise.all(
    nodes.map((node) => partOf(clusterId, node, query, (text) => clean(hide(text)), ownSignal(signal))),
  );
  const times = found.filter(({ stamp }) => stamp).map(({ part, stamp }) => [part.alias, stamp]);
  return {
    parts: found.map(({ part }) => part),
    ...(times.length > 0 && { at: Object.fromEntries(times) }),
  };
}
