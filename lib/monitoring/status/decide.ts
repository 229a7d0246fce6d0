import type { Text } from '@/lib/core/text';
import type { Silence } from './silence';
import type { NodeHealth } from './types';

/** The result of the latest connections to a node's port. */
export interface PortSeen {
  result: 'accepts' | 'refuses' | 'silent';
  /** Why Deck could not reach the port, if known. */
  why?: Text;
  /** The port is reached through an SSH tunnel. */
  throughSsh?: true;
  at: number;
  /** When the result last changed. */
  since: number;
  /** How many times in a row this result occurred. */
  times: number;
  /** When the port last accepted a connection. Absent if Deck has never seen it accept one. */
  acceptedAt?: number;
}

/** The result of a small call to the node. `other` means a different node responded, and `fails` any other error. */
export interface CallSeen {
  result: 'answers' | Silence | 'other' | 'not-ready' | 'fails';
  who?: Text;
  at: number;
  /** How many times in a row this result occurred. */
  times: number;
}

/** The state of the node's process, as reported by the host. */
export interface ProcessSeen {
  state: 'running' | 'frozen' | 'none';
  /** As `performance.now()`. */
  at: number;
}

/** The current evidence about one node. Expired items are absent. */
export interface Evidence {
  now: number;
  /** `state` of the node's row in a controller's table. A follower is trusted only when it reports the node as up. `self` is a standalone server's own table. */
  row?: { state: number; from: 'leader' | 'controller' | 'self'; at?: number };
  port?: PortSeen;
  call?: CallSeen;
  process?: ProcessSeen;
  /** In the last round, the host responded over SSH or on some port (a refusal counts). */
  hostAnswers: boolean;
  /** The health that Deck last reported. */
  before?: NodeHealth;
}

export interface Decision {
  health: NodeHealth;
  evidence?: Text;
  /** Only Deck's own wait speaks against the node. */
  unconfirmed?: true;
  suspended?: true;
}

/**
 * How long Deck's own probes override the leader's report, in ms. After that, a problem between Deck and the node
 * is the likelier cause.
 */
export const OWN_EYES_MS = 15_000;
/** One lost packet must not mark a host as down. */
export const SILENT_TIMES = 2;

const because = (health: NodeHealth, en: string, zh: string): Decision => ({ health, evidence: { en, zh } });

/** Returns whether the wait for a reply is longer than a busy node explains. */
export const isOverdue = (call: CallSeen | undefined): boolean =>
  call?.result === 'overdue' || call?.result === 'silent' || call?.result === 'hung';

function contradicted(seen: string, seenZh: string): Decision {
  return because(
    'running',
    `The leader controller reports the node as online, but Deck’s own connection ${seen}. Check for a firewall between Deck and the node.`,
    `leader 认为该节点在线，但 Deck 直接连接时${seenZh}：请检查 Deck 与该节点之间的防火墙。`,
  );
}

const frozen: Decision = {
  ...because('unresponsive', 'The process is suspended (SIGSTOP).', '进程已被挂起（SIGSTOP）。'),
  suspended: true,
};

function hasFailed({ row, call }: Evidence): boolean {
  if (call?.result === 'hung') return true;
  return row?.from === 'leader' ? row.state === 0 : call?.result === 'silent';
}

