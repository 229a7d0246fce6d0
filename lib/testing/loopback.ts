import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** Waits up to a minute for a server on a loopback port. */
export async function untilListening(port: number): Promise<void> {
  for (let tries = 0; tries < 600; tries++) {
    const socket = connect(port, '127.0.0.1');
    const listening = await once(socket, 'connect').catch(() => undefined);
    socket.destroy();
    if (listening) return;
    await sleep(100);
  }
  throw new Error(`Nothing listens on port ${port}.`);
}
