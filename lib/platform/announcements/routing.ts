/** In a cluster filter, stands for messages that belong to no cluster. */
export const DECK_ITSELF = 'deck';
/** In a rule filter, stands for messages that are not alerts. */
export const ANNOUNCEMENTS = 'announcements';

/** What a channel receives, and how insistently. A null filter passes everything. */
export type Routing = {
  /** The id of a removed cluster stays listed, so that removing a cluster never widens the filter. */
  clusters: string[] | null;
  rules: string[] | null;
  /** Null sends a critical alert only once. */
  repeatMinutes: number | null;
  mentions: string[];
};

export interface Topic {
  severity: string;
  clusterId: string | null;
  rule: string;
}

const ranks = ['critical', 'warning', 'info'];

export function routingOf(channel: { routing?: unknown }): Routing {
  const stored = channel.routing as Partial<Routing> | null | undefined;
  return { clusters: null, rules: null, repeatMinutes: null, mentions: [], ...stored };
}

/** Returns whether a message passes a channel's severity and filters. */
export function accepts(channel: { severity: string; routing: unknown }, topic: Topic): boolean {
  const { clusters, rules } = routingOf(channel);
  return (
    ranks.indexOf(topic.severity) <= ranks.indexOf(channel.severity) &&
    (clusters?.includes(topic.clusterId ?? DECK_ITSELF) ?? true) &&
    (rules?.includes(topic.rule) ?? true)
  );
}