function noAnswer(all: Evidence): Decision {
  const { row } = all;
  const leader =
    row?.state === 1
      ? { en: ' The leader controller still reports the node as online.', zh: 'leader 仍认为其在线。' }
      : { en: '', zh: '' };
  if (!hasFailed(all))
    return {
      ...because(
        'unresponsive',
        `A reply is overdue. Deck cannot tell yet whether the node is busy or has hung.${leader.en}`,
        `节点迟迟未应答，Deck 尚无法确定它是繁忙还是已卡死。${leader.zh}`,
      ),
      unconfirmed: true,
    };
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

/** A foreign node responds at this node's address, so its responses are not attributed to this node. */
function takenBy(who: Text | undefined, { process }: Evidence): Decision {
  const health = process?.state === 'running' ? 'unresponsive' : 'stopped';
  return { health, ...(who && { evidence: who }) };
}

/** The leader reports the node as online. Trust that unless a recent probe contradicts it. */
function online(all: Evidence): Decision {
  const { port, call, process, now } = all;
  if (port?.result === 'accepts' || !port) {
    if (process?.state === 'frozen') return frozen;
    if (call?.result === 'other') return { health: 'running', ...(call.who && { evidence: call.who }) };
    return isOverdue(call) ? noAnswer(all) : { health: 'running' };
  }
  // A slow leader's table may be older than the change.
  const mayBeRecent = port.acceptedAt !== undefined && (all.row?.at ?? now) - port.since <= OWN_EYES_MS;
  if (port.result === 'refuses')
    return mayBeRecent ? refusedPort(all.row) : contradicted('is refused', '被拒绝');
  if (port.times < SILENT_TIMES) return { health: all.before ?? 'running' };
  return mayBeRecent ? silentPort(all) : contradicted('gets no response', '没有应答');
}

const failing = because(
  'unresponsive',
  'The leader controller reports the node as offline, and requests to its port fail. Another program may be using the port.',
  'leader 认为该节点离线，且对其端口的调用均失败。该端口可能已被其他程序占用。',
);

/** The port accepts connections, but no table reports the node as in service. */
function accepting(all: Evidence): Decision {
  const { call, process, row, before } = all;
  if (process?.state === 'frozen') return frozen;
  // Another program holds the port.
  if (isOverdue(call) && process?.state === 'none') return noProcess;
  const isDropped = row && before === 'running' && call?.result === 'late';
  if (isDropped || isOverdue(call)) return noAnswer(all);
  if (call?.result === 'other') return takenBy(call.who, all);
  // A node that is just stopping fails one call too.
  if (call?.result === 'fails' && call.times >= SILENT_TIMES) {
    if (process?.state === 'none') return noProcess;
    if (row) return failing;
  }
  const answers = call?.result === 'answers';
  const notListed = because(
    'starting',
    'The node responds, but the leader controller does not report it as online yet.',
    '节点有应答，但 leader 尚未将其计为在线。',
  );
  if (row) {
    if (answers) return notListed;
    return before === 'running' || before === 'unresponsive' ? { health: before } : notListed;
  }
  // The port opens before the node has replayed its logs.
  const wasDown = process?.state === 'running' && (before === 'starting' || before === 'stopped');
  if (call?.result === 'not-ready' ? before !== 'running' : wasDown && (!call || call.result === 'late'))
    return because(
      'starting',
      'The port is open, but the node is not ready yet.',
      '端口已打开，但节点尚未就绪。',
    );
  // The evidence for an earlier failure has gone, and no reply has come yet.
  if (!answers && before === 'unresponsive' && call?.result !== 'fails') return noAnswer(all);
  // An open port alone does not identify the process behind it.
  return { health: answers || process?.state === 'running' ? 'running' : (before ?? 'unknown') };
}

const noProcess = because(
  'stopped',
  'The node’s process is not running on the host.',
  '主机上没有该节点的进程。',
);

/** No table reports the node as online. */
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

/** A server's report about itself is no second opinion, so it never outweighs a probe. */
function selfReported({ row, ...probed }: Evidence): Decision {
  if (probed.port && probed.port.result !== 'accepts') return notOnline({ ...probed, hostAnswers: true });
  if (row?.state === 1) return online(probed);
  return because(
    'starting',
    'The server responds, but does not report itself as online yet.',
    '节点有应答，但尚未报告自身在线。',
  );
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
  const decision =
    row?.from === 'self' ? selfReported(known) : row?.state === 1 ? online(known) : notOnline(known);
  const why = all.port?.result === 'silent' ? all.port.why : undefined;
  return why && decision.evidence ? { ...decision, evidence: why } : decision;
}
