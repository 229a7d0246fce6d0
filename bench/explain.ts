import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';

const MB = 2 ** 20;
const LIMIT_MB = 200;
const ERROR = '\n2025-01-02 03:04:05.000006 <ERROR> :The queue is full. RefId: S00010\n';
const INFO = '2025-01-02 03:04:05.000006 <INFO> :New connection from ip = 10.0.0.9 port = 51544 行情\n';
const REPORT = 'data:text/javascript,process.on("exit",()=>console.error(process.resourceUsage().maxRSS))';

/** Writes a gzip file that unpacks to this many MiB of a repeated text, followed by an error. */
const packed = (text: string, size: number) => (file: string) => {
  const member = gzipSync(Buffer.alloc(MB, text));
  writeFileSync(file, Buffer.concat([...Array.from({ length: size }, () => member), gzipSync(ERROR)]));
};

const inputs: Record<string, (file: string) => void> = {
  'one line (baseline)': (file) => writeFileSync(file, ERROR),
  '1 GiB of NUL bytes': (file) => {
    writeFileSync(file, '');
    truncateSync(file, 1024 * MB);
    appendFileSync(file, ERROR.trimStart());
  },
  'gzip, one line of 1 GiB': packed('x', 1024),
  'gzip, 64 MiB of empty lines': packed('\n', 64),
  'gzip, 128 MiB of log lines': packed(INFO, 128),
};

/** Measures the peak memory of `deck explain`, and checks that it finds the error at the end of each input. */
export function benchExplain(): void {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-bench-'));
  const file = path.join(dir, 'input.log');
  let baseline: number | undefined;
  try {
    for (const [name, write] of Object.entries(inputs)) {
      write(file);
      const began = performance.now();
      const args = ['--import', 'tsx', '--import', REPORT, 'lib/cli/main.ts', 'explain', file];
      const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
      const seconds = ((performance.now() - began) / 1000).toFixed(1);
      const peak = (Number(stderr.trim().split('\n').at(-1)) * 1024) / 1e6;
      baseline ??= peak;
      console.log(
        `${name}: ${peak.toFixed(0)} MB, ${(peak / baseline).toFixed(2)} of the baseline, ${seconds} s`,
      );
      if (!stdout.includes('LOG-S00010') || !(peak < LIMIT_MB)) throw new Error(`${name}: failed\n${stderr}`);
    }
  } finally {
    rmSync(dir, { recursive: true });
  }
}
