// Decides what moves, and whether a path may receive data.
import { posix } from 'node:path';
import { run } from '@/lib/cluster/installations/on-host';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import type { DataDirectory } from '@/lib/cluster/records/node-data';
import { METADATA, type Piece, STORAGE } from '@/lib/cluster/storage/move';
import { isTemporary, nearestExisting } from '@/lib/core/commands/directories';
import { unmountedAbove } from '@/lib/core/commands/mount-table';
import { quote, shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { isSystemPath } from '@/lib/operations/metadata-backup/follow-links';
import type { HostContext } from '@/lib/runs/action';
import * as say from './findings';
import { notAtBoot, notMountedYet } from './mount-findings';
import type { NodeStorage, Used } from './storage';

interface Place {
  path: string;
  real: string;
  /** Of the file system that holds the path, or would hold it. */
  device: string;
  type: string;
  /** Its mount point. */
  mount: string;
  /** A mount point of /etc/fstab above it that has no disk, or empty. */
  unmounted: string;
  /** `fixed`: it cannot be renamed, or holds Deck's own files. `by-hand`: nothing is known to mount it at boot. */
  is(flag: 'directory' | 'link' | 'fixed' | 'by-hand'): boolean;
}

export const tidied = (path: string): string => posix.normalize(path.trim()).replace(/(.)\/$/, '$1');

/** The path becomes part of a comma-separated value and of a node's command line. */
export const isUsable = (path: string): boolean =>
  /^(\/[\w.@+-]+)+$/.test(path) && !/\.deck|^\/(etc|boot)(\/|$)/.test(path) && !isSystemPath(path);

export async function placeOf(remote: HostContext, path: string): Promise<Place> {
  const command = `p=${quote(path)}; r=$(readlink -m -- "$p"); ${nearestExisting('$r')}
printf '%s\\n' "$r"; stat -c %d "$d" && stat -f -c %T "$d" || exit 1
m=$(r=$r awk '{gsub(/\\\\040/, " ", $2)} index(ENVIRON["r"] "/", $2 "/") == 1 && length($2) > length(m) {m = $2} END {print m ? m : "/"}' /proc/self/mounts)
printf '%s\\n' "$m"; printf 'idle:%s\\n' "$( ${unmountedAbove('"$r"')} | head -n 1)"
[ "$m" = / ] || findmnt -s "$m" >/dev/null || systemctl is-enabled "$(systemd-escape -p --suffix=mount "$m")" 2>/dev/null | grep -qx enabled || echo by-hand
[ ! -d "$r" ] || echo directory; [ ! -L "$p" ] || echo link
[ -w "$r/.." ] && ! grep -qF " $r " /proc/self/mounts && ! ls -A "$r" | grep -qF .deck- || echo fixed`;
  const [real = path, device = '', type = '', mount = '', idle = '', ...flags] = (
    await run(remote, command, `inspect ${path}`)
  ).split('\n');
  const unmounted = idle.slice('idle:'.length);
  return { path, real, device, type, mount, unmounted, is: (flag) => flags.includes(flag) };
}

/** Checks that a new place is not part of a directory in use, and is on a disk that helps. */
export function placeFindings({ node }: NodeStorage, present: Place, to: Place, used: Used[]): Finding[] {
  if (isSystemPath(to.real) || to.real.includes('.deck')) return [say.badPath(to.real)];
  const clash = used.find(({ real, isFrame, only, isOwn }) =>
    only ? !isOwn && real === to.real : !isFrame && isWithin(to.real, real),
  );
  if (clash) return [say.taken(node, to.path, clash.path)];
  if (to.unmounted) return [notMountedYet(node.address, to.unmounted)];
  if (to.type === 'tmpfs' && present.type !== 'tmpfs') return [say.inMemory(node, to.path)];
  if (isTemporary(to.real)) return [say.temporary(node, to.path)];
  return [
    ...(to.device === present.device ? [say.sameDisk(node, present.path, to.path)] : []),
    // ZFS mounts its file systems itself.
    ...(to.mount !== present.mount && to.type !== 'zfs' && to.is('by-hand')
      ? [notAtBoot(node, to.mount)]
      : []),
  ];
}

/** Returns the names of a directory's entries that lead to other directories in use. */
function nestedIn({ path, real }: Place, used: Used[]): string[] {
  const top = (inner: string, dir: string): string[] =>
    inner.startsWith(`${dir}/`) ? inner.slice(dir.length + 1).split('/', 1) : [];
  return [...new Set(used.flatMap((each) => [...top(each.real, real), ...top(each.path, path)]))].sort();
}

const isStore = (parameter: string): boolean => parameter === 'volumes' || parameter === 'chunkMetaDir';

/** Metadata that moves into a volume leaves that volume's LOG as it is. */
async function metadataFor(remote: HostContext, from: Place, to: Place): Promise<string[]> {
  const log = await placeOf(remote, `${to.path}/LOG`);
  const hasOwn = log.is('directory') && log.real !== `${from.real}/LOG`;
  return METADATA.filter((name) => name !== 'LOG' || !hasOwn);
}

/** Works out how one directory moves. Returns no piece if it does not exist. */
export async function pieceOf(
  storage: NodeStorage,
  { parameter, path: named, only: ownFiles }: DataDirectory,
  target: string,
): Promise<{ piece?: Piece; findings: Finding[] }> {
  const { node, remote } = storage;
  const from = await placeOf(remote, named);
  const to = await placeOf(remote, target);
  if (!from.is('directory')) return { findings: [say.absent(node, named)] };
  const replacesLink = to.is('link') && to.real === from.real;
  if (!replacesLink && isWithin(to.real, from.real) && (!ownFiles || to.real === from.real))
    return { findings: [say.taken(node, target, named)] };
  // A volume takes the chunk metadata in it along.
  const moving = [parameter, ...(parameter === 'volumes' ? ['chunkMetaDir'] : [])];
  const used = storage.used.filter(
    (each) => !(each.isOwn && each.real === from.real && moving.includes(each.parameter)),
  );
  const sharing = used.filter(({ real }) => real === from.real);
  const joined = used.filter(({ real, isOwn, isFrame }) => real === to.real && (isOwn || isFrame));
  const nested = nestedIn(from, used);
  const kept = replacesLink ? [] : nestedIn(to, used);
  const isShared = [...sharing, ...joined].length > 0 || (!!ownFiles && nested.length > 0);
  const metadata = parameter === 'chunkMetaDir' ? await metadataFor(remote, from, to) : [];
  const only = isShared ? (ownFiles ?? { volumes: STORAGE, chunkMetaDir: metadata }[parameter]) : undefined;
  const isTangled =
    sharing.some(({ isOwn, isFrame }) => !only || !(isOwn || isFrame || ownFiles)) ||
    (isStore(parameter) && [...nested, ...kept].some((name) => STORAGE.includes(name)));
  if (isTangled) return { findings: [say.tangled(node, named)] };
  // An entry must not stay behind only because the destination has one of the same name.
  const doubled = kept.filter((name) => !nested.includes(name)).map((name) => `${from.real}/${name}`);
  const seen = only ? '' : await run(remote, shell`for p in ${doubled}; do [ ! -e "$p" ] || echo "$p"; done`);
  if (seen.trim()) return { findings: [say.occupied(node, target, seen.trim())] };
  const isWhole = !only && nested.length === 0 && !from.is('fixed');
  // Links to single files that come and go would show a node only some of them.
  const links = isWhole ? 'directory' : isStore(parameter) ? 'entries' : 'none';
  const except = only ? [] : [...new Set([...nested, ...kept])];
  const rivals = used.filter((each) => !only || !joined.includes(each) || each.parameter === parameter);
  const { mount } = replacesLink ? await placeOf(remote, posix.dirname(target)) : to;
  return {
    piece: {
      named,
      from: from.real,
      to: target,
      ...(only && { only }),
      except,
      links,
      replacesLink,
      mount,
      fromMount: from.mount,
    },
    findings: [
      ...(replacesLink ? [] : placeFindings(storage, from, to, rivals)),
      ...(nested.length > 0 && !only ? [say.staying(nested.map((name) => `${named}/${name}`))] : []),
    ],
  };
}
