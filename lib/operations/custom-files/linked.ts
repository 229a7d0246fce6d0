import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { pathsOf } from '@/lib/cluster/installations/paths';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { requireVisible } from '@/lib/core/commands/hidden-path';
import { shell } from '@/lib/core/commands/quote';

/** An upgrade writes into every linked directory that the package has, but a backup follows only some. These commands cover that gap. */

/** Named after the old version, because an online upgrade with `upgrade.sh` does not remove the previous upgrade's copies. */
const locationsOf = ({ dir }: InstalledAt, version: string) => {
  const { root, manifest } = newPathsOf(dir);
  const copies = `${root}/linked-${version.replace(/[^\w.-]/g, '_')}`;
  return { manifest, copies, added: `${copies}-added` };
};

/** Returns the command that saves the files of the installed `version` which the unpacked package will overwrite behind links to directories. */
export function saveLinkedCommand(at: InstalledAt, version: string): string {
  const { manifest, copies, added } = locationsOf(at, version);
  return [
    shell`cd ${pathsOf(at).programs} && mkdir -p ${copies} && : > ${added} || exit 1`,
    shell`files=$(cut -c67- ${manifest}) || exit 1`,
    `is_linked() { d=$1; while [ "\${d%/*}" != "$d" ]; do d=\${d%/*}; [ ! -L "$d" ] || return 0; done; return 1; }`,
    `printf '%s\\n' "$files" | while IFS= read -r f; do is_linked "$f" || continue`,
    requireVisible('"$f"'),
    shell`if [ -e "$f" ]; then mkdir -p ${copies}/"$(dirname "$f")" && cp -p "$f" ${copies}/"$f"`,
    shell`else printf '%s\\n' "$f" >> ${added}; fi || exit 1; done`,
  ].join('\n');
}

/** Returns the command that restores those files and removes the ones that the upgrade added there. */
export function restoreLinkedCommand(at: InstalledAt, version: string): string {
  const { copies, added } = locationsOf(at, version);
  return [
    shell`[ -f ${added} ] || exit 0; cd ${pathsOf(at).programs} || exit 1`,
    shell`while IFS= read -r f; do rm -f "$f" && { rmdir "$(dirname "$f")" 2>/dev/null; true; } || exit 1; done < ${added}`,
    shell`files=$(cd ${copies} && find . -type f) || exit 1`,
    shell`[ -z "$files" ] || printf '%s\\n' "$files" | while IFS= read -r f; do`,
    // What the backup has restored may be a link, and must stay one.
    shell`[ -f "$f" ] && [ "$(sha256sum < "$f")" = "$(sha256sum < ${copies}/"$f")" ] && continue`,
    shell`mkdir -p "$(dirname "$f")" && cp -p --remove-destination ${copies}/"$f" "$f" || exit 1; done`,
  ].join('\n');
}
