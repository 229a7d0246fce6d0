import 'server-only';
import { randomUUID } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { type Access, can, fullAccess } from '@/lib/core/access/access';
import { type EventWriter, eventStream } from '@/lib/core/http/sse';
import { singleton } from '@/lib/core/singleton';
import { hasDiskSpace } from '@/lib/platform/db/disk-space';
import { onHub, statusHub } from './hub';
import { statusOf, statusSummaries, watchStatus } from './status';
import { visibleCounts } from './visible';
import type { LiveEvents } from './wire';
import { WireSender } from './wire-sender';

const BEAT_MS = 1000;
/** Limit on the average bytes per second sent to a tab, as measured on the wire. */
const BYTES_PER_S = 16_000;
const BUFFER_BYTES = 256 * 1024;
const SAMPLE = { minBytes: 2000, every: 20 };
const MAX_VISIBLE = 200;

export interface LiveStreamOptions {
  /** The cluster whose status is sent. Without it, only global events are sent. */
  clusterId?: string;
  /** The client's access. The stream carries no data about other clusters. */
  access?: Access;
  /** The browser accepts gzip. */
  gzip: boolean;
  /** Aborted when the client disconnects. */
  signal: AbortSignal;
  /** Adds events of its own. */
  opened?: (out: EventWriter) => void;
}

const streams = () => singleton('live-streams', () => new Map<string, LiveStream>());

/** Sets which rows of a stream's cluster are on screen. Returns false if there is no such stream. */
export function setVisible(stream: string, aliases: string[]): boolean {
  const found = streams().get(stream);
  found?.show(aliases.slice(0, MAX_VISIBLE));
  return found !== undefined;
}

/**
 * Returns the server-sent events of one tab (`LiveEvents`). The stream closes after ten minutes, at shutdown or
 * when the client disconnects.
 */
export function liveEventStream(options: LiveStreamOptions): ReadableStream<Uint8Array> {
  const { clusterId, access = fullAccess, ...rest } = options;
  const allowed = { ...rest, access, ...(can(access, 'viewer', clusterId) && { clusterId }) };
  return eventStream(options.signal, BUFFER_BYTES, (out) => new LiveStream(allowed, out));
}

/** Counts raw and compressed bytes. Next does not report its compressed size, so it is estimated from samples. */
function meter(out: EventWriter, gzip: boolean) {
  const counted = { raw: 0, sent: 0 };
  const sample = { ratio: 1, due: 0 };
  out.onWrite = (text) => {
    const bytes = Buffer.byteLength(text);
    if (gzip && bytes >= SAMPLE.minBytes && sample.due-- === 0)
      Object.assign(sample, { ratio: gzipSync(text).length / bytes, due: SAMPLE.every });
    counted.raw += bytes;
    counted.sent += bytes * sample.ratio;
  };
  return counted;
}

class LiveStream {
  private readonly id = randomUUID();
  private readonly counted;
  private readonly sender = new WireSender();
  private visible: ReadonlySet<string> = new Set();
  private watching = false;
  private allowance = { bytes: BYTES_PER_S, at: Date.now(), sent: 0 };

  constructor(
    private readonly options: LiveStreamOptions & { access: Access },
    private readonly out: EventWriter,
  ) {
    this.counted = meter(out, options.gzip);
    const { access } = options;
    const sees = (clusterId: string) => can(access, 'viewer', clusterId);
    const ends = [
      onHub('status', ({ clusterId }) => this.push(clusterId)),
      onHub('summaries', (allChanged, allGone) => {
        const changed = allChanged.filter(({ clusterId }) => sees(clusterId));
        const gone = allGone.filter(sees);
        if (changed.length + gone.length > 0)
          this.send('glances', { changed, ...(gone.length > 0 ? { gone } : {}) });
      }),
      onHub('alerts', (counts) => this.send('alerts', visibleCounts(counts, access))),
    ];
    const beat = setInterval(() => this.beat(), BEAT_MS);
    streams().set(this.id, this);
    statusHub().streams++;
    out.signal.addEventListener('abort', () => {
      clearInterval(beat);
      for (const end of ends) end();
      streams().delete(this.id);
      statusHub().streams--;
    });
    this.send('hello', { stream: this.id });
    this.send('glances', { changed: statusSummaries(access) });
    this.send('alerts', visibleCounts(statusHub().alerts, access));
    options.opened?.(out);
    this.beat();
  }

  show(aliases: string[]): void {
    this.visible = new Set(aliases);
    this.sender.sightChanged();
    if (this.options.clusterId) this.push(this.options.clusterId);
  }

  private send<K extends keyof LiveEvents>(event: K, data: LiveEvents[K]): void {
    this.out.event(event, data);
  }

  private beat(): void {
    const { clusterId } = this.options;
    if (clusterId && !this.watching && statusHub().pollers.has(clusterId)) {
      this.watching = true;
      watchStatus(clusterId, this.out.signal);
    }
    if (clusterId) this.push(clusterId);
    const status = clusterId ? statusOf(clusterId) : undefined;
    const snapshot = status ? { at: status.at, intervalMs: status.intervalMs } : {};
    this.send('beat', { now: Date.now(), ...snapshot, ...(!hasDiskSpace() && { diskFull: true }) });
  }

  /** Sends what changed. A client that falls behind gets the accumulated changes later. */
  private push(clusterId: string): void {
    if (clusterId !== this.options.clusterId || this.out.signal.aborted || this.out.isFull) return;
    const status = statusOf(clusterId);
    if (!status) return;
    const next = this.sender.next(status, { visible: this.visible, maxBytes: this.budget() });
    if (next) this.out.event(next.event, next.data);
  }

  /** Returns the JSON bytes that metrics may use now, to keep the average rate under the limit. */
  private budget(): number {
    const now = Date.now();
    const { bytes, at, sent } = this.allowance;
    const earned = ((now - at) / 1000) * BYTES_PER_S;
    const left = Math.min(BYTES_PER_S, bytes + earned - (this.counted.sent - sent));
    this.allowance = { bytes: Math.max(-BYTES_PER_S, left), at: now, sent: this.counted.sent };
    const ratio = this.counted.sent > 0 ? this.counted.raw / this.counted.sent : 1;
    return Math.max(0, left) * Math.max(1, ratio);
  }
}
