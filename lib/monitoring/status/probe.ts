import { isIP, Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { messageAndRemedy, toAppError } from '@/lib/core/errors/errors';
import { isLookupFailure, unresolvedByDeck } from '@/lib/core/errors/name-lookup';
import { joinTexts } from '@/lib/core/text';
import { openNodeTunnel } from '@/lib/protocols/dolphindb/tunnel-hook';
import { isRefusedByTarget } from '@/lib/protocols/ssh/route-errors';
import type { PortSeen } from '@/lib/state/node/observations';

export interface Address {
  host: string;
  port: number;
}

/** These errors mean that nothing is listening. Any other counts as no response. */
const REFUSALS = new Set(['ECONNREFUSED', 'ECONNRESET']);

function failed(code: string, host: string): Inspection {
  if (!isLookupFailure(code)) return { result: REFUSALS.has(code) ? 'refuses' : 'silent' };
  const { remedy, ...text } = unresolvedByDeck(host);
  return { result: 'silent', why: joinTexts(text, remedy) };
}

/** A probe through a tunnel may need a new SSH connection first, so it gets more time. */
const DETOUR_MS = 4000;
const KEEP_ALIVE_MS = 10_000;

/** The result of one port probe. */
export type Inspection = Pick<PortSeen, 'result' | 'why' | 'throughSsh'>;

/**
 * Opens a connection and passes it to `keep`. Never throws. Returns within the timeout in ms, or four seconds
 * through an SSH tunnel.
 */
export async function probePort(
  address: Address,
  timeoutMs: number,
  keep: (open: Duplex) => void,
): Promise<Inspection> {
  try {
    const stream = await openNodeTunnel(address, DETOUR_MS);
    if (stream) keep(stream);
    return stream ? { result: 'accepts', throughSsh: true } : await straight(address, timeoutMs, keep);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    // A direct connection to the host's SSH address fails with a system error.
    if (/^E[A-Z_]+$/.test(code))
      return failed(code, (error as { hostname?: string }).hostname ?? address.host);
    const failure = toAppError(error);
    return {
      throughSsh: true,
      ...(isRefusedByTarget(failure)
        ? { result: 'refuses' }
        : { result: 'silent', why: messageAndRemedy(failure) }),
    };
  }
}

function straight(
  { host, port }: Address,
  timeoutMs: number,
  keep: (open: Duplex) => void,
): Promise<Inspection> {
  return new Promise((resolve) => {
    const socket = new Socket();
    let late = isIP(host) ? 'ETIMEDOUT' : 'EAI_AGAIN';
    socket.once('lookup', () => {
      late = 'ETIMEDOUT';
    });
    const end = (seen: Inspection) => {
      clearTimeout(timer);
      if (seen.result === 'accepts') keep(socket.setKeepAlive(true, KEEP_ALIVE_MS).unref());
      else socket.destroy();
      resolve(seen);
    };
    // When Deck is busy, timers run before the network is read. The second check keeps that from counting as a
    // timeout.
    const timer = setTimeout(
      () => setImmediate(() => socket.connecting && end(failed(late, host))),
      timeoutMs,
    );
    socket.once('connect', () => end({ result: 'accepts' }));
    socket.on('error', (error: NodeJS.ErrnoException) => end(failed(error.code ?? '', host)));
    socket.connect({ host, port });
  });
}

/** Returns a port's state after another probe. */
export function portSeen(before: PortSeen | undefined, inspect: Inspection, at: number): PortSeen {
  const { result } = inspect;
  const same = before?.result === result;
  const acceptedAt = result === 'accepts' ? at : before?.acceptedAt;
  const since = same ? Math.min(before.since, at) : at;
  const seen: PortSeen = { result, at, since, times: same ? before.times + 1 : 1 };
  if (acceptedAt !== undefined) seen.acceptedAt = acceptedAt;
  return Object.assign(seen, inspect);
}
