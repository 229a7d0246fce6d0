import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { PortWatch } from './ports';

test('polling a healthy node reuses one connection, and the node’s exit is detected without the leader', async () => {
  const sockets: Socket[] = [];
  const server = createServer((socket) => void sockets.push(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const node = { alias: 'd1', host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  const watch = new PortWatch();
  onTestFinished(() => watch.close());
  const poll = async (suspect = false) => {
    await watch.round(
      [node],
      () => suspect,
      () => {},
    );
    return watch.seen.get('d1')?.result;
  };
  for (let round = 0; round < 20; round++) expect(await poll()).toBe('accepts');
  await expect.poll(() => sockets.length).toBe(1);
  await poll(true);
  await poll();
  await expect.poll(() => sockets.length).toBe(3);
  server.close();
  for (const socket of sockets) socket.destroy();
  await expect.poll(poll).toBe('refuses');
});

test('an exit between two rounds is reported at once', async () => {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const connected = once(server, 'connection');
  const exited = vi.fn();
  const node = { alias: 'd1', host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  await new PortWatch(exited).round(
    [node],
    () => false,
    () => {},
  );
  const later = vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 6000);
  onTestFinished(() => later.mockRestore());
  (await connected)[0].destroy();
  server.close();
  await expect.poll(() => exited).toHaveBeenCalled();
});
