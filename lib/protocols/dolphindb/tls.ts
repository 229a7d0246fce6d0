import { connect as connectTcp, isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { checkServerIdentity, connect as connectTls, type TLSSocket } from 'node:tls';
import type { Site } from './errors';
import type { Dial } from './socket';

/** The certificate that a node presented. */
export interface Certificate {
  /** SHA-256, as `openssl x509 -fingerprint -sha256` prints it. */
  fingerprint: string;
  subject: string;
  issuer: string;
  validTo: string;
  /** It is valid for one of the node's names, and signed by an authority that Node trusts. */
  verified: boolean;
}

function certificateOf(socket: TLSSocket, names: string[]): Certificate {
  const peer = socket.getPeerCertificate();
  const named = (of: object | undefined) =>
    Object.entries(of ?? {})
      .map(([key, value]) => `${key}=${value}`)
      .join(', ')
      .slice(0, 300);
  return {
    fingerprint: peer.fingerprint256,
    subject: named(peer.subject),
    issuer: named(peer.issuer),
    validTo: peer.valid_to,
    verified: socket.authorized && names.some((name) => !checkServerIdentity(name, peer)),
  };
}

/** Starts TLS inside the tunnel in `dial.stream`, or on a new connection, and returns the certificate. The caller decides whether to trust it. */
export function startTls(dial: Dial, { host, port }: Site, publicNames: string[]): Promise<Certificate> {
  const raw: Duplex = dial.stream ?? connectTcp({ host, port, noDelay: true });
  raw.once('connect', () => {
    dial.connected = true;
  });
  const names = [host, ...publicNames];
  const servername = names.find((name) => !isIP(name));
  // DolphinDB makes self-signed certificates by default; those are pinned instead of verified.
  const socket = connectTls({
    socket: raw,
    ...(servername && { servername }),
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  });
  dial.stream = socket;
  socket.once('close', () => raw.destroy());
  return new Promise((resolve, reject) => {
    raw.on('error', reject);
    socket.on('error', reject);
    socket.once('close', () => reject(new Error('closed during the TLS handshake')));
    socket.once('secureConnect', () => resolve(certificateOf(socket, names)));
  });
}
