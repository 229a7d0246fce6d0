import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chownSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { withConnection } from '@/server/database/postgresql.mjs';

export const POSTGRESQL_PASSWORD = 'Pg-s3cret#@/1';
const NOBODY = 65534;
const VERSIONS = '/usr/lib/postgresql';

/** A real PostgreSQL on loopback that requires a password and, by default, TLS. */
export interface Postgresql {
  /** Creates an empty database and returns its URL. */
  newDatabase(options?: string): Promise<string>;
  /** Replaces pg_hba.conf and sets parameters. Sessions see them shortly afterwards. */
  configure(settings: Record<string, string>, hba?: string): void;
  start(): Promise<void>;
  /** Stops it like a crash. */
  stop(): Promise<void>;
  remove(): Promise<void>;
}

/** Returns a loopback port on which nothing listens. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { port: number };
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Returns the command prefix that runs a local program on a sandbox host's network. */
export const onNetworkOf = (address: string, ...options: string[]): string[] =>
  address === '127.0.0.1'
    ? []
    : ['nsenter', `--net=/run/netns/deck-sandbox-h${address.split('.').at(-1)}`, ...options];

/** For many small, short-lived databases, of which none needs to survive a crash. */
const LIGHT = [
  'autovacuum=off',
  'full_page_writes=off',
  'synchronous_commit=off',
  'max_wal_size=128MB',
  'max_connections=300',
  'jit=off',
];

/**
 * Starts Debian's PostgreSQL in a temporary directory. `address` may be that of a sandbox host. With `isLight`, it
 * saves CPU time by going without TLS and housekeeping.
 */
export async function startPostgresql(address = '127.0.0.1', { isLight = false } = {}): Promise<Postgresql> {
  const bin = path.join(VERSIONS, String(Math.max(...readdirSync(VERSIONS).map(Number))), 'bin');
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-postgresql-'));
  // PostgreSQL refuses to run as root.
  const user = process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : undefined;
  if (user) chownSync(dir, user.uid, user.gid);
  const options = { cwd: dir, stdio: 'ignore', ...user } as const;
  writeFileSync(`${dir}/password`, POSTGRESQL_PASSWORD, { mode: 0o644 });
  const init = '-D data -U deck --pwfile password -E UTF8 --locale C.UTF-8 --no-sync';
  execFileSync(`${bin}/initdb`, init.split(' '), options);
  const certificate = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=postgresql -addext subjectAltName=IP:${address} -keyout data/server.key -out data/server.crt`;
  execFileSync('openssl', certificate.split(' '), options);
  const configure = (settings: Record<string, string>, hba = 'hostssl all all all scram-sha-256'): void => {
    const lines = Object.entries({ ssl: 'on', ...settings }).map(([name, value]) => `${name} = '${value}'\n`);
    writeFileSync(`${dir}/data/postgresql.auto.conf`, lines.join(''));
    writeFileSync(`${dir}/data/pg_hba.conf`, `${hba}\n`);
  };
  configure({}, isLight ? 'host all all all password' : undefined);
  const tls = isLight ? 'sslmode=disable' : `sslmode=verify-full&sslrootcert=${dir}/data/server.crt`;
  const port = await freePort();
  const urlOf = (name: string) =>
    `postgresql://deck:${encodeURIComponent(POSTGRESQL_PASSWORD)}@${address}:${port}/${name}?${tls}`;
  const execute = (sql: string) => withConnection(urlOf('postgres'), (client) => client.query(sql));
  // A time zone other than UTC, as on most real servers.
  const settings = [
    'fsync=off',
    'unix_socket_directories=',
    'timezone=Asia/Shanghai',
    ...(isLight ? LIGHT : []),
  ];
  const args = ['-D', 'data', '-h', address, '-p', String(port), ...settings.flatMap((each) => ['-c', each])];
  let server: ReturnType<typeof spawn>;
  const isRunning = () => server.exitCode === null && server.signalCode === null;
  const start = async () => {
    const prefix = onNetworkOf(address, `--setuid=${NOBODY}`, `--setgid=${NOBODY}`);
    const [command = '', ...rest] = [...prefix, `${bin}/postgres`, ...args];
    server = spawn(command, rest, prefix.length > 0 ? { cwd: dir, stdio: 'ignore' } : options);
    server.unref();
    while (!(await execute('SELECT 1').catch(() => false))) {
      if (!isRunning()) throw new Error(`PostgreSQL did not start in ${dir}`);
      await sleep(50);
    }
  };
  const stop = async () => {
    if (!isRunning()) return;
    server.ref();
    server.kill('SIGQUIT');
    await once(server, 'exit');
  };
  const clear = () => {
    server.kill('SIGQUIT');
    rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
  };
  process.once('exit', clear);
  await start();
  let made = 0;
  return {
    configure: (settings, hba) => {
      configure(settings, hba);
      server.kill('SIGHUP');
    },
    start,
    stop,
    newDatabase: async (given = '') => {
      const name = `deck${++made}`;
      await execute(`CREATE DATABASE ${name} ${given}`);
      return urlOf(name);
    },
    remove: async () => {
      await stop();
      clear();
      process.off('exit', clear);
    },
  };
}
