import type { NodeStarts } from '@/lib/cluster/records/probe-notes';
import type { Text } from '@/lib/core/text';
import { namesOf } from '@/lib/core/topology/nodes';
import { headlineOf, serviceOf } from '@/lib/state/service';
import type { ClusterState } from '@/lib/state/types';
import { minuteOf } from './format-minute';
import type { Observed, Rule, Scene } from './types';

/** A restart counts for this long, so that a crash loop is one alert. */
export const RESTARTS_MS = 15 * 60_000;
const DAY_MS = 86_400_000;

function restartMessage({ alias, restarts }: NodeStarts, { hosts, nodes }: ClusterState): Text {
  if (restarts.length > 1)
    return {
      en: `${alias} has restarted at least ${restarts.length} times, and Deck did not cause it.`,
      zh: `${alias} 已至少重启 ${restarts.length} 次，且并非由 Deck 发起。`,
    };
  const host = nodes.find((node) => node.alias === alias)?.host;
  return hosts.some(({ address, rebootedAt }) => address === host && rebootedAt !== undefined)
    ? {
        en: `${alias} has started again after ${host} rebooted.`,
        zh: `主机 ${host} 重启后，${alias} 已重新启动。`,
      }
    : {
        en: `${alias} has restarted, and Deck did not cause it.`,
        zh: `${alias} 发生了重启，且并非由 Deck 发起。`,
      };
}

export function observeUnplannedRestarts({ facts, state, now }: Scene): Observed[] {
  return (facts.starts ?? []).flatMap((starts): Observed[] => {
    const { alias, restarts } = starts;
    const isRecent = restarts.some((at) => Math.abs(now - at) < RESTARTS_MS);
    if (!isRecent) return [];
    const message = restartMessage(starts, state);
    // A crash loop is sent once more.
    const names = restarts.length > 1 ? [alias, 'repeatedly'] : [alias];
    return [
      { subject: alias, state: 'bad', message, names, seen: restarts.map((at) => minuteOf(at)).join('\n') },
    ];
  });
}

export function observeDoubt({ status, state, busy }: Scene): Observed[] {
  if (!status) return [];
  const service = serviceOf(state);
  const isUnknown = service.reads === 'unknown' || service.writes === 'unknown';
  const doubted = state.nodes.filter(({ inContact, mayBeEmpty }) => inContact === 'unknown' || mayBeEmpty);
  if (isUnknown && doubted.every(({ alias }) => busy.has(alias))) return [];
  return [{ state: isUnknown ? 'bad' : 'good', message: headlineOf(service), seen: namesOf(doubted) }];
}

/** One alert for the cluster, because its nodes usually share certificates. */
export function observeCertificates({ facts, now }: Scene, { threshold }: Rule): Observed[] {
  const ending = (facts.certificates ?? [])
    .flatMap(({ alias, trusted, offered: served = trusted }) =>
      typeof served === 'object' ? { alias, endsAt: Date.parse(served.validTo) } : [],
    )
    .filter(({ endsAt }) => endsAt - now <= (threshold ?? 0) * DAY_MS);
  if (ending.length === 0) return [];
  const expired = ending.filter(({ endsAt }) => endsAt <= now);
  const message =
    expired.length > 0
      ? {
          en: `The HTTPS certificate of ${namesOf(expired)} has expired.`,
          zh: `${namesOf(expired)} 的 HTTPS 证书已过期。`,
        }
      : {
          en: `The HTTPS certificate of ${namesOf(ending)} expires soon.`,
          zh: `${namesOf(ending)} 的 HTTPS 证书即将到期。`,
        };
  const seen = ending
    .slice(0, 20)
    .map(({ alias, endsAt }) => `${alias}: ${minuteOf(endsAt)}`)
    .join('\n');
  const names = [...ending.map(({ alias }) => alias), ...expired.map(({ alias }) => `${alias} expired`)];
  return [{ state: 'bad', message, seen, names }];
}
