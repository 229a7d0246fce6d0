import type { Site } from './errors';

export interface Topic {
  /** The publishing node's alias or address, or `CLUSTER_GROUP` for a Raft group. Empty if the format is unknown. */
  publisher: string;
  /** The publishing node. Before 2.00.18 and 3.00.5, the topic of an HA table names a node too. */
  site?: Site | undefined;
  /** The whole topic if the format is unknown. */
  table: string;
  /** Empty for a subscription without a name. */
  action: string;
}

/** Parses `host:port` or `host:port:alias`. */
export function parseSite(text: string): Site | undefined {
  const [, host, port, alias] = /^(\[.+\]|[^:]+):(\d{1,5})(?::([^:]+))?$/.exec(text) ?? [];
  return host ? { host: host.replace(/^\[|\]$/g, ''), port: Number(port), alias } : undefined;
}

/** Parses `PUBLISHER/table[/action[/subscriber]]`, where the publisher is a site, a Raft group or an alias. */
export function parseTopic(topic: string): Topic {
  const [head = '', ...rest] = topic.split('/');
  if (rest.length === 0) return { publisher: '', table: topic, action: '' };
  const site = parseSite(head);
  // The manual's example for getSubscriptionTopic has `host:port/alias/table/action`.
  if (site && !site.alias && rest.length > 1) site.alias = rest.shift();
  const [table = '', action = ''] = rest;
  return { publisher: site?.alias ?? head, site, table, action };
}
