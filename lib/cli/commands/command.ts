import type { Remedy, Text } from '@/lib/core/text';
import type { ClientCommand } from '../client/context';
import type { Invocation } from '../invocation';
import type { Flags } from '../usage';

export type Flag = keyof Flags;

export interface Positional {
  /** In capitals, such as CLUSTER. */
  name: string;
  about: Text;
  optional?: true;
  /** Takes all remaining words. */
  many?: true;
  /** Ends the error "COMMAND needs …", such as "the name of a cluster". */
  needs?: string;
  /** A node is one of the cluster that an earlier positional names. */
  completes?: 'cluster' | 'host' | 'node' | 'file' | 'operation' | 'package' | 'run' | string[];
}

interface Described {
  /** One or two words, such as 'backups restore'. `deck NOUN` alone runs 'NOUN list'. */
  name: string;
  /** One short line without a full stop. */
  summary: Text;
  description?: Remedy;
  positionals?: Positional[];
  /** Without --lang, and for a client command without --json and the connection's flags. */
  flags: Flag[];
  /** What the command reads from standard input. A stray word is probably that, so no error repeats it. */
  secret?: 'password' | 'key';
  /** Replaces the general help line of a flag. */
  flagHelp?: Partial<Record<Flag, Text>>;
  /** Whole command lines that start with `deck`. */
  examples: [line: string, about: Text][];
}

/** Calls a running Deck. */
export interface ClientEntry extends Described {
  kind: 'client';
  load(): Promise<ClientCommand>;
}

/** Needs no connection. A 'server' command works on Deck's own data. */
export interface LocalEntry extends Described {
  kind: 'local' | 'server';
  load(): Promise<
    (invocation: Invocation & { args: string[]; showHelp: () => Promise<number> }) => Promise<number>
  >;
}

/** Every start of `deck` reads all entries, so they import their code only in `load`. */
export type Command = ClientEntry | LocalEntry;

export const connectionFlags: Flag[] = ['url', 'token-file', 'ca'];
export const followFlags: Flag[] = ['timeout', 'fail-on-warning'];
export const startFlags: Flag[] = [
  'wait',
  ...followFlags,
  'note',
  'start-at',
  'override-freeze',
  'idempotency-key',
];
export const reviewFlags: Flag[] = [
  'dry-run',
  'verbose',
  'interactive',
  'yes',
  'confirm',
  'accept',
  ...startFlags,
];
/** Help lists these apart from a command's own options. */
export const runFlags: Flag[] = [...reviewFlags.filter((flag) => flag !== 'note'), 'no-wait'];
/** One idempotency key cannot stand for several runs. */
export const severalRunsFlags: Flag[] = reviewFlags.filter((flag) => flag !== 'idempotency-key');

export function flagsOf({ kind, flags }: Command): Flag[] {
  const shared: Flag[] = kind === 'client' ? ['json', ...connectionFlags] : [];
  return [...new Set<Flag>([...flags, ...shared, 'lang', 'help'])];
}

export const CLUSTER: Positional = {
  name: 'CLUSTER',
  about: { en: 'The name of the cluster', zh: '集群名称' },
  needs: 'the name of a cluster',
  completes: 'cluster',
};
