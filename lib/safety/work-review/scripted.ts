// Distinguishes streams that a start-up script recreates from those that were created by hand. Pure.
import type { ListedItem } from '@/lib/cluster/workloads/items';
import { argumentOf } from '@/lib/inventory/plugins/script-loads';

const MAX_ARGUMENT_TOKENS = 400;
const SUBSCRIBE =
  'server tableName actionName offset handler msgAsTable batchSize throttle hash reconnect'.split(' ');

const literal = (token = ''): string | undefined => /^["'`](.*?)["']?$/.exec(token)?.[1];

/** Returns the arguments of each matching call by name. `order` names the positional ones. */
function callsIn(tokens: string[], name: RegExp, order: string[]): Record<string, string | undefined>[] {
  return tokens.flatMap((token, at) => {
    if (!name.test(token) || tokens[at + 1] !== '(') return [];
    const parts: string[][] = [[]];
    let depth = 0;
    for (const each of argumentOf(tokens.slice(at + 2, at + MAX_ARGUMENT_TOKENS))) {
      depth += Number('([{'.includes(each)) - Number(')]}'.includes(each));
      if (each === ',' && depth === 0) parts.push([]);
      else parts.at(-1)?.push(each);
    }
    return [
      Object.fromEntries(
        parts.map((part, index) =>
          part[1] === '=' ? [part[0], part.slice(2).join('')] : [order[index], part.join('')],
        ),
      ),
    ];
  });
}

function subscriptionIn(
  tokens: string[],
  [table, action = '']: string[],
): Record<string, string | undefined> | undefined {
  return callsIn(tokens, /^subscribeTable$/, SUBSCRIBE).find(
    ({ tableName, actionName }) =>
      literal(tableName) === table && (actionName ? literal(actionName) : '') === action,
  );
}

/** Returns the node whose start-up scripts decide an item's fate, if any. */
export function scriptedBy(alias: string, { fate, peer }: ListedItem): string | undefined {
  if (fate === 'disconnected') return peer;
  return ['empty', 'persisted', 'unsubscribed', 'resumable', 'state-lost', 'snapshot'].includes(fate)
    ? alias
    : undefined;
}

/** Refines the fate of an item on node `alias` from the tokens of those scripts. A computed name counts as not named. */
export function withScript(alias: string, item: ListedItem, tokens: string[]): ListedItem {
  const { kind, name, fate } = item;
  const unnamed = { ...item, isUnscripted: true };
  if (kind === 'subscriber') {
    const call = subscriptionIn(tokens, name.replace(/ → .*/, '').split('/'));
    return call?.reconnect === 'true' ? { ...item, fate: 'reconnects' } : item;
  }
  if (kind === 'subscription') {
    const [publisher, ...topic] = name.split('/');
    const call = subscriptionIn(tokens, topic);
    if (!call) return unnamed;
    // A subscription to the node's own table misses no rows, because the node publishes nothing while it is down.
    const isGapless =
      publisher === alias || call.offset === '0' || (fate === 'resumable' && call.offset === '-2');
    return { ...item, fate: isGapless ? 'scripted' : 'scripted-gap' };
  }
  if (kind !== 'engine') return tokens.some((token) => (literal(token) ?? token) === name) ? item : unnamed;
  if (
    !callsIn(tokens, /^create\w+(Engine|Aggregator)$/, ['name']).some((call) => literal(call.name) === name)
  )
    return unnamed;
  return fate === 'snapshot' ? { ...item, fate: 'scripted' } : item;
}
