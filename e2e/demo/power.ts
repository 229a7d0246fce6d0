// The hosts' power switch. Other terminals cannot enter the demo's namespaces, so they ask over a Unix socket.
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import path from 'node:path';
import { fault, hosts } from '../support/hosts.ts';

async function flip(request: string): Promise<string> {
  const [, state, name] = request.split('/');
  const host = hosts.find((address) => address === name || address.endsWith(`.${name}`));
  if (!host) throw new Error(`choose one of the demo’s hosts · 请选择演示中的主机: ${hosts.join(' ')}`);
  await fault(host, state === 'off' ? 'poweroff' : 'start');
  return state === 'off' ? `${host} is off · 主机已关机` : `${host} is on · 主机已开机`;
}

/** Serves `/off/HOST` and `/on/HOST` in the demo's private directory, one request at a time. */
export async function servePower(directory: string): Promise<Server> {
  let last: Promise<unknown> = Promise.resolve();
  const server = createServer(({ url = '' }, response) => {
    last = last
      .then(() => flip(url))
      .then(
        (text) => response.end(text),
        (error: Error) => response.writeHead(400).end(error.message),
      );
  });
  await once(server.listen(path.join(directory, 'power')), 'listening');
  return server;
}
