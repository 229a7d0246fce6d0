import { accountCommands } from './accounts';
import { clusterCommands } from './clusters';
import type { Command } from './command';
import { connectCommand } from './connect';
import { listCommands } from './lists';
import { localCommands } from './local';
import { nodeCommands } from './nodes';
import { operationCommands } from './operations';
import { queryCommand } from './query';
import { serverCommands } from './server';
import { verbCommands } from './verbs';
import { waiverCommands } from './waivers';

export const commands: Command[] = [
  ...clusterCommands,
  ...listCommands,
  connectCommand,
  queryCommand,
  ...verbCommands,
  ...nodeCommands,
  ...operationCommands,
  ...accountCommands,
  ...waiverCommands,
  ...localCommands,
  ...serverCommands,
];

export interface Call {
  command: Command;
  /** The words after the command's name. */
  args: string[];
}

export function findCommand(words: string[]): Call | undefined {
  const command = commands.find(({ name }) => name.split(' ').every((word, at) => word === words[at]));
  return command && { command, args: words.slice(command.name.split(' ').length) };
}

export const commandsUnder = (noun: string): Command[] =>
  commands.filter(({ name }) => name.startsWith(`${noun} `));

export const wordsAfter = (noun: string): string[] =>
  commandsUnder(noun).map(({ name }) => name.slice(noun.length + 1));

export const firstWords: string[] = [...new Set(commands.map(({ name }) => name.replace(/ .*/, '')))];
