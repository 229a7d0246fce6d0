import type { Flags } from '../usage';
import { UsageError } from '../usage-error';
import { flagsOf } from './command';
import { missingWord, strayWord, unknownCommand, wrongFlag } from './mistakes';
import { type Call, findCommand } from './table';

/** Finds the command and checks the call against its entry. Throws `UsageError`. */
export function resolve(words: string[], flags: Flags): Call {
  const call = findCommand(words) ?? findCommand([...words, 'list']);
  if (!call) throw unknownCommand(words);
  const { command, args } = call;
  const { positionals = [] } = command;
  // A flag of another command is an error: `backup --dir X` must not silently use the default directory.
  const allowed: string[] = flagsOf(command);
  for (const [flag, value] of Object.entries(flags)) {
    if (!allowed.includes(flag)) throw wrongFlag(`--${flag}`, command);
    if (value === '') throw new UsageError({ en: `--${flag} needs a value`, zh: `--${flag} 需要一个值` });
  }
  const extra = positionals.at(-1)?.many ? undefined : args[positionals.length];
  if (extra !== undefined) throw strayWord(extra, command);
  const missing = positionals.find(
    ({ optional, many }, at) => !optional && !(many ? args.slice(at).join('') : args[at]),
  );
  if (missing) throw missingWord(missing, command);
  return call;
}
