import { execFileSync } from 'node:child_process';
import { expect, test, vi } from 'vitest';
import { recordingApi } from '@/lib/testing/recording-api';
import { candidates } from './candidates';
import { printScript } from './scripts';

const { env } = await recordingApi([
  [/\/clusters$/, { items: ['prod', 'my lab', 'bad\u001b[2J'].map((name, at) => ({ id: `c${at}`, name })) }],
  [/\/packages$/, { items: [{ version: '3.00.2' }, { version: '3.00.2' }] }],
  [/\/runs$/, { items: [{ id: 'r1' }] }],
  [/\/my%20lab\/status$/, { nodes: [{ alias: 'datanode1' }, { alias: 'datanode2' }] }],
]);

test.each([
  [['dep'], ['deploy']],
  [
    ['help', 'config', ''],
    ['pull', 'diff', 'compare', 'apply'],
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
  [['upgrade', 'prod', '3'], ['3.00.2']],
  [['runs', 'resume', ''], ['r1']],
  [['run', 'resc'], ['rescan']],
])('completes %j', async (line, expected) => {
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  expect(await candidates(line)).toEqual(expected);
});

test.each(['', "'", '"'])(
  'bash completes a name after the quote %j so that it stays one word',
  async (quote) => {
    const name = 'o\'clock "$HOME" `lab` \\';
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    await printScript({ argument: 'bash', flags: {}, locale: 'en' });
    const script = `${write.mock.calls[0][0]}
    deck() { printf '%s\\n' "$NAME"; }
    COMP_WORDS=(deck status "$QUOTE"); COMP_CWORD=2; _deck
    eval "printf '<%s>' $QUOTE$COMPREPLY$QUOTE"`;
    write.mockRestore();
    const env = { ...process.env, NAME: name, QUOTE: quote };
    expect(execFileSync('bash', ['-c', script], { env, encoding: 'utf8' })).toBe(`<${name}>`);
  },
);
