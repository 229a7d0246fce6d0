import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Server as HttpServer } from 'node:http';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { createServer as createTlsServer } from 'node:tls';
import { makeCertificate } from './certificates.ts';
import type { Node } from './node.ts';

const TLS_HANDSHAKE = 0x16;

/**
 * Reads `keys/server.crt` and `keys/serverPrivate.key`. Creates a self-signed pair for `publicName` unless both
 * exist. Workers use their agent's keys.
 */
export function keysOf(node: Node): { cert: Buffer; key: Buffer } {
  const dir = node.config.get('keyPath') ?? join(node.home, 'keys');
  const cert = join(dir, 'server.crt');
  const key = join(dir, 'serverPrivate.key');
  if (!existsSync(key) || !existsSync(cert) || !readFileSync(cert, 'utf8').includes('BEGIN CERTIFICATE')) {
    const made = makeCertificate(node.config.get('publicName')?.split(';')[0] ?? node.self.host);
    mkdirSync(dir, { recursive: true });
    writeFileSync(key, made.key, { mode: 0o600 });
    writeFileSync(cert, made.cert);
  }
  return { cert: readFileSync(cert), key: readFileSync(key) };
}

/** Serves TLS and plain connections on one port. The documentation does not say that plain ones are refused, and accepting them is what would leak a password. */
export function withHttps(node: Node, http: HttpServer): Server {
  const tls = createTlsServer(keysOf(node), (socket) => http.emit('connection', socket));
  return createServer({ noDelay: true }, (socket) => {
    socket.on('error', () => {});
    socket.once('data', (first: Buffer) => {
      socket.pause().unshift(first);
      if (first[0] === TLS_HANDSHAKE) return void tls.emit('connection', socket);
      http.emit('connection', socket);
      socket.resume();
    });
  });
}
