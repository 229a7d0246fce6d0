import type { Text } from '@/lib/text';
import type { NodeHealth } from './types';

/** What the last connections to a node's port showed. */
export interface PortSeen {
  result: 'accepts' | 'refuses' | 'silent';
  /** What kept Deck from the port, where that is known. */
  why?: Text;
  /** It is reached through the host's SSH service. */
  throughSsh?: true;
  at: number;
  /** When the result became what it is. */
  since: number;
  /** Times in a row that it was seen. */
  times: number;
  /** When the port last accepted; absent when Deck has never seen it accept. */
  acceptedAt?: number;
}

/** The result of a small call to the node. `other` means a different node responded. */
export interface CallSeen {
  result: 'answers' | 'silent' | 'other';
  who?: Text;
  at: number;
  /** Times in a row that it came out so. */
  times: number;
}

/** What the host says of the node's process. */
export interface ProcessSeen {
  state: 'running' | 'frozen' | 'none';
  /** As `performance.now()`. */
  at: number;
}

/** The current evidence about one node. Expired items are absent. */
export interface Evidence {
  now: number;
  /** `state` of the node's row in a table; a follower's word counts only when it says that the node is there. */
  row?: { state: number; from: 'leader' | 'controller' };
  port?: PortSeen;
  call?: CallSeen;
  process?: ProcessSeen;
  /** A port of the same host answered in the last round, be it with a refusal, or its SSH did. */
  hostAnswers: boolean;
  /** What Deck said last. */
  before?: NodeHealth;
}

export interface Decision {
  health: NodeHealth;
  evidence?: Text;
}

/**
 * How long Deck's own connections count for more than the leader's word, in ms; after that something
 * between Deck and the node is the likelier cause.
 */
export const OWN_EYES_MS = 15_000;
/** One lost packet is no reason to call a host gone, nor one slow answer to call a node dead that the leader trusts. */
const SILENT_TIMES = 2;

const because = (health: NodeHealth, en: string, zh: string): Decision => ({ health, evidence: { en, zh } });

function isSilent(call: CallSeen | undefined, times: number): boolean {
  return call?.result === 'silent' && call.times >= times;
}

function contradicted(seen: string, seenZh: string): Decision {
  return because(
    'running',
    `The leader controller reports the node as online, but Deck’s own connection ${seen}. Check for a firewall between Deck and the node.`,
    `leader 认为该节点在线，但 Deck 直接连接时${seenZh}：请检查 Deck 与该节点之间的防火墙。`,
  );
}

const frozen = because('unresponsive', 'The process is suspended (SIGSTOP).', '进程已被挂起（SIGSTOP）。');

function noAnswer(row: Evidence['row']): Decision {
  const leader =
    row?.state === 1
      ? { en: ' The leader controller still reports the node as online.', zh: 'leader 仍认为其在线。' }
      : { en: '', zh: '' };
  return because(
    'unresponsive',
    `The port accepts connections, but the node does not respond to requests.${leader.en}`,
    `端口可以连接，但调用没有应答。${leader.zh}`,
  );
}

function silentPort({ hostAnswers, process }: Evidence): Decision {
  if (process?.state === 'running') {
    return because(
      'unresponsive',
      'The process is running, but its port does not respond. Check for a firewall between Deck and the host.',
      '进程正在运行，但端口无响应：请检查 Deck 与主机之间的防火墙。',
    );
  }
  if (hostAnswers) {
    return because(
      'unresponsive',
      'The host responds, but the node’s port does not.',
      '主机有应答，但该端口无响应。',
    );
  }
  return because('unreachable', 'The host is not responding.', '主机没有应答。');
}

function refusedPort(row: Evidence['row']): Decision {
  const en = row?.state === 1 ? ' The leader controller has not yet noticed that the node is down.' : '';
  const zh = row?.state === 1 ? 'leader 尚未察觉。' : '';
  return because('stopped', `The node’s port refuses connections.${en}`, `端口拒绝连接。${zh}`);
}

