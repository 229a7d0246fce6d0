import 'server-only';
import { openSignedIn } from '@/lib/cluster/installations/sessions/login-session';
import { consoleAccount } from '@/lib/cluster/records/console-account';
import type { ResolvedNode } from '@/lib/cluster/records/resolve-nodes';
import { closeOnError } from '@/lib/core/async/closing';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { targetFor } from '@/lib/inventory/hosts/target';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import { SshPool } from '@/lib/protocols/ssh/pool';
import { HostLogReader } from './host-reader';
import { logPath } from './log-path';
import type { LogReader } from './reader';
import { ServerLogReader } from './server-reader';
import type { LogKind, LogSource, LogTransport } from './types';

const SERVER_MS = 2500;
const SSH_MS = 8000;

const pool = () => singleton('log-ssh', () => new SshPool({ idleMs: 60_000 }));

/** Returns a connection for reading logs. Monitoring has its own, so long reads never take its channels. */
export async function logConnection(hostId: string, signal: AbortSignal | undefined, timeoutMs = SSH_MS) {
  return pool().get(await targetFor(hostId), { timeoutMs, ...(signal && { signal }) });
}

export interface OpenLogOptions {
  clusterId: string;
  kind: LogKind;
  way: LogTransport;
  /** The log will be searched, which works best on the host. */
  searching: boolean;
  signal?: AbortSignal;
}

export interface OpenedLog {
  reader: LogReader;
  source: LogSource;
}

const reasons = {
  runs: (alias: string): Text => ({
    en: `Node ${alias} is responding, so Deck requests the log from the node itself.`,
    zh: `${alias} 响应正常，Deck 通过该节点读取日志。`,
  }),
  agent: (alias: string): Text => ({
    en: `Agent ${alias} is responding, so Deck asks that agent for the logs of the nodes it manages.`,
    zh: `代理节点 ${alias} 响应正常，Deck 通过它读取其所管理节点的日志。`,
  }),
  kind: {
    en: 'Only the server log can be read through DolphinDB. Deck reads other log files directly from the host.',
    zh: '通过 DolphinDB 只能读取运行日志，其他日志文件由 Deck 直接从主机读取。',
  },
  chosen: { en: 'You selected this source.', zh: '由您指定。' },
  searching: {
    en: 'Deck searches the log file directly on the host, which is faster than downloading the file first.',
    zh: 'Deck 直接在主机上检索日志文件，这比先下载再检索更快。',
  },
  rotated: { en: 'Deck reads rotated log files directly from the host.', zh: '轮转后的文件从主机读取。' },
  noTeller: { en: 'This node has no agent.', zh: '该节点没有所属的代理节点。' },
  instead: ({ text }: AppError): Text => ({
    en: `DolphinDB cannot provide the log: ${text.en}`,
    zh: `服务器无法提供：${text.zh}`,
  }),
  unsearched: ({ text }: AppError): Text => ({
    en: `The search on the host failed: ${text.en}`,
    zh: `在主机上检索失败：${text.zh}`,
  }),
};

function readable({ text, detail }: AppError): string {
  return [text.en, detail.seen].filter(Boolean).join(' · ');
}

/** Opens a session with the node that serves this node's log. Throws LOG-NO-AGENT if there is none. */
export async function signedIn(
  node: ResolvedNode,
  { clusterId, signal }: Pick<OpenLogOptions, 'clusterId' | 'signal'>,
): Promise<DdbSession> {
  const { teller } = node;
  if (!teller) throw new AppError('LOG-NO-AGENT', reasons.noTeller);
  return openSignedIn(teller, await consoleAccount(clusterId, [teller]), SERVER_MS, { signal });
}

async function throughServer(node: ResolvedNode, options: OpenLogOptions, why?: Text): Promise<OpenedLog> {
  if (options.kind !== 'log') throw new AppError('LOG-NOT-SERVED', reasons.kind);
  const session = await signedIn(node, options);
  const reader = new ServerLogReader(session, node.alias, options.signal);
  return closeOnError(reader, async () => {
    await reader.read(0, 0);
    const clock = await reader.clock();
    const teller = node.teller?.alias ?? node.alias;
    const reason = why ?? (teller === node.alias ? reasons.runs(teller) : reasons.agent(teller));
    const source = { via: 'server' as const, place: teller, host: node.address, why: reason };
    return { reader, source: { ...source, ...(clock && { clock }) } };
  });
}

function noSuchKind(node: ResolvedNode): AppError {
  return new AppError('LOG-NO-KIND', {
    en: `${node.alias} does not write this kind of log file.`,
    zh: `${node.alias} 不产生此类日志文件。`,
  });
}

async function fromHost(
  node: ResolvedNode,
  options: OpenLogOptions,
  why: Text,
  timeoutMs = SSH_MS,
): Promise<OpenedLog> {
  const path = logPath(node, options.kind);
  if (!path) throw noSuchKind(node);
  const { signal } = options;
  const conn = await logConnection(node.hostId, signal, timeoutMs);
  const reader = new HostLogReader(conn, path, signal);
  return closeOnError(reader, async () => {
    await reader.read(0, 0, '');
    const { clock } = reader;
    const source = { via: 'ssh' as const, place: path, host: node.address, why };
    return { reader, source: { ...source, ...(clock && { clock }) } };
  });
}

/**
 * Returns an error that reports both failures. The remedy comes from the host's error, because SSH is the last
 * resort.
 */
function neither(node: ResolvedNode, server: unknown, host: unknown): AppError {
  const first = toAppError(server);
  const second = toAppError(host);
  const text = {
    en: `Cannot read the log of ${node.alias}. SSH error: ${second.text.en}`,
    zh: `无法读取 ${node.alias} 的日志。SSH：${second.text.zh}`,
  };
  return new AppError('LOG-UNREAD', {
    ...text,
    remedy: second.detail.remedy ?? {
      en: `Start ${(node.teller ?? node).alias}, or make its host reachable over SSH.`,
      zh: `请启动 ${(node.teller ?? node).alias}，或确保其主机可通过 SSH 连接。`,
    },
    seen: `${readable(first)}\n${second.code}: ${readable(second)}`,
  });
}

async function byFirstThatWorks(node: ResolvedNode, options: OpenLogOptions): Promise<OpenedLog> {
  if (options.kind !== 'log') return fromHost(node, options, reasons.kind);
  if (options.searching) {
    const host = await fromHost(node, options, reasons.searching).catch(toAppError);
    if (!('isDeckError' in host)) return host;
    return throughServer(node, options, reasons.unsearched(host)).catch((server) => {
      throw neither(node, server, host);
    });
  }
  const server = await throughServer(node, options).catch(toAppError);
  if (!('isDeckError' in server)) return server;
  return fromHost(node, options, reasons.instead(server)).catch((host) => {
    throw neither(node, server, host);
  });
}

/** Opens a log on its host to reach its rotated files. It gives up soon, because the page can do without them. */
export function openRotated(node: ResolvedNode, options: OpenLogOptions): Promise<OpenedLog> {
  return fromHost(node, options, reasons.rotated, SERVER_MS);
}

/**
 * Opens a node's log through the server or on its host, and reports which was used and why. Throws LOG-UNREAD if
 * both fail. If the caller chose one of them, throws its errors.
 */
export async function openLog(node: ResolvedNode, options: OpenLogOptions): Promise<OpenedLog> {
  if (options.way === 'server') return throughServer(node, options, reasons.chosen);
  if (options.way === 'ssh') return fromHost(node, options, reasons.chosen);
  return byFirstThatWorks(node, options);
}
