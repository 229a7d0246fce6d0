import { expect, test, vi } from 'vitest';
import { recordingApi } from '@/lib/testing/recording-api';
import { candidates } from './candidates';

const { env } = await recordingApi([
  [/\/clusters$/, { items: ['prod', 'my lab', 'bad\u001b[2J'].map((name, at) => ({ id: `c${at}`, name })) }],
  [/\/c1\/status$/, { nodes: [{ alias: 'datanode1' }, { alias: 'datanode2' }] }],
]);

test.each([
  [['dep'], ['deploy']],
  [
    ['help', 'config', ''],
    ['pull', 'diff', 'apply'],
  ],
  [
    ['backup', '--no'],
    ['--no-key', '--no-packages'],
  ],
  [
    ['lint', '--lang', ''],
    ['en', 'zh'],
  ],
  [['lint', ''], []],
  [
    ['--lang', '=', 'zh', 'status', ''],
    ['prod', 'my lab'],
  ],
  [['run', 'stop', '--cluster', 'p'], ['prod']],
  [['restart', 'my\\ lab', 'datanode1', ''], ['datanode2']],
  [['restart', 'prod', ''], []],
])('completes %j', async (line, expected) => {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  expect(await candidates(line)).toEqual(expected);
});
