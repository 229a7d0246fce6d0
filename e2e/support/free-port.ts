import { createServer } from 'node:net';

/** Below the kernel's ephemeral port range, so that no outgoing connection can take the port before it is used. */
const FIRST = 20_000;
const COUNT = 12_000;
const given = new Set<number>();

const canListen = (port: number) =>
  new Promise<boolean>((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });

/** Returns a free loopback port, a different one each time. */
export async function freePort(): Promise<number> {
  const port = FIRST + Math.floor(Math.random() * COUNT);
  if (given.has(port) || !(await canListen(port))) return freePort();
  given.add(port);
  return port;
}
