import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { inputOf as fromFlags, type Schema } from '@/lib/cli/client/run-input';
import { readArguments } from '@/lib/cli/commands/arguments';
import { resolve } from '@/lib/cli/commands/resolve';
import type { Kind } from '@/lib/registry/kinds';
import type { StepAction } from '@/lib/state/answers';
import operationHelp from '../cli/help/operations.generated.json';
import { jsonSchema } from './json-schema';
import { inputOf } from './requests/operations';
import { commandOf } from './step-command';

const NAME = "行情 o'clock $HOME";

function pasted(step: StepAction) {
  const script = `deck() { printf '%s\\0' "$@"; }; ${commandOf(step, NAME)}`;
  const args = execFileSync('sh', ['-c', script], { encoding: 'utf8' }).split('\0').slice(0, -1);
  return readArguments(args);
}

test.each([
  ...Object.entries(operationHelp).map(([name, { example }]) => [name, example]),
  ['start', { aliases: ['a,b', ' c', '[d'] }],
  ['start', { aliases: undefined }],
] as [Kind, Record<string, unknown>][])(
  'the command for %s gives its input back',
  async (operation, input) => {
    const { flags, words } = pasted({ kind: 'operation', operation, input });
    expect([...words, flags.cluster]).toEqual(['run', operation, NAME]);
    expect(resolve(words, flags).command.name).toBe('run');
    expect(await fromFlags(flags, jsonSchema(inputOf(operation), 'input') as Schema)).toEqual(input);
  },
);

test.each([
  ['runs resume', { kind: 'run', action: 'resume', runId: 'r' }],
  ['runs cancel', { kind: 'run', action: 'cancel', runId: 'r' }],
  ['runs wait', { kind: 'wait', runId: 'r' }],
] as const)('%s gets only flags that it takes', (name, step) => {
  const { flags, words } = pasted(step);
  expect(words.join(' ')).toBe(`${name} r`);
  expect(resolve(words, flags).command.name).toBe(name);
});
