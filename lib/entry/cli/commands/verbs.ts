import type { Command } from './command';

export const verbCommands: Command[] = [];
