// node bench/release.mjs: start-up and `deck lint` times of the release archive, against the same command run from the sources.
// Run `npm run release` first. Each figure is the median of five runs.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { root } from '../scripts/prepare.mjs';

const PORT = process.env.PORT ?? '3987';
const deck = path.join(root, 'release/image/deck/deck');
const work = mkdtempSync(path.join(tmpdir(), 'deck-bench-'));
process.on('exit', () => rmSync(work, { recursive: true, force: true }));

/**
 * @param {string} name
 * @param {(run: number) => Promise<number> | number} measure returns milliseconds
 */
async function report(name, measure) {
  const times = [];
  for (let run = 0; run < 5; run++) times.push(await measure(run));
  console.log(`${name.padEnd(36)} ${(times.sort((a, b) => a - b)[2] / 1000).toFixed(2)} s`);
}

/** @param {string[]} words */
function timeCommand([command, ...args]) {
  const start = performance.now();
  execFileSync(command, args, { cwd: root });
  return performance.now() - start;
}

/** @param {string} data */
async function timeFirstPage(data) {
  const start = performance.now();
  const server = spawn(deck, ['serve', '--port', PORT, '--data', path.join(work, data)], { stdio: 'ignore' });
  let page;
  while (!page && server.exitCode === null)
    page = await fetch(`http://127.0.0.1:${PORT}/setup`).catch(() => sleep(20));
  const text = await page?.text();
  const took = performance.now() - start;
  if (server.kill()) await once(server, 'exit');
  if (!text?.includes('first administrator')) throw new Error('Deck did not show the set-up page.');
  return took;
}

const hosts = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${n}` }));
const spec = path.join(work, 'spec.json');
const files = path.join(work, 'files');
writeFileSync(spec, JSON.stringify({ hosts }));
execFileSync(deck, ['render', spec, '--out', files]);
await report('deck lint, archive', () => timeCommand([deck, 'lint', files]));
await report('deck lint, sources', () =>
  timeCommand([process.execPath, '--import', 'tsx', 'lib/cli/main.ts', 'lint', files]),
);
await report('first page, new data directory', (run) => timeFirstPage(`data-${run}`));
await report('first page, existing data directory', () => timeFirstPage('data-0'));
