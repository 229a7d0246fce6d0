import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';

/** Creates a CA in `dir` and a server certificate for 127.0.0.1 that it signed. Returns the CA as PEM, and the server's files. */
export function privateCa(dir: string): { ca: string; certFile: string; keyFile: string } {
  const create = (name: string, more: string[]) => {
    const key = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', `${name}.key`];
    const args = ['req', '-x509', ...key, '-subj', `/CN=${name}`, '-days', '2', '-out', `${name}.crt`];
    execFileSync('openssl', [...args, ...more], { cwd: dir, stdio: 'ignore' });
  };
  create('ca', []);
  create('server', [
    ...['-CA', 'ca.crt', '-CAkey', 'ca.key'],
    ...['-addext', 'subjectAltName=IP:127.0.0.1', '-addext', 'basicConstraints=CA:FALSE'],
  ]);
  return {
    ca: readFileSync(path.join(dir, 'ca.crt'), 'utf8'),
    certFile: path.join(dir, 'server.crt'),
    keyFile: path.join(dir, 'server.key'),
  };
}
