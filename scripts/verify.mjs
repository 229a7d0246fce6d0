// npm run verify: checks formatting, lint, types, dead code, and the rules for docs and files. Changes nothing.
import { spawn } from 'node:child_process';
import { reportChecks, sum, summary } from './check/results.mjs';
import { codeReference } from './code-reference.mjs';
import { missingPaths } from './doc-paths.mjs';
import { longFiles } from './file-length.mjs';
import { importFaults } from './import-order.mjs';
import { lockFaults, lockFile } from './lock-file.mjs';
import { anchorFaults, citationFaults, languageFaults } from './manual-check.mjs';
import { ownFiles, textOf } from './own-files.mjs';
import { root } from './prepare.mjs';

function tool(...args) {
  return new Promise((resolve) => {
    const child = spawn(process.execPath, args, {
      cwd: root,
      stdio: ['ignore', 'pipe', 'pipe'],
      env: { ...process.env, NEXT_TELEMETRY_DISABLED: '1' },
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
    child.on('close', (code) => resolve(code === 0 ? '' : output.trim() || `exit ${code}`));
  });
}

async function types() {
  // Stale route types of deleted pages would cause errors.
  return (
    (await tool('node_modules/next/dist/bin/next', 'typegen')) ||
    tool('node_modules/typescript/bin/tsc', '--noEmit', '-p', '.')
  );
}

let reference;
/** Computed on first use, so that the external tools are already running by then. */
const codes = () => (reference ??= codeReference());
/** The build writes the code reference, but links to it must hold without a build. */
const withGenerated = () => [...ownFiles(), ...codes().pages.keys()];
const pageText = (file) => codes().pages.get(file) ?? textOf(file);

/** Each returns its problems as text, empty if there are none. */
const CHECKS = {
  'format and lint': () =>
    tool(
      'node_modules/@biomejs/biome/bin/biome',
      'check',
      '--error-on-warnings',
      '--max-diagnostics=none',
      '.',
    ),
  types,
  'dead code': () => tool('node_modules/knip/bin/knip.js', '--no-progress'),
  'order of imports': async () => importFaults(ownFiles()).join('\n'),
  'length of files': async () => longFiles(ownFiles()).join('\n'),
  'paths in the documents': async () => missingPaths(withGenerated(), pageText).join('\n'),
  'anchors in the documents': async () => anchorFaults(withGenerated(), pageText).join('\n'),
  'manual in both languages': async () =>
    languageFaults(withGenerated(), JSON.parse(textOf('lib/manual/pages.json'))).join('\n'),
  'reference of codes': async () => codes().faults.join('\n'),
  'citations in comments': async () => citationFaults(withGenerated(), pageText).join('\n'),
  'lock file': async () => lockFaults(lockFile()).join('\n'),
};

const running = Object.entries(CHECKS).map(([name, check]) => ({
  name,
  result: check().catch((error) => String(error)),
}));
const results = [];
for (const { name, result } of running) {
  const error = await result;
  results.push({ name, error });
  console.log(error ? `FAILED ${name}\n${error}\n` : `ok     ${name}`);
}
const counts = sum(results.map(({ error }) => (error ? { failed: 1 } : { passed: 1 })));
console.log(summary(counts));
reportChecks('scripts/verify.mjs', results);
process.exitCode = counts.failed > 0 ? 1 : 0;
