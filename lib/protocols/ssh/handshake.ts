import type { Duplex } from 'node:stream';
import ssh2, { type Algorithms, type Client, type ServerHostKeyAlgorithm } from 'ssh2';
import type { LoginSlot } from '@/lib/core/access/login-guard';
import type { AppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { makeAuthChooser } from './auth';
import { badKey, cancelled } from './errors';
import type { KeyCheck } from './fingerprint';
import { dropped, isOtherService, type LoginTrace, lateError, noAlgorithm, notSsh } from './handshake-errors';
import { loginBrokenOff, loginFailed, NO_LOGIN } from './login-errors';
import { takeHostSlot, VERDICT_MS } from './logins';
import { unreachable } from './network-errors';
import { makeRedactor } from './redact';
import type { ConnectOptions, SshTarget } from './types';

/** With a count of 3, a silent host is detected after 6 to 8 s. */
const KEEPALIVE_MS = 2000;

const GREETING_BYTES = 4096;
const SAID_CHARS = 500;

/** The host dropped us before the key exchange: sshd's MaxStartups or a restart. */
export class DroppedEarly extends Error {
  /** `shown` is the error for the user if no later attempt succeeds. */
  constructor(readonly shown: AppError) {
    super(shown.message);
  }
}

interface Handshake extends ConnectOptions {
  /** As `performance.now()`. */
  deadline: number;
  checkKey: KeyCheck;
  /** The target's key, without its passphrase. */
  privateKey: string | undefined;
}

/**
 * Signs in over an open socket, one login at a time on each host, and destroys the socket on failure. Throws
 * DroppedEarly, SSH-TIMEOUT, SSH-AUTH, SSH-CANCELLED, SSH-UNREACHABLE or the error from `checkKey`.
 */
export function shake(
  target: SshTarget,
  socket: Duplex,
  { timeoutMs, signal, deadline, checkKey, privateKey }: Handshake,
): Promise<Client> {
  const { address, username } = target;
  const client = new ssh2.Client();
  return new Promise((resolve, reject) => {
    let greeted = false;
    let keyError: AppError | undefined;
    const trace: LoginTrace = { isPartial: false, messages: [] };
    let received = '';
    const onData = (chunk: Buffer) => {
      if (received.length < GREETING_BYTES) received += chunk.toString('latin1');
    };
    /** Held from sending the secret until the host has responded. */
    let slot: LoginSlot | undefined;
    let abandoned = false;
    const settled = new AbortController();
    const fail = (error: Error) => {
      settle();
      client.on('error', () => {});
      client.destroy();
      socket.destroy();
      reject(error);
    };
    const giveUp = (error: Error) => {
      if (!slot) return fail(error);
      // The caller gives up now, but a rejection must still be observed, or the next poll would repeat it.
      abandoned = true;
      clearTimeout(timer);
      timer = setTimeout(() => fail(error), VERDICT_MS).unref();
      reject(error);
    };
    const onAbort = () => giveUp(cancelled(address, 'connect'));
    const late = () => giveUp(lateError(target, timeoutMs, greeted ? undefined : received));
    let timer = setTimeout(late, Math.max(0, deadline - performance.now()));
    const settle = () => {
      clearTimeout(timer);
      settled.abort();
      slot?.end();
      signal?.removeEventListener('abort', onAbort);
      socket.off('data', onData);
      client.removeAllListeners();
    };
    client.on('handshake', () => {
      greeted = true;
    });
    client.on('banner', (text) => trace.messages.push(text));
    client.on('ready', () => {
      if (abandoned) return fail(cancelled(address, 'connect'));
      settle();
      countTrafficAsAnswer(client, socket);
      resolve(client);
    });
    const ended = (error?: Error & { level?: string }) => {
      if (keyError) return fail(keyError);
      if (!greeted) return fail(earlyError(target, received, error));
      const { seen, isRefused } = readFailure(target, trace, error);
      if (isRefused && !NO_LOGIN.test(seen)) void slot?.reject(seen);
      fail((isRefused ? loginFailed : loginBrokenOff)(target, { seen, cause: error }));
    };
    client.on('error', ended);
    client.on('close', () => ended());
    const choose = makeAuthChooser(username, { password: target.password, privateKey }, trace);
    const authHandler: typeof choose = (...asked) => {
      if (slot) return choose(...asked);
      takeHostSlot('ssh', target, settled.signal)
        .then((taken) => {
          if (settled.signal.aborted) return taken.end();
          slot = taken;
          choose(...asked);
        })
        .catch(fail);
    };
    signal?.addEventListener('abort', onAbort, { once: true });
    try {
      client.connect({
        sock: socket,
        username,
        privateKey,
        authHandler,
        algorithms: preferring(target.hostKeyType),
        hostVerifier: (key: Buffer) => {
          keyError = checkKey(key);
          return !keyError;
        },
        readyTimeout: 0,
        keepaliveInterval: KEEPALIVE_MS,
        keepaliveCountMax: 3,
      });
      // ssh2 has paused the socket by now, so this listener takes no data from it.
      socket.prependListener('data', onData);
    } catch (error) {
      fail(badKey(address, username, error));
    }
  });
}

/** Other types stay allowed, so that a host that lost the key is reported as changed. */
function preferring(keyType = ''): Algorithms {
  const families: ServerHostKeyAlgorithm[][] = [
    ['ecdsa-sha2-nistp256', 'ecdsa-sha2-nistp384', 'ecdsa-sha2-nistp521'],
    ['rsa-sha2-512', 'rsa-sha2-256', 'ssh-rsa'],
  ];
  const first = families.find((family) => family.some((name) => name === keyType));
  return first ? { serverHostKey: { remove: first, prepend: first, append: [] } } : {};
}

/** Returns what the host said about a failed login, and whether it refused it or only broke it off. */
function readFailure({ password }: SshTarget, trace: LoginTrace, error?: Error & { level?: string }) {
  const isDenied = error?.level === 'client-authentication';
  const how = isDenied
    ? `${NOTE.offered}${trace.offered?.join(', ') || 'no method'}`
    : (error?.message ?? 'the host closed the connection during sign-in');
  const said = makeRedactor([password])(trace.messages.join(' ')).replace(/\s+/g, ' ').trim();
  return {
    seen: [how, trace.isPartial && NOTE.secondMethod, said.slice(-SAID_CHARS)].filter(Boolean).join('\n'),
    isRefused: isDenied || /too many authentication failures/i.test(how),
  };
}

/** Only a lost connection is worth another try; a failed negotiation would fail again. */
function earlyError(target: SshTarget, received: string, error?: Error & { code?: unknown }): Error {
  if (isOtherService(received)) return notSsh(target, received);
  const isLost =
    !error ||
    error.code === 'ECONNRESET' ||
    error.code === 'EPIPE' ||
    /lost before handshake/i.test(error.message);
  const cause = error ?? new Error('Connection closed before handshake');
  if (isLost) return new DroppedEarly(dropped(target, received, cause));
  return received
    ? noAlgorithm(target, cause)
    : unreachable(target.address, target.port, { seen: cause.message, cause });
}

/** On a slow link the keepalive reply waits behind our data, so any byte from the host counts as a reply. */
function countTrafficAsAnswer(client: Client, socket: Duplex): void {
  let last = performance.now();
  socket.on('data', () => {
    if (performance.now() - last < 500) return;
    last = performance.now();
    (client as unknown as { _resetKA?: () => void })._resetKA?.();
  });
}
