import { expect, test } from 'vitest';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import { soundState } from '@/lib/state/layout';
import { quorumOf } from '@/lib/state/quorum';
import { serviceOf } from '@/lib/state/service';
import { knownCluster } from '@/lib/testing/operations/known';
import { type HostEvidence, withEvidence } from './evidence';

const sound = soundState(knownCluster().cluster.spec);
const { address: third } = sound.hosts[2];
const own = sound.nodes.flatMap(({ alias, host }) => (host === third ? alias : []));
const silent = { error: 'SSH-UNREACHABLE', responding: [] };
const seen = { seen: 'yes' as const, listening: own };
const unseen = { seen: 'no' as const, listening: [] };
const unproven = { ...unseen, unproven: true };

function stateWith(evidence: Partial<HostEvidence>, isListed: boolean, more: Partial<LeaderView> = {}) {
  const responds = Boolean(evidence.responding?.length);
  const view = {
    leader: { alias: 'controller1' },
    controllers: [1, 2, 3].map((n) => ({
      alias: `controller${n}`,
      reachable: n < 3 || responds,
      cutOff: n === 3 && responds && !isListed,
    })),
    nodes: sound.nodes.map(({ alias, host }) => ({ alias, online: isListed || host !== third })),
    ...more,
  } as LeaderView;
  return withEvidence(
    sound,
    view,
    sound.hosts.map(({ address }) => ({ address, ...(address === third ? evidence : { signedIn: true }) })),
  );
}

test.each<[string, Partial<HostEvidence>, boolean, string]>([
  ['off', { ...silent, peers: unseen }, false, 'unreachable no unknown 2'],
  ['off, before the leader notices', { ...silent, peers: unseen }, true, 'unreachable no unknown 2'],
  ['hidden from Deck', { ...silent, peers: seen }, true, 'unreachable yes running 3'],
  ['online, where no shell may connect', { ...silent, peers: unproven }, true, 'unreachable yes running 3'],
  ['off, where no shell may connect', { ...silent, peers: unproven }, false, 'unreachable no unknown 2'],
  ['frozen', { ...silent, peers: seen }, false, 'unreachable yes unresponsive 2'],
  ['without SSH', { ...silent, responding: own }, true, 'no-ssh yes running 3'],
  ['cut off', { signedIn: true, responding: own, peers: unseen }, false, 'reachable no running 2'],
  [
    'without processes',
    { signedIn: true, responding: [], ages: new Map() },
    true,
    'reachable unknown down 2',
  ],
])('a host that is %s', (_, evidence, isListed, expected) => {
  const state = stateWith(evidence, isListed);
  const { access, seenByPeers } = state.hosts[2];
  const condition = state.nodes.find(({ alias }) => alias === 'controller3')?.condition;
  expect([access, seenByPeers, condition, quorumOf(state).inContact.length].join(' ')).toBe(expected);
});

test('a leader that Deck cannot reach leads for as long as its peers reach it', () => {
  const hidden = { leader: null, hiddenLeader: 'controller3' };
  expect(stateWith({ ...silent, peers: seen }, true, hidden).leader).toBe('controller3');
  expect(stateWith({ ...silent, peers: unseen }, true, hidden).leader).toBeNull();
});

const mute = { signedIn: true, responding: [], silent: own, ages: new Map(own.map((alias) => [alias, 1e6])) };

test.each<[string, Partial<HostEvidence>, boolean, Partial<LeaderView>, string]>([
  ['replies late', { slow: own }, true, {}, 'slow yes'],
  ['is silent, with heartbeats', mute, true, {}, 'unresponsive unknown'],
  ['is silent, with no leader to ask', mute, false, { leader: null }, 'unresponsive unknown'],
  ['is silent, without heartbeats', mute, false, {}, 'unresponsive no'],
  ['has just been suspended', { ...mute, halted: own }, true, {}, 'unresponsive no'],
  ['is behind a firewall', { ...mute, silent: [] }, true, {}, 'running yes'],
])('a node that %s', (_, evidence, isListed, view, expected) => {
  const { nodes } = stateWith(evidence, isListed, view);
  for (const { condition, inContact } of nodes.filter(({ host }) => host === third))
    expect(`${condition} ${inContact}`).toBe(expected);
});

test.each([
  ['rehearsal', 'datanode', 'unknown'],
  ['node-change', 'datanode', 'unknown'],
  ['rehearsal', 'agent', 'no'],
  ['upgrade', 'datanode', 'no'],
])('in an unfinished %s with each %s up, the answer for reads is "%s"', (kind, role, expected) => {
  const view = { leader: null, controllers: [], nodes: [] } as LeaderView;
  const responding = sound.nodes.flatMap((node) => (node.role === role ? node.alias : []));
  const hosts = sound.hosts.map(({ address }) => ({ address, signedIn: true, responding, ages: new Map() }));
  const state = withEvidence({ ...sound, unfinished: [{ kind }] }, view, hosts);
  expect(serviceOf(state).reads).toBe(expected);
});
