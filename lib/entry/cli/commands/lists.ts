import type { Command } from './command';

export const listCommands: Command[] = [];
