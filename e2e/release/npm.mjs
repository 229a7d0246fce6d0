// On demand, with an npm registry: node e2e/release/npm.mjs [tarball] [git]
// Installs Deck from its `npm pack` tarball and from the git URL of this checkout's last commit, and runs it elsewhere.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../../scripts/prepare.mjs';

const work = mkdtempSync(path.join(tmpdir(), 'deck-npm-'));
process.on('exit', () => rmSync(work, { recursive: true, force: true }));
const run = (cwd, command, ...args) =>
  execFileSync(command, args, {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
    maxBuffer: 1e8,
  }).trim();

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return String(port);
}

/** Returns the package argument for `npm install`. */
const sourceOf = (way) =>
  way === 'git'
    ? `git+file://${root}#${run(root, 'git', 'rev-parse', 'HEAD')}`
    : path.join(work, run(root, 'npm', 'pack', '--silent', '--pack-destination', work));

for (const way of process.argv.length > 2 ? process.argv.slice(2) : ['tarball', 'git']) {
  const prefix = path.join(work, way);
  mkdirSync(prefix);
  run(
    work,
    'npm',
    'install',
    '--global',
    '--prefix',
    prefix,
    '--no-audit',
    '--loglevel=error',
    sourceOf(way),
  );
  const deck = path.join(prefix, 'bin/deck');
  const dist = path.join(prefix, 'lib/node_modules/dolphindb-deck/dist');
  const sbom = JSON.parse(readFileSync(path.join(dist, 'sbom.cdx.json'), 'utf8'));
  const listed = sbom.components.map(({ name, version }) => `${name}@${version}`);
  for (const name of ['node_modules/next', 'node_modules/ssh2', '../node_modules/libsql']) {
    const manifest = JSON.parse(readFileSync(path.join(dist, name, 'package.json'), 'utf8'));
    assert.ok(listed.includes(`${manifest.name}@${manifest.version}`), `the SBOM lacks ${manifest.name}`);
  }
  assert.ok(!listed.some((each) => each.startsWith('nodejs@')), 'the npm package ships no Node.js');
  const files = () => run(work, 'find', prefix, '-printf', '%p %T@\n');
  const before = files();
  const port = await freePort();
  const server = spawn(deck, ['serve', '--port', port, '--data', `${way}-data`], {
    cwd: work,
    stdio: 'inherit',
  });
  try {
    let page;
    for (let tries = 0; !page && tries < 600 && server.exitCode === null; tries++)
      page = await fetch(`http://127.0.0.1:${port}/`).catch(() => sleep(100));
    assert.match((await page?.text()) ?? 'no response', /Create the first administrator/);
    assert.match(
      run(work, 'find', prefix, '-path', '*/dist/docs/start/install.md'),
      /install/,
      'the manual is missing',
    );
    assert.match(run(work, deck, 'backup', '--data', `${way}-data`), /deck-manual-/);
  } finally {
    server.kill('SIGTERM');
  }
  assert.deepEqual(await once(server, 'exit'), [0, null]);
  assert.ok(files() === before, 'Deck wrote into its installation');
  console.log(
    `ok ${way}: version ${run(work, deck, '--version')}, ${run(work, 'du', '-sm', prefix).split('\t')[0]} MiB installed`,
  );
}
