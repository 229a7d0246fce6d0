import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { NOTE } from '@/lib/core/errors/fixed-notes';

export interface Receiver {
  host: string;
  port: number;
  tls?: { ca?: string; cert?: string; key?: string };
}

const TIMEOUT_MS = 20_000;
/** A server that rejects a sender or its messages hangs up. This is how long Deck waits for that. */
const HOLD_MS = 300;
/** A syslog server sends nothing. These are the first words of HTTP, SSH and SMTP servers. */
const OTHER_SERVICE = /^(HTTP\/|SSH-|220[ -])[ -~]*/;

async function exchange(
  { host, port, tls: secure }: Receiver,
  text: string,
  timeoutMs: number,
): Promise<void> {
  const socket = secure
    ? tls.connect({ host, port, ...secure, ...(net.isIP(host) ? {} : { servername: host }) })
    : net.connect({ host, port });
  const late = new Error(
    `timed out after ${timeoutMs / 1000} s ${NOTE.notRead} the messages and close the connection`,
  );
  const unreachable = new Error(`${NOTE.noConnection} ${timeoutMs / 1000} s`);
  let overdue = unreachable;
  socket.once('connect', () => {
    overdue = secure ? new Error(`${NOTE.noHandshake} within ${timeoutMs / 1000} s`) : late;
  });
  socket.once('secureConnect', () => {
    overdue = late;
  });
  socket.once('data', (reply: Buffer) => {
    const line = OTHER_SERVICE.exec(reply.toString('latin1', 0, 80))?.[0];
    if (line) socket.destroy(new Error(`${NOTE.replied} "${line}"`));
  });
  const timer = setTimeout(() => socket.destroy(overdue), timeoutMs);
  try {
    const closed = once(socket.resume(), 'end');
    const hungUp = closed.then(() => Promise.reject(new Error(`the server ${NOTE.closedEarly}`)));
    await Promise.race([once(socket, secure ? 'secureConnect' : 'connect'), hungUp]);
    await Promise.race([
      new Promise((written) => socket.write(text, written)).then(() => sleep(HOLD_MS)),
      hungUp,
    ]);
    socket.end();
    await closed;
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}

/**
 * Resolves once the server has read every frame. Syslog has no acknowledgement, so Deck closes its side and waits for the server to
 * close the other: a server that dies with unread data resets the connection instead. A second connection shows that the server did
 * not die with the messages in its memory.
 */
export async function sendFrames(
  receiver: Receiver,
  frames: string[],
  timeoutMs = TIMEOUT_MS,
): Promise<void> {
  await exchange(receiver, frames.join(''), timeoutMs);
  await exchange(receiver, '', timeoutMs);
}

/** Returns why sending failed, in one line. A host with several addresses fails with an empty message. */
export function failureOf(error: unknown): string {
  const { message, code } = error as NodeJS.ErrnoException;
  return (message || String(code)).trim().slice(0, 300);
}
