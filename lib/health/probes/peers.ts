// Whether the hosts reach each other's nodes. Pure.
import type { NodeArgs } from '@/lib/cluster/records/node';
import { groupBy } from '@/lib/core/group-by';
import { connectTo, parseReached } from '@/lib/inventory/hosts/probe/reach-commands';
import type { ProbeProblem } from '@/lib/monitoring/probes/results';
import type { Answers, Question } from './host-round';

const SECONDS = 3;
/** In a larger cluster, each host tries the controllers and this many of the hosts that follow it. */
const NEIGHBOURS = 50;
const SHOWN = 20;

export interface PeerQuestion extends Question {
  address: string;
  targets: NodeArgs[];
}

const siteOf = ({ address, port }: NodeArgs): string => `${address}:${port}`;

/** Only controllers connect to agents, and agents only to controllers. */
const calls = (from: NodeArgs, to: NodeArgs): boolean =>
  [from, to].some(({ role }) => role === 'controller') || [from, to].every(({ role }) => role !== 'agent');

export function peerQuestions(running: NodeArgs[]): PeerQuestion[] {
  const hosts = [...groupBy(running, ({ hostId }) => hostId).values()];
  if (hosts.length < 2) return [];
  return hosts.map((own, at) => {
    const others = [...hosts.slice(at + 1), ...hosts.slice(0, at)].flatMap((nodes, distance) =>
      nodes.filter(
        (to) => (distance < NEIGHBOURS || to.role === 'controller') && own.some((from) => calls(from, to)),
      ),
    );
    const targets = [...own, ...others];
    return {
      hostId: own[0].hostId,
      address: own[0].address,
      targets,
      command: connectTo(targets.map(siteOf), SECONDS),
    };
  });
}

/** Returns the paths to nodes that accept connections from their own host, but not from another. */
export function blockedPaths(questions: PeerQuestion[], { outputs }: Answers): string[] {
  const tries = questions.flatMap((from) => {
    const results = new Map(
      parseReached(outputs.get(from) ?? '').map(({ target, result }) => [target, result]),
    );
    return from.targets.map((to) => ({ from, to, result: results.get(siteOf(to)) }));
  });
  const up = new Set(
    tries.flatMap(({ from, to, result }) => (from.hostId === to.hostId && result === 'ok' ? to : [])),
  );
  return tries
    .filter(({ to, result }) => result && result !== 'ok' && up.has(to))
    .map(({ from, to }) => `${from.address} → ${to.alias} (${siteOf(to)})`);
}

export function peerProblems(names: string[]): ProbeProblem[] {
  if (names.length === 0) return [];
  const message = {
    en: 'The listed hosts cannot connect to nodes that are running.',
    zh: '所列主机无法连接正在运行的节点。',
  };
  return [{ rule: 'peer-unreachable', subject: '', message, seen: names.slice(0, SHOWN).join('\n'), names }];
}
