// What a fresh clone needs before Deck can run: packages, the database client, a build that matches the sources.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..');
const sources = [
  'app',
  'components',
  'lib',
  'prisma',
  'public',
  'server',
  'package.json',
  'package-lock.json',
  'next.config.mjs',
  'scripts/compact-server.mjs',
  'postcss.config.mjs',
  'tsconfig.json',
  'instrumentation.ts',
  'instrumentation.node.ts',
];

/**
 * Exits with a clear message instead of a stack trace.
 * @param {string} message
 * @returns {never}
 */
export function fail(message) {
  console.error(`deck: ${message}`);
  process.exit(1);
}

export function checkNode() {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major < 20 || (major === 20 && minor < 19))
    fail(`Node.js 20.19 or newer is needed; this is ${process.versions.node}.`);
}

/**
 * @param {string} command
 * @param {string[]} args
 * @param {import('node:child_process').SpawnSyncOptions} [options]
 */
export function run(command, args, options = {}) {
  const { status, error } = spawnSync(command, args, { cwd: root, stdio: 'inherit', ...options });
  if (error || status !== 0)
    fail(`\`${command} ${args.join(' ')}\` failed${error ? `: ${error.message}` : ` (exit ${status})`}.`);
}

/** @param {(string | Buffer)[]} parts */
export function digest(parts) {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part).update('\0');
  return hash.digest('hex');
}

/**
 * @param {string} entry
 * @returns {Generator<string>}
 */
export function* filesBelow(entry) {
  if (!existsSync(entry)) return;
  if (!statSync(entry).isDirectory()) {
    yield entry;
    return;
  }
  for (const name of readdirSync(entry).sort()) {
    if (name !== 'generated' && !name.includes('.test.')) yield* filesBelow(path.join(entry, name));
  }
}

/**
 * @param {string} file
 * @param {string} value
 * @param {() => void} make
 */
function stamped(file, value, make) {
  const stamp = path.join(root, file);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === value) return;
  make();
  mkdirSync(path.dirname(stamp), { recursive: true });
  writeFileSync(stamp, value);
}

/** @param {{ logLevel?: 'error' | 'info' }} [options] With `info`, npm prints each download and install script. */
export function installPackages({ logLevel = 'error' } = {}) {
  const lock = readFileSync(path.join(root, 'package-lock.json'), 'utf8');
  stamped('node_modules/.deck-installed', digest([lock]), () => {
    console.log('deck: installing packages (once)…');
    run('npm', ['ci', '--no-audit', '--no-fund', `--loglevel=${logLevel}`, '--include=dev'], {
      // Prisma would download an engine that Deck does not use, from a host that a closed network cannot reach.
      env: { PRISMA_SCHEMA_ENGINE_BINARY: '/bin/true', ...process.env },
    });
  });
}

export function generateClient() {
  const schema = readFileSync(path.join(root, 'prisma/schema.prisma'), 'utf8');
  if (!existsSync(path.join(root, 'lib/platform/db/generated/internal/class-postgresql.ts')))
    writeFileSync(path.join(root, 'node_modules/.deck-generated'), '');
  stamped('node_modules/.deck-generated', digest([schema]), () =>
    run(process.execPath, ['scripts/generate.mjs', '--quiet']),
  );
}

/** Writes the manual's pages of error and finding codes, unless they are up to date. */
export function generateCodeReference() {
  run(process.execPath, ['scripts/code-reference.mjs']);
}

/** `standalone` also copies the server and the packages it loads into `.next/standalone`. */
export function buildWhenStale({ standalone = false } = {}) {
  generateCodeReference();
  if (standalone && !existsSync(path.join(root, '.next/standalone')))
    rmSync(path.join(root, '.next/deck-stamp'), { force: true });
  const files = sources
    .flatMap((entry) => [...filesBelow(path.join(root, entry))])
    .filter((file) => !file.startsWith(path.join(root, 'lib/testing/')));
  const value = digest(files.flatMap((file) => [path.relative(root, file), readFileSync(file)]));
  stamped('.next/deck-stamp', value, () => {
    console.log('deck: building…');
    run(process.execPath, ['node_modules/next/dist/bin/next', 'build'], {
      env: {
        ...process.env,
        NODE_ENV: 'production',
        NEXT_TELEMETRY_DISABLED: '1',
        DECK_STANDALONE: standalone ? '1' : '',
      },
    });
    run(process.execPath, ['scripts/compact-server.mjs']);
  });
}
