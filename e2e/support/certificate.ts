import { execFileSync } from 'node:child_process';
import path from 'node:path';

/** Writes a self-signed certificate for an IP address as `NAME.crt` and `NAME.key`. */
export function selfSigned(directory: string, name: string, days: number, address = '127.0.0.1') {
  const cert = path.join(directory, `${name}.crt`);
  const key = path.join(directory, `${name}.key`);
  const kind = ['-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
  const subject = ['-subj', `/CN=${name}`, '-addext', `subjectAltName=IP:${address}`];
  execFileSync('openssl', ['req', ...kind, ...subject, '-days', String(days), '-out', cert, '-keyout', key], {
    stdio: 'ignore',
  });
  return { cert, key };
}
