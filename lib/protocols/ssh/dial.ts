import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from 'ssh2';
import { silentAddresses, unlessSilent } from '@/lib/core/async/silence';
import { untilAborted } from '@/lib/core/async/until-aborted';
import { isAppError, toAppError } from '@/lib/core/errors/errors';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import { singleton } from '@/lib/core/singleton';
import { streamOf } from './channel-stream';
import { badKey, cancelled } from './errors';
import { checkPinned, type KeyCheck } from './fingerprint';
import { DroppedEarly, shake } from './handshake';
import { hostScope, pausedError } from './logins';
import { openSocket } from './open-socket';
import { unlockedKey } from './private-key';
import { noRouteOn, noRouteTo, silentRoute } from './route-errors';
import { Carriers } from './tunnel-pool';
import type { ConnectOptions, SshTarget } from './types';

const ATTEMPTS = 5;
/** How long a review waits for a TCP connection: enough for three attempts. A slow login keeps its own deadline. */
const REVIEW_SOCKET_MS = 6000;

export const carriers = () => singleton('ssh-carriers', () => new Carriers(dial));

const routeKey = (target: SshTarget): string =>
  `ssh ${hostScope(target)} ${target.via ? hostScope(target.via) : ''}`;

/**
 * Opens one authenticated SSH connection, through the jump host if there is one. All of Deck's connections start
 * here. Retries with backoff only if the host dropped us before the key exchange. A secret that the host has
 * rejected throws SSH-AUTH without connecting.
 */
export async function dial(
  target: SshTarget,
  options: ConnectOptions,
  checkKey: KeyCheck = checkPinned(target),
): Promise<Client> {
  const paused = pausedError('ssh', target);
  if (paused) throw paused;
  const route = routeKey(target);
  const silent = silentAddresses()?.get(route);
  if (silent) throw silent;
  const privateKey = await keyOf(target, options);
  const deadline = performance.now() + options.timeoutMs;
  // p-retry would try once more at the deadline, and report a timeout instead of the dropped connection.
  for (let attempt = 1; ; attempt++) {
    try {
      return await dialOnce(target, { ...options, deadline, checkKey, privateKey });
    } catch (error) {
      if (isAppError(error) && isNoResponse(error.code) && options.timeoutMs >= REVIEW_SOCKET_MS)
        silentAddresses()?.set(route, error).set(target.address, error);
      if (!(error instanceof DroppedEarly)) throw error;
      const pauseMs = (100 + Math.random() * 300) * 2 ** attempt;
      if (attempt >= ATTEMPTS || performance.now() + pauseMs >= deadline) throw error.shown;
      await sleep(pauseMs);
    }
  }
}

function keyOf(
  { address, username, privateKey, passphrase }: SshTarget,
  { signal }: ConnectOptions,
): Promise<string> | undefined {
  if (!privateKey) return undefined;
  const key = unlockedKey(privateKey, passphrase).catch((error: unknown) => {
    throw isAppError(error) ? badKey(address, username, error) : error;
  });
  return signal ? untilAborted(key, signal, () => cancelled(address, 'connect')) : key;
}

async function dialOnce(target: SshTarget, handshake: Parameters<typeof shake>[2]): Promise<Client> {
  const left = { ...handshake, timeoutMs: Math.max(0, handshake.deadline - performance.now()) };
  if (silentAddresses() && !target.via && isIP(target.address))
    left.timeoutMs = Math.min(left.timeoutMs, REVIEW_SOCKET_MS);
  const opening = target.via ? openThrough(target.via, target, left) : openSocket(target, left);
  const socket = await unlessSilent<Duplex>(routeKey(target), opening).catch((error: unknown) => {
    opening.then((late) => late.destroy()).catch(() => undefined);
    throw error;
  });
  return shake(target, socket, handshake);
}

/**
 * Opens a TCP connection from the host `via`, over one SSH connection shared by all traffic through that host.
 * Throws SSH-UNREACHABLE, which reports the hop that failed, or SSH-CANCELLED.
 */
export async function openThrough(
  via: SshTarget,
  to: Pick<SshTarget, 'address' | 'port'>,
  { timeoutMs, signal }: ConnectOptions,
): Promise<Duplex> {
  const time = AbortSignal.timeout(Math.ceil(timeoutMs));
  // Without a listener of its own, Node.js may garbage-collect it before it fires.
  time.addEventListener('abort', () => undefined);
  const over = signal ? AbortSignal.any([signal, time]) : time;
  const { client: opening, giveBack, banned } = carriers().lend(via, timeoutMs);
  try {
    const client = await unlessOver(opening, over).catch((error) => {
      throw over.aborted ? silentRoute(to, via) : noRouteTo(to, via, toAppError(error));
    });
    const stream = await unlessOver(forward(client, to, over), over).catch((error) => {
      if (error.reason === 1) banned();
      throw noRouteOn(to, via, error);
    });
    const cut = () => stream.destroy(new Error(`the connection to the jump host ${via.address} was lost`));
    client.once('close', cut);
    stream.once('close', () => {
      client.off('close', cut);
      giveBack();
    });
    return stream;
  } catch (error) {
    giveBack();
    throw signal?.aborted ? cancelled(to.address, 'connect') : error;
  }
}

function forward(
  client: Client,
  { address, port }: Pick<SshTarget, 'address' | 'port'>,
  over: AbortSignal,
): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    client.forwardOut('127.0.0.1', 0, address, port, (error, channel) => {
      if (error) return reject(error);
      const stream = streamOf(channel);
      if (over.aborted) stream.destroy();
      resolve(stream);
    });
  });
}

const unlessOver = <T>(work: Promise<T>, over: AbortSignal) =>
  untilAborted(work, over, () => new Error('timed out'));
