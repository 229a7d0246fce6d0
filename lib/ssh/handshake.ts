import type { Duplex } from 'node:stream';
import ssh2, { type Client } from 'ssh2';
import type { AppError } from '@/lib/errors';
import type { LoginTurn } from '@/lib/login-guard';
import { makeAuthChooser } from './auth';
import { authFailed, badKey, cancelled, handshakeTimeout, unreachable } from './errors';
import type { KeyCheck } from './fingerprint';
import { takeHostTurn, VERDICT_MS } from './logins';
import type { ConnectOptions, SshTarget } from './types';

/** With a count of 3, a silent host is detected after 6 to 8 s. */
const KEEPALIVE_MS = 2000;

/** pam_nologin rejects all logins during boot and shutdown, whatever the password. */
const NO_LOGIN = /system is (booting up|going down)/i;

/** The host dropped us before the key exchange: sshd's MaxStartups or a restart. */
export class DroppedEarly extends Error {}

interface Handshake extends ConnectOptions {
  /** As `performance.now()`. */
  deadline: number;
  checkKey: KeyCheck;
}

/**
 * Signs in over an open socket, one login at a time on each host, and destroys the socket on failure. Throws
 * DroppedEarly, SSH-TIMEOUT, SSH-AUTH, SSH-CANCELLED, SSH-UNREACHABLE or the error from `checkKey`.
 */
export function shake(
  target: SshTarget,
  socket: Duplex,
  { timeoutMs, signal, deadline, checkKey }: Handshake,
): Promise<Client> {
  const { address, username } = target;
  const client = new ssh2.Client();
  return new Promise((resolve, reject) => {
    let greeted = false;
    let keyError: AppError | undefined;
    let offered: string[] = [];
    let isBooting = false;
    /** Held from sending the secret until the host has responded. */
    let turn: LoginTurn | undefined;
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
      if (!turn) return fail(error);
      // The caller gives up now, but a rejection must still be observed, or the next poll would repeat it.
      abandoned = true;
      clearTimeout(timer);
      timer = setTimeout(() => fail(error), VERDICT_MS).unref();
      reject(error);
    };
    const onAbort = () => giveUp(cancelled(address, 'connect'));
    const late = () =>
      giveUp(handshakeTimeout(address, timeoutMs, greeted ? 'no answer during sign-in' : 'no SSH greeting'));
    let timer = setTimeout(late, Math.max(0, deadline - performance.now()));
    const settle = () => {
      clearTimeout(timer);
      settled.abort();
      turn?.end();
      signal?.removeEventListener('abort', onAbort);
      client.removeAllListeners();
    };
    client.on('handshake', () => {
      greeted = true;
    });
    client.on('banner', (text) => {
      isBooting ||= NO_LOGIN.test(text);
    });
    client.on('ready', () => {
      if (abandoned) return fail(cancelled(address, 'connect'));
      settle();
      countTrafficAsAnswer(client, socket);
      resolve(client);
    });
    const ended = (error?: Error & { level?: string }) => {
      if (keyError) return fail(keyError);
      if (!greeted) return fail(earlyError(target, error));
      const isDenied = error?.level === 'client-authentication';
      const seen = isDenied ? `offered: ${offered.join(', ')}` : error?.message;
      const isRejected = isDenied || /too many authentication failures/i.test(seen ?? '');
      if (isRejected && !isBooting) void turn?.reject(seen ?? '');
      fail(authFailed(address, username, { seen, cause: error }));
    };
    client.on('error', ended);
    client.on('close', () => ended());
    const choose = makeAuthChooser(username, target, (methods) => {
      offered = methods;
    });
    const authHandler: typeof choose = (...asked) => {
      if (turn) return choose(...asked);
      takeHostTurn('ssh', target, settled.signal)
        .then((taken) => {
          if (settled.signal.aborted) return taken.end();
          turn = taken;
          choose(...asked);
        })
        .catch(fail);
    };
    signal?.addEventListener('abort', onAbort, { once: true });
    try {
      client.connect({
        sock: socket,
        username,
        privateKey: target.privateKey,
        passphrase: target.passphrase,
        authHandler,
        hostVerifier: (key: Buffer) => {
          keyError = checkKey(key);
          return !keyError;
        },
        readyTimeout: 0,
        keepaliveInterval: KEEPALIVE_MS,
        keepaliveCountMax: 3,
      });
    } catch (error) {
      fail(badKey(address, username, error));
    }
  });
}

/** Only a lost connection is worth another try; a failed negotiation would fail again. */
function earlyError({ address, port }: SshTarget, error?: Error & { level?: string; code?: unknown }): Error {
  const dropped =
    !error ||
    error.code === 'ECONNRESET' ||
    error.code === 'EPIPE' ||
    /lost before handshake/i.test(error.message);
  if (dropped) return new DroppedEarly(error?.message ?? 'Connection closed before handshake');
  return unreachable(address, port, { seen: error.message, cause: error });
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
