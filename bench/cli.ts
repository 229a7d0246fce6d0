import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { BASELINE, olderCommand } from '@/e2e/compatibility/older-command';
import { bundleCommandLine } from '@/scripts/release/bundle.mjs';
import { median, verdict } from './measure';

const ROUNDS = 21;

/** Compares the time of short commands with the baseline commit. */
export async function benchCli(): Promise<void> {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-bench-'));
  const milliseconds = (main: string, line: string): number => {
    const began = performance.now();
    execFileSync(process.execPath, [main, ...line.split(' ')], { cwd: dir });
    return performance.now() - began;
  };
  try {
    const older = olderCommand(dir);
    await bundleCommandLine(path.join(dir, 'current'));
    const current = path.join(dir, 'current/cli/main.mjs');
    const hosts = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `192.0.2.${n}` }));
    writeFileSync(path.join(dir, 'spec.json'), JSON.stringify({ hosts }));
    milliseconds(older, 'render spec.json --out rendered');
    for (const line of ['--help', 'lint rendered']) {
      const rounds = Array.from({ length: ROUNDS }, () => ({
        before: milliseconds(older, line),
        now: milliseconds(current, line),
      }));
      const before = median(rounds.map((round) => round.before));
      const now = median(rounds.map((round) => round.now));
      console.log(`deck ${line}: ${now.toFixed(0)} ms, and ${before.toFixed(0)} ms at ${BASELINE}`);
      console.log(verdict('ratio', now / before, { atMost: 1.2 }));
    }
  } finally {
    rmSync(dir, { recursive: true });
  }
}
