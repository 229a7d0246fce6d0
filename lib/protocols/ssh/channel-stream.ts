import { Duplex } from 'node:stream';
import type { ClientChannel } from 'ssh2';
import { closeAtOnce } from './close-at-once';

/** Wraps a forwarded channel to behave like a socket. ssh2's stream closes only when the peer agrees, which a lost host never does. */
export function streamOf(channel: ClientChannel): Duplex {
  closeAtOnce(channel);
  const stream = new Duplex({
    read: () => void channel.resume(),
    write: (chunk, _encoding, done) => void channel.write(chunk, () => done()),
    final: (done) => {
      channel.end();
      done();
    },
    destroy: (error, done) => {
      channel.destroy();
      channel.resume();
      done(error);
    },
  });
  const end = () => void stream.destroy();
  channel.on('data', (data: Buffer) => {
    try {
      if (!stream.push(data) && !stream.destroyed) channel.pause();
    } catch (error) {
      // Otherwise a reader's exception would close the connection, which other channels share.
      stream.destroy(error as Error);
    }
  });
  channel.on('end', () => stream.push(null));
  channel.on('close', () => (stream.readableEnded ? end() : stream.once('end', end)));
  stream.on('error', () => {});
  return stream;
}
