import { expect, test } from 'vitest';
import type { Text } from '@/lib/core/text';
import { compatibility } from './compatibility';

const t = (text: Text | string): string => (typeof text === 'string' ? text : text.en);
const failedOn = (current: boolean, seen?: string) => [
  { version: '3.00.2', at: '', current, results: [{ reader: 'rows', state: 'failed', seen }] },
];

async function run(current: boolean): Promise<[unknown, string]> {
  const lines: string[] = [];
  const report = { queries: { roles: [] }, features: [], functions: [], readers: failedOn(current) };
  const api = {
    cluster: async () => ({ id: 'c1' }),
    query: async () => ({ report }),
    get: async () => ({ report: { readers: failedOn(current, 'received [0,0,0]') } }),
  };
  const out = {
    t,
    line: (text: Text | string) => lines.push(t(text)),
    progress() {},
    table() {},
    result() {},
  };
  return [await compatibility('prod', { api, out, flags: {} } as never), lines.join('\n')];
}

test('a reader that failed on the running version is printed with its reply, and gives exit code 1', async () => {
  expect(await run(true)).toEqual([1, expect.stringMatching(/getTabletsMeta.*\n +received \[0,0,0\]/)]);
  expect(await run(false)).toEqual([0, expect.stringContaining('deck run test-readers --cluster prod')]);
});
