import { posix } from 'node:path';
import { run, runLong } from '@/lib/cluster/installations/on-host';
import type { CarryNodeArgs } from '@/lib/cluster/rollout/node-change-args';
import { FILE_SYSTEM_ENTRIES } from '@/lib/core/commands/contents';
import { flush } from '@/lib/core/commands/flush';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';

/**
 * A directory that is handed over to another host. Only one host has it under its real name, so no node starts on
 * an old copy.
 */
export interface Handed {
  path: string;
  /** It is a symbolic link, or is or contains a mount point, so the directory stays and only its contents are handed over. */
  byContent: boolean;
  /** Name patterns of entries that do not belong to it. */
  except: string[];
}

/** Name patterns of entries that belong to the file system or to Deck. */
export const NOT_OWN: string[] = [...FILE_SYSTEM_ENTRIES, '*.deck-*'];

/** Returns a node's directories and how each is handed over. */
export function handedOf({ paths, mounts = [] }: Pick<CarryNodeArgs, 'paths' | 'mounts'>): Handed[] {
  return paths.map((path) => {
    const inner = paths.filter((each) => posix.dirname(each) === path).map((each) => posix.basename(each));
    const byContent = mounts.includes(path) || inner.length > 0;
    return { path, byContent, except: byContent ? [...NOT_OWN, ...inner] : [] };
  });
}

/** `half`: a partial copy. `moved`: the old copy after the handover. */
type Aside = 'half' | 'moved';

/** Returns a directory's temporary path on the same file system. */
export const asideOf = ({ path, byContent }: Handed, word: Aside): string =>
  `${path}${byContent ? '/' : ''}.deck-${word}`;

/** A shell function that frees a name without deleting the existing entry. */
const room =
  'room() { if [ -e "$1" ]; then i=2; while [ -e "$1.$i" ]; do i=$((i+1)); done; mv -T "$1" "$1.$i"; fi; }';

/** Returns the command that renames a directory, moving any existing target aside. */
export const renamed = (from: string, to: string) =>
  `${room}; room ${quote(to)}; mv -T ${quote(from)} ${quote(to)} && ${flush(quote(posix.dirname(to)))}`;

/**
 * Shell functions for one directory: `leave half`, `enter moved`. A rename is atomic. Where contents move
 * entry by entry, a marker name records the operation and `settle` finishes it.
 */
function functions({ path, byContent, except }: Handed): string {
  const names = except.map((pattern) => `! -name ${quote(pattern)}`).join(' ');
  const whole = [
    'settle() { :; }',
    'leave() { room "$a$1"; mv -T "$p" "$a$1"; }',
    'enter() { mv -T "$a$1" "$p"; }',
    'here() { [ -e "$p" ]; }',
  ];
  const entries = [
    `own() { find "$p"/ -mindepth 1 -maxdepth 1 ${names} "$@"; }`,
    'settle() { for w in half moved; do if [ -d "$a"to-$w ]; then own -exec mv -t "$a"to-$w -- {} + && room "$a$w" && mv -T "$a"to-$w "$a$w" || return 1; fi; done',
    '  if [ -d "$a"in ]; then find "$a"in -mindepth 1 -maxdepth 1 -exec mv -t "$p" -- {} + && rmdir "$a"in; fi; }',
    'leave() { mkdir -p "$a"to-"$1" && settle; }',
    'enter() { mv -T "$a$1" "$a"in && settle; }',
    'here() { [ -e "$p" ] || return; first=$(own -print -quit) || exit; [ -n "$first" ]; }',
  ];
  const aside = `p=${quote(path)}; a=${quote(`${path}${byContent ? '/' : ''}.deck-`)}`;
  return [aside, room, ...(byContent ? entries : whole)].join('\n');
}

const change = (ctx: HostContext, handed: Handed, command: string): Promise<string> =>
  runLong(
    ctx,
    `${functions(handed)}\n${command} && ${flush('"$(dirname "$a")"')}`,
    `${handed.path}: ${command}`,
  );

/** The state of a directory on one host. */
export interface Observation {
  here: boolean;
  half: boolean;
  moved: boolean;
  /** An interruption left its contents partly moved. */
  unsettled: boolean;
}

/** Returns the state of a directory on a host. Read-only. */
export async function observeDirectory(ctx: HostContext, handed: Handed): Promise<Observation> {
  const inspect = [
    functions(handed),
    // A directory behind a closed parent, or on a failing disk, must not pass for one that was never written.
    requireVisible('"$p"'),
    '! here || echo here',
    'for w in half moved; do [ ! -e "$a$w" ] || echo $w; done',
    '[ ! -e "$a"in ] && [ ! -e "$a"to-half ] && [ ! -e "$a"to-moved ] || echo unsettled',
  ];
  const seen = new Set((await run(ctx, inspect.join('\n'), `inspect ${handed.path}`)).split('\n'));
  const has = (word: string) => seen.has(word);
  return { here: has('here'), half: has('half'), moved: has('moved'), unsettled: has('unsettled') };
}

/** Finishes an interrupted handover and returns the host's state. */
export async function settled(ctx: HostContext, handed: Handed): Promise<Observation> {
  const seen = await observeDirectory(ctx, handed);
  if (!seen.unsettled) return seen;
  await change(ctx, handed, 'settle');
  return observeDirectory(ctx, handed);
}

/** Takes a directory out of use on a host. */
export const leave = (ctx: HostContext, handed: Handed, word: Aside) => change(ctx, handed, `leave ${word}`);

/** Puts a directory into use on a host that does not have it under its real name. */
export const enter = (ctx: HostContext, handed: Handed, word: Aside) => change(ctx, handed, `enter ${word}`);
