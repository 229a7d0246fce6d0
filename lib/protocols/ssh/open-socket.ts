import { connect as connectSocket, isIP, type Socket } from 'node:net';
import { cancelled } from './errors';
import { unreachable } from './network-errors';
import type { ConnectOptions, SshTarget } from './types';

const NO_ANSWER = { seen: 'timed out', systemError: 'ETIMEDOUT' };
const NO_LOOKUP = { seen: 'name lookup timed out', systemError: 'EAI_AGAIN' };

/** Opens a TCP connection; throws SSH-UNREACHABLE or SSH-CANCELLED. */
export function openSocket(
  { address, port }: Pick<SshTarget, 'address' | 'port'>,
  { timeoutMs, signal }: ConnectOptions,
): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connectSocket({
      host: address,
      port,
      noDelay: true,
      keepAlive: true,
      keepAliveInitialDelay: 30_000,
    });
    const fail = (error: Error) => {
      settle();
      socket.destroy();
      reject(error);
    };
    const onAbort = () => fail(cancelled(address, 'connect'));
    let late = isIP(address) ? NO_ANSWER : NO_LOOKUP;
    socket.once('lookup', () => {
      late = NO_ANSWER;
    });
    const timer = setTimeout(() => fail(unreachable(address, port, late)), timeoutMs);
    const settle = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      socket.removeAllListeners('error');
      socket.on('error', () => {});
    };
    socket.once('error', (error) => fail(unreachable(address, port, { ...describe(error), cause: error })));
    socket.once('connect', () => {
      settle();
      resolve(socket);
    });
    signal?.addEventListener('abort', onAbort, { once: true });
    if (signal?.aborted) onAbort();
  });
}

const WORDS: Record<string, string> = {
  ECONNREFUSED: 'connection refused',
  EHOSTUNREACH: 'no route to host',
  ENETUNREACH: 'network unreachable',
  ETIMEDOUT: 'timed out',
  ENOTFOUND: 'name not found',
  EAI_AGAIN: 'name not found: no answer from DNS',
  ECONNRESET: 'connection reset',
};

function describe({ code = '', message }: NodeJS.ErrnoException): { seen: string; systemError: string } {
  const seen = WORDS[code];
  return seen ? { seen, systemError: code } : { seen: message, systemError: message };
}
