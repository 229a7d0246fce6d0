import 'server-only';
import { EventEmitter } from 'node:events';
import { singleton } from '@/lib/core/singleton';
import type { ClusterPoller } from './poller';
import type { ClusterStatus, StatusSummary } from './types';
import type { LiveEvents } from './wire';

export type AlertCounts = LiveEvents['alerts'];

interface HubEvents {
  /** A cluster's status changed. */
  status: [status: ClusterStatus, before: ClusterStatus | undefined];
  /** A controller responded, whether or not anything changed. */
  confirmed: [status: ClusterStatus];
  summaries: [changed: StatusSummary[], gone: string[]];
  alerts: [counts: AlertCounts];
}

/** Holds the live state of all clusters. There is one per process. */
export interface StatusHub {
  pollers: Map<string, ClusterPoller>;
  summaries: Map<string, StatusSummary>;
  alerts: AlertCounts;
  activeRuns: Map<string, NonNullable<StatusSummary['activeRun']>>;
  /** The pollers are running. */
  started: boolean;
  /** Number of open live streams. */
  streams: number;
  events: EventEmitter<HubEvents>;
}

export function statusHub(): StatusHub {
  return singleton<StatusHub>('status-hub', () => ({
    pollers: new Map(),
    summaries: new Map(),
    alerts: { open: 0, byCluster: {} },
    activeRuns: new Map(),
    started: false,
    streams: 0,
    events: new EventEmitter<HubEvents>().setMaxListeners(0),
  }));
}

/** Subscribes to one kind of event. Returns a function that unsubscribes. */
export function onHub<K extends keyof HubEvents>(
  kind: K,
  listener: (...args: HubEvents[K]) => void,
): () => void {
  const events = statusHub().events as EventEmitter;
  events.on(kind, listener);
  return () => {
    events.off(kind, listener);
  };
}