/** Nothing of what a stranger at the node's address says is taken for the node's. */
function takenBy(who: Text | undefined, { process }: Evidence): Decision {
  const health = process?.state === 'running' ? 'unresponsive' : 'stopped';
  return { health, ...(who && { evidence: who }) };
}

/** The leader says that the node is online: believed, unless Deck has just seen otherwise with its own eyes. */
function online(all: Evidence): Decision {
  const { port, call, process, now } = all;
  if (port?.result === 'accepts' || !port) {
    if (process?.state === 'frozen') return frozen;
    if (call?.result === 'other') return { health: 'running', ...(call.who && { evidence: call.who }) };
    return isSilent(call, SILENT_TIMES) ? noAnswer(all.row) : { health: 'running' };
  }
  const mayBeRecent = port.acceptedAt !== undefined && now - port.since <= OWN_EYES_MS;
  if (port.result === 'refuses')
    return mayBeRecent ? refusedPort(all.row) : contradicted('is refused', '被拒绝');
  if (port.times < SILENT_TIMES) return { health: all.before ?? 'running' };
  return mayBeRecent ? silentPort(all) : contradicted('gets no response', '没有应答');
}

/** The port accepts, but no table says that the node is in service. */
function accepting(all: Evidence): Decision {
  const { call, process, row, before } = all;
  if (process?.state === 'frozen') return frozen;
  if (isSilent(call, 1)) return noAnswer(row);
  if (call?.result === 'other') return takenBy(call.who, all);
  const notListed = because(
    'starting',
    'The node responds, but the leader controller does not report it as online yet.',
    '节点有应答，但 leader 尚未将其计为在线。',
  );
  if (row) {
    if (call) return notListed;
    return before === 'running' || before === 'unresponsive' ? { health: before } : notListed;
  }
  // An open port alone does not say whose it is.
  return { health: call || process?.state === 'running' ? 'running' : (before ?? 'unknown') };
}

const noProcess = because(
  'stopped',
  'The node’s process is not running on the host.',
  '主机上没有该节点的进程。',
);

/** No table says that the node is online. */
function notOnline(all: Evidence): Decision {
  const { port, process, row } = all;
  if (port?.result === 'accepts') return accepting(all);
  if (process?.state === 'none') return noProcess;
  if (process?.state === 'frozen') return frozen;
  if (process?.state === 'running' && port?.result === 'refuses') {
    return because(
      'starting',
      'The process is running, but its port is not open yet.',
      '进程正在运行，但端口尚未打开。',
    );
  }
  if (port?.result === 'refuses') return refusedPort(row);
  if (port?.result === 'silent') {
    const first = port.times < SILENT_TIMES && all.before !== undefined && all.before !== 'unknown';
    return first && all.before ? { health: all.before } : silentPort(all);
  }
  if (!row) return { health: 'unknown' };
  return because('stopped', 'The leader controller reports the node as offline.', 'leader 认为其离线。');
}

/**
 * Returns a node's health and the evidence for it. Precedence: Deck's recent probes, the leader's table
 * (which lags by `dfsChunkNodeHeartBeatTimeout`, 8 s), then the host's processes.
 */
export function decide(all: Evidence): Decision {
  const row = all.row?.from === 'controller' && all.row.state === 0 ? undefined : all.row;
  const known = row === all.row ? all : { ...all, row };
  if (row?.state === 2) {
    return because(
      'paused',
      'DolphinDB reports state code 2 for this node, which DolphinDB’s own web console shows as “paused”.',
      '服务器报告的状态为 2。',
    );
  }
  const decision = row?.state === 1 ? online(known) : notOnline(known);
  const why = all.port?.result === 'silent' ? all.port.why : undefined;
  return why && decision.evidence ? { ...decision, evidence: why } : decision;
}
