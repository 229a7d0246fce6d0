import { expect, it } from 'vitest';
import { longLog, MemoryLog } from '@/lib/testing/logs';
import { readRange, readTail } from './log-range';

const range = { from: '2024-01-05 00:00:10', to: '2024-01-05 09:00:00' };
const log = new MemoryLog(longLog(40_000, 1000, (n) => `第 ${n} 行(\n"argument")`));

it('returns exactly the entries of the range, over several reads', async () => {
  const all = log.content.toString();
  const text = all.slice(all.indexOf(range.from), all.indexOf(range.to));
  expect(await readRange(log, 'log', range, 2 ** 24)).toEqual({ text, isCut: false });
});

it('cuts to the newest whole entries', async () => {
  for (let most = 100; most < 170; most += 7) {
    const { text, isCut } = await readRange(log, 'log', range, most);
    expect(text).toMatch(/^2024-01-05 08:59:5.*32399 行\(\n"argument"\)\n$/s);
    expect(isCut).toBe(true);
  }
});

it('does not start console output inside a call', async () => {
  const output = new MemoryLog(Buffer.from('login("admin",\n  "secret")\nready\n'));
  expect(await readTail(output, 24)).toEqual({ text: 'ready\n', isCut: true });
});
