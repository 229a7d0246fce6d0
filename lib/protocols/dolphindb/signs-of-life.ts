// What all sessions have lately seen of each node, by `host:port`.
import { singleton } from '@/lib/core/singleton';

/** The leader itself needs this long to miss a node's heartbeats. */
const LISTING_MS = 8000;

interface Signs {
  repliedAt?: number;
  listing?: { at: number; online: boolean };
  droppedAt?: number;
}

const nodes = singleton('signs-of-life', () => new Map<string, Signs>());

function signsOf(site: string): Signs {
  const signs = nodes.get(site) ?? {};
  nodes.set(site, signs);
  return signs;
}

export function noteReply(site: string): void {
  signsOf(site).repliedAt = performance.now();
}

export function noteListing(site: string, online: boolean): void {
  signsOf(site).listing = { at: performance.now(), online };
  if (!online) signsOf(site).droppedAt = performance.now();
}

/** Returns whether the leader has missed the node's heartbeats since, or just before, a time of `performance.now()`. */
export const wasDropped = (site: string, since: number): boolean =>
  (nodes.get(site)?.droppedAt ?? Number.NEGATIVE_INFINITY) > since - LISTING_MS;

/** Returns when the node last answered a call of any kind, even with an error, as `performance.now()`. */
export const lastReplyAt = (site: string): number | undefined => nodes.get(site)?.repliedAt;

/** Returns whether the leader receives the node's heartbeats. Undefined if it has not just said so either way. */
export function isListedOnline(site: string): boolean | undefined {
  const listing = nodes.get(site)?.listing;
  return listing && performance.now() - listing.at < LISTING_MS ? listing.online : undefined;
}
