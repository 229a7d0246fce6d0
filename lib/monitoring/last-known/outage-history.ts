// Keeps when nodes were down, for the charts. Alerts wait before they are raised, so they miss a short outage.
import 'server-only';
import { type OutageNote, probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { singleton } from '@/lib/core/singleton';
import { isUnavailable } from '@/lib/monitoring/overview/rows';
import type { ClusterStatus } from '@/lib/monitoring/status/types';
import { db } from '@/lib/platform/db/client';
import { expectations } from './planned-stops';

const KEPT = 200;

interface Sighting {
  /** The aliases of the nodes that are down, although nobody stopped them. */
  down: string[];
  /** Those, and the nodes that are starting or not checked yet. */
  notBack: string[];
}

const memory = (): Map<string, { key: string; saved: Promise<void> }> =>
  singleton('outage-history', () => new Map());

function sightingOf({ clusterId, nodes, at, intervalMs }: ClusterStatus): Sighting {
  const { busy, stopped } = expectations(clusterId, at, intervalMs);
  const absent = nodes.filter(
    ({ alias, health, superseded }) => health !== 'running' && !superseded && !stopped.has(alias),
  );
  const down = absent.filter(
    (node) =>
      isUnavailable(node) && (node.health === 'unreachable' || !(node.unconfirmed || busy.has(node.alias))),
  );
  return { down: down.map(({ alias }) => alias), notBack: absent.map(({ alias }) => alias) };
}

function updated(notes: OutageNote[], { down, notBack }: Sighting, at: number): OutageNote[] {
  const absent = new Set(notBack);
  const all = notes.map((note): OutageNote => {
    const waiting = note.waiting.filter((alias) => absent.has(alias));
    return { ...note, waiting, ...(waiting.length === 0 && { to: note.to ?? at }) };
  });
  const known = new Set(all.flatMap(({ waiting }) => waiting));
  const waiting = down.filter((alias) => !known.has(alias));
  if (waiting[0]) all.push({ from: at, alias: waiting[0], count: waiting.length, waiting });
  return all.filter(({ to }, index) => to === undefined || index >= all.length - KEPT);
}

async function save({ clusterId, at }: ClusterStatus, sighting: Sighting): Promise<void> {
  const before = (await probeNote(clusterId, 'outages')) ?? [];
  if (sighting.down.length === 0 && before.every(({ to }) => to !== undefined)) return;
  await db().$transaction(async (tx) => {
    if ((await tx.cluster.count({ where: { id: clusterId } })) > 0)
      await saveProbeNote(clusterId, 'outages', updated(before, sighting, at), tx);
  });
}

/** Stores the start or end of an outage. It uses the database only when a node's state has changed. */
export async function noteOutages(status: ClusterStatus): Promise<void> {
  const sighting = sightingOf(status);
  const key = JSON.stringify(sighting);
  const last = memory().get(status.clusterId);
  if (last?.key === key) return;
  const saving = (last?.saved ?? Promise.resolve()).then(() => save(status, sighting));
  const own = {
    key,
    // After a failure, the next status tries again.
    saved: saving.catch((): void => {
      own.key = '';
    }),
  };
  memory().set(status.clusterId, own);
  await saving;
}
