import type { ClientChannel } from 'ssh2';

/**
 * Makes closing a channel discard the input that the host has not taken. ssh2 would wait for the host to take it, even
 * after the host has closed its side, and sshd would count the session until the connection ends.
 */
export function closeAtOnce(channel: ClientChannel): void {
  const close = channel.close.bind(channel);
  channel.close = () => {
    (channel as unknown as { _chunk: Buffer | undefined })._chunk = undefined;
    close();
  };
}
