// Whether the hosts reach each other's nodes. Pure.

import type { AlertKind } from '@/lib/alerts/checks/list';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { groupBy } from '@/lib/core/group-by';
import { connectTo, parseReached } from '@/lib/inventory/hosts/probe/reach-commands';
import type { ProbeOutcome, ProbeProblem } from '@/lib/monitoring/probes/results';
import type { Answers, Question } from './host-round';

const SECONDS = 3;
/** In a larger cluster, each host tries the controllers and this many of the hosts that follow it. */
const NEIGHBOURS = 50;
const SHOWN = 20;
const UNRESOLVED = 'cannot resolve the name';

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

/** Returns the paths to nodes that accept connections from their own host but not from another, or whose name does not resolve. */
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
  return tries.flatMap(({ from, to, result }) => {
    const path = `${from.address} → ${to.alias} (${siteOf(to)})`;
    // Containers may know names that no host knows.
    if (result === 'unresolved' && (up.has(to) || !to.project))
      return `${path}: ${from.address} ${UNRESOLVED} ${to.address}`;
    return (result === 'refused' || result === 'filtered') && up.has(to) ? path : [];
  });
}

/** Returns the addresses from which these paths lead to a node. */
export const blockedFrom = (paths: string[], alias: string): string[] =>
  paths.flatMap((path) => (path.includes(` → ${alias} (`) ? path.split(' ', 1) : []));

export function peerProblems(names: string[]): ProbeProblem<AlertKind>[] {
  if (names.length === 0) return [];
  const problem = {
    rule: 'peer-unreachable' as const,
    subject: '',
    seen: names.slice(0, SHOWN).join('\n'),
    names,
  };
  if (names.every((name) => name.includes(UNRESOLVED)))
    return [
      {
        ...problem,
        message: {
          en: 'The listed hosts cannot resolve the host names of running nodes.',
          zh: '所列主机无法解析运行中节点的主机名。',
        },
        remedy: {
          en: 'Add the names to DNS, or to /etc/hosts on those hosts.',
          zh: '请将这些名称加入 DNS 或各主机的 /etc/hosts。',
        },
      },
    ];
  const message = {
    en: 'The listed hosts cannot connect to nodes that are running.',
    zh: '所列主机无法连接正在运行的节点。',
  };
  return [{ ...problem, message }];
}

/** Returns the hosts that responded but could not try their connections. */
export function peerGaps(questions: PeerQuestion[], { outputs }: Answers): ProbeOutcome['gaps'] {
  return questions.flatMap((from) => {
    const output = outputs.get(from);
    if (output === undefined) return [];
    const tries = parseReached(output);
    const seen = tries.find(({ result }) => result === 'unknown')?.seen ?? '';
    if (tries.length > 0 && !seen) return [];
    const why = {
      en: `Deck could not test this host’s connections to the other nodes. The test needs a working Python, or bash and timeout. ${seen}`.trim(),
      zh: `Deck 无法测试该主机到其他节点的连接。测试需要可用的 Python，或 bash 和 timeout。${seen}`,
    };
    return { subject: from.address, why };
  });
}
