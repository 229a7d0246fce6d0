import 'server-only';
import { type AppError, findingOf, toAppError } from '@/lib/core/errors/errors';
import { isLookupFailure, unresolvedByDeck } from '@/lib/core/errors/name-lookup';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { openThrough } from '@/lib/protocols/ssh/dial';
import { openSocket } from '@/lib/protocols/ssh/open-socket';
import type { HostConnection, SshTarget } from '@/lib/protocols/ssh/types';
import type { HostFacts } from './probe/facts-schema';
import { startListener } from './probe/listener';

/** The first port assigned to nodes. */
export const FIRST_PORT = 8800;
const LISTEN_MS = 15_000;
const CONNECT_MS = 3000;

/** Name of the fix that Deck can apply itself. */
export const THROUGH_SSH = 'node-ports-through-ssh';

interface Reached {
  /** Where its nodes listen. */
  address: string;
  throughSsh: boolean;
  /** A port that no cluster currently needs, if any. */
  free: number | undefined;
}

function closed(address: string, port: number, { detail: { seen, systemError } }: AppError): Finding {
  return finding.warning('H-NET-02', {
    en: `Deck cannot connect to ${address}:${port} directly.`,
    zh: `Deck 无法直接连接 ${address}:${port}。`,
    ...(seen && { seen }),
    why: {
      en: 'Deck uses the node ports to read node status and change the configuration.',
      zh: 'Deck 通过节点端口获取节点状态并修改配置。',
    },
    remedy: {
      en: 'Edit this host and set “Node ports” to “through SSH”, or open the nodes’ ports to Deck in the firewall.',
      zh: '请将本主机的“节点端口”设为“经 SSH 转发”，或在防火墙中对 Deck 开放节点端口。',
      targets: ['field nodePorts=ssh'],
    },
    ...(isLookupFailure(systemError) && unresolvedByDeck(address)),
    fix: THROUGH_SSH,
  });
}

/** Checks whether Deck can reach node ports by the route chosen for this host. Connects to a running node, or else to a temporary listener. */
export async function checkNodePorts(
  conn: HostConnection,
  target: SshTarget,
  { address, throughSsh, free }: Reached,
  { listening }: HostFacts,
): Promise<Finding[]> {
  const node = listening.find(({ process }) => process?.startsWith('dolphindb'));
  const port = node?.port ?? free;
  if (!port) return [];
  const listener = node ? undefined : await startListener(conn, [port], LISTEN_MS);
  try {
    const behind = listener?.states.get(port) ?? 'taken';
    if (behind === 'denied' || behind === 'unknown') return [];
    const to = { address, port };
    const options = { timeoutMs: CONNECT_MS };
    (await (throughSsh ? openThrough(target, to, options) : openSocket(to, options))).destroy();
    return [];
  } catch (error) {
    if (throughSsh) return [{ ...findingOf(error), rule: 'H-NET-03' }];
    return [closed(address, port, toAppError(error))];
  } finally {
    await listener?.stop();
  }
}
