// Translates between the steps of a story, such as "30 +node-down d1", and states, events and messages.
import type { Preset } from '@/lib/alerts/channels/channel-schemas';
import { createChannel } from '@/lib/alerts/channels/channels';
import type { AlertEvent } from '@/lib/alerts/checks/judge';
import { type AlertKind, alertKinds, checks, standardRule } from '@/lib/alerts/checks/list';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import { type Routing, routingOf } from '@/lib/platform/announcements/routing';
import type { ClusterState } from '@/lib/state/types';
import { stateOf, status } from './observations';

/** Two of the three data nodes are needed for writes. */
export function stateAt(clusterId: string, nodes: NodeStatus[], at: number): ClusterState {
  const state = stateOf(status(nodes, { at, clusterId }));
  const running = nodes.filter(({ role, health }) => role === 'controller' && health === 'running');
  const placements = state.placements?.map((each) => ({ ...each, copies: 2 }));
  return { ...state, placements, leader: running.length > 1 ? 'c3' : null };
}

export function eventOf(sign: string, kind: AlertKind, subject: string): AlertEvent {
  const severity = kind === 'log-line' ? 'critical' : standardRule(kind).severity;
  return {
    type: sign === '+' ? 'raise' : 'clear',
    kind,
    subject,
    severity,
    message: { en: kind, zh: '' },
    seen: '',
  };
}

export function inShort(headline: string): string {
  const parts = headline.split(' · ');
  const kind = alertKinds.find((each) => parts.includes(checks[each].name.en)) as AlertKind;
  const subject = parts[parts.indexOf(checks[kind].name.en) + 1];
  const sign = headline.startsWith('[resolved]') ? '-' : '+';
  return [sign + kind, subject, headline.includes('] OUTAGE') && 'OUTAGE'].filter(Boolean).join(' ');
}

export const addWebhook = (
  url: string,
  preset: Preset,
  name = 'ops',
  routing: Partial<Routing> = {},
): Promise<string> =>
  createChannel(
    {
      kind: 'webhook',
      enabled: true,
      severity: 'info',
      language: 'en',
      name,
      preset,
      url,
      routing: routingOf({ routing }),
    },
    { userName: 'anna' },
  );
