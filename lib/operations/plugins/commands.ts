import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { flush, flushAndEvict } from '@/lib/core/commands/flush';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { quote, shell } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { FilesArgs, UploadToInstall } from './args';

type Change = Pick<FilesArgs, 'dir' | 'changeId'>;

export const changeDir = ({ dir, changeId }: Change): string =>
  `${ownPathsOf(dir).staging}/plugins/${changeId}`;

/**
 * Returns the folder that records one replacement. It holds `previous` (absent if the path was empty), `target`
 * (the path, written once `previous` is complete), the staged files, and `placed` once the path has been touched.
 */
export const keptDir = (change: Change, { path }: UploadToInstall): string =>
  `${changeDir(change)}/${sha256(path).slice(0, 12)}`;

export const stagedPath = (change: Change, target: UploadToInstall): string =>
  `${keptDir(change, target)}/new-${target.fileId}`;

/**
 * `put SOURCE` makes the path $t equal to SOURCE, or removes it if there is none. It only renames, because writing
 * into a loaded library crashes the node. Files that $k has no copy of yet are saved first.
 */
const FUNCTIONS = `set -e
digest() {
  if [ -d "$1" ]; then
    list=$(cd "$1" && find . -type f -exec sha256sum {} + && find . -type l -printf '%p %l\\n') &&
      list=$(printf '%s\\n' "$list" | LC_ALL=C sort) && printf '%s\\n' "$list" | sha256sum
  elif ${absentTest('"$1"')}; then echo none; else sha256sum < "$1"; fi
}
same() { one=$(digest "$1") && other=$(digest "$2") || exit 1; [ "$one" = "$other" ]; }
drop() { [ ! -d "$1" ] || find "$1" -type d ! -perm -u+w -exec chmod u+w {} +; rm -rf "$1"; }
copy() { drop "$2.part"; cp -a "$1" "$2.part"; ${flushAndEvict('"$2.part"')}; same "$1" "$2.part"; drop "$2"; mv -T "$2.part" "$2"; }
known() { [ -e "$t" ] || return 0; for c in "$k/previous" "$k"/new-*; do ! same "$t" "$c" || return 0; done; return 1; }
put() {
  beside="\${t%/*}/.\${t##*/}.deck"
  if ! same "$1" "$t"; then
    known || copy "$t" "$k/replaced-$(digest "$t" | cut -c1-12)"
    if [ -e "$1" ]; then mkdir -p "\${t%/*}"; copy "$1" "$beside-new"; fi
    : > "$k/placed"; ${flush('"$k"')}
    if [ -d "$t" ]; then mv -T "$t" "$beside-old-$(date +%s%N)"; fi
    if [ -e "$1" ]; then mv -f -T "$beside-new" "$t"; else rm -f "$t"; fi
  fi
  for c in "$beside"-*; do drop "$c" || echo "could not remove $c" >&2; done
  [ ! -d "\${t%/*}" ] || ${flush('"$(dirname "$t")"')}
  same "$1" "$t"
}`;

const forTarget = (change: Change, target: UploadToInstall, lines: string[]): string =>
  [
    FUNCTIONS,
    shell`t=${target.path}; k=${keptDir(change, target)}; n=${stagedPath(change, target)}`,
    ...lines,
  ].join('\n');

/** Saves the previous files, once. Only the SSH user can enter the folder, because scripts hold passwords. */
export const saveCommand = (change: Change, target: UploadToInstall): string =>
  forTarget(change, target, [
    shell`mkdir -p "$k"; chmod 700 ${changeDir(change)}`,
    '[ ! -f "$k/target" ] || exit 0',
    '[ ! -e "$t" ] || copy "$t" "$k/previous"',
    'printf %s "$t" > "$k/target.part"; mv "$k/target.part" "$k/target"',
  ]);

const unpackLines = (root: string): string[] => [
  'drop "$k/zip"; unzip -q -o "$k/upload" -d "$k/zip" >&2 || [ $? -eq 1 ]',
  'chmod -R u+rwX,go+rX,go-w "$k/zip"',
  `find "$k/zip" \\( -name __MACOSX -o -name .DS_Store -o -name '._*' \\) -prune -exec rm -rf {} +`,
  // Found by its description, because unzip may spell a folder's non-ASCII name differently.
  `u=$(find "$k/zip" -mindepth ${root.split('/').length} -maxdepth ${root.split('/').length} -iname 'plugin*.txt' -printf %h -quit); [ -d "$u" ]`,
  // Market data plugins keep their settings, licences and vendor libraries beside the library.
  'for f in "$k/previous"/* "$k/previous"/.[!.]*; do b=$(basename "$f")',
  '  case $b in lib[Pp]lugin*.so*|[Pp]lugin*.txt) continue;; esac',
  '  if [ -e "$f" ] && [ -e "$u/$b" ] && ! same "$f" "$u/$b"; then echo "$b"; fi',
  '  if [ -e "$f" ] || [ -L "$f" ]; then [ -e "$u/$b" ] || cp -a "$f" "$u/$b"; fi; done',
  'mv -T "$u" "$n"; drop "$k/zip"; rm -f "$k/upload"',
];

/** Turns the uploaded file into the staged files, which appear whole or not at all. Prints the settings files that will be replaced. */
export const stageCommand = (change: Change, target: UploadToInstall): string =>
  forTarget(
    change,
    target,
    target.zip
      ? unpackLines(target.zip.root)
      : [
          'r=$t; while [ ! -e "$r" ]; do r=$(dirname "$r"); done',
          '[ "$(id -u)" != 0 ] || chown --reference="$r" "$k/upload"',
          'if [ -f "$t" ]; then chmod --reference="$t" "$k/upload"; chgrp --reference="$t" "$k/upload" || chmod g= "$k/upload"; fi',
          'mv -T "$k/upload" "$n"',
        ],
  );

/** Succeeds if the package that an upgrade has unpacked holds this plugin. */
export const shippedCommand = (dir: string, name: string): string =>
  shell`grep -qsF ${` ./plugins/${name}/`} ${newPathsOf(dir).manifest}`;

const skipShipped = ({ dir }: Change, { unlessShipped }: UploadToInstall): string[] =>
  unlessShipped ? [`if ${shippedCommand(dir, unlessShipped)}; then echo shipped; exit 0; fi`] : [];

export const placeCommand = (change: Change, target: UploadToInstall): string =>
  forTarget(change, target, [
    ...skipShipped(change, target),
    'ls -d "$n" "$k/target" > /dev/null',
    'put "$n"',
  ]);

/** Prints `unsaved`, or what the path holds: the `previous` files, this change's `new` ones, or `other` ones. */
export const stateCommand = (change: Change, target: UploadToInstall): string =>
  forTarget(change, target, [
    'if [ ! -f "$k/target" ]; then echo unsaved; elif same "$t" "$k/previous"; then echo previous',
    'elif known; then echo new; else echo other; fi',
  ]);

export const restoreCommand = (change: Change, target: UploadToInstall): string =>
  forTarget(change, target, ['ls "$k/target" > /dev/null', 'put "$k/previous"']);

/** Restores every path that a change has touched, and prints it. */
export const restoreAllCommand = (change: Change): string =>
  `${FUNCTIONS}
for k in ${quote(changeDir(change))}/*; do
  if [ -f "$k/placed" ]; then t=$(cat "$k/target"); put "$k/previous"; echo "$t"; fi
done`;
