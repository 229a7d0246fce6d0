// Decides which of an old container's mounts the new container gets. Pure.
import { posix } from 'node:path';
import { hostPathOf, isLasting, type Mount } from '@/lib/cluster/installations/containers/mounts';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { containerPaths } from '@/lib/core/topology/compose';
import { IMAGE_PROGRAMS } from '@/lib/core/topology/mountable';
import { IMAGE_LICENCE } from '../foreign-containers';
import { type Fields, fieldsOf, listOf, type OldContainer } from './read';

/** The directories that Deck's own project mounts, as the old containers name them. */
export interface OwnPaths {
  inside: string;
  /** The configured directories outside the installation. */
  outside: string[];
}

/** Returns whether the take-over copies or rewrites this path anyway. */
export function isCarried(path: string, { inside, outside }: OwnPaths): boolean {
  const { config, data, log } = containerPaths(inside);
  const isConfig =
    posix.dirname(path) === config && /(^|\/)(controller|agent|cluster)[^/]*\.(cfg|nodes)$/.test(path);
  return isConfig || [data, log, ...outside].some((dir) => isWithin(path, dir));
}

/** Users go on editing these where they are, even if they are mounted in a node's home. */
export const isCode = ({ target }: Mount): boolean => /\/(modules|plugins)(\/|$)|\.dos$/.test(target);

function fateOf(mount: Mount, own: OwnPaths): 'kept' | 'replaced' | 'lost' {
  const { type, source, target } = mount;
  const paths = containerPaths(own.inside);
  if (type === 'anonymous' || [...Object.values(paths), IMAGE_LICENCE].includes(target)) return 'replaced';
  // The binaries must come from the image, or an upgrade would not change them.
  if (isWithin(`${IMAGE_PROGRAMS}/dolphindb`, target)) return 'lost';
  if (!isCarried(target, own) || isCode(mount) || source === target) return 'kept';
  return isWithin(target, paths.config) ? 'replaced' : 'lost';
}

export interface KeptMount {
  /** For the review. */
  text: string;
  target: string;
  /** The service's key, and the entry in it. */
  key: 'volumes' | 'tmpfs';
  entry: Fields | string;
  /** The name of its Docker volume. */
  volume?: string;
}

function keptMount(
  { mountDetails, hostConfig }: OldContainer,
  { type, source, target, readOnly }: Mount,
): KeptMount {
  const isHere = (path: unknown): boolean => posix.resolve('/', String(path)) === target;
  const { Name, Mode = '', Propagation } = mountDetails.find((each) => isHere(each.Destination)) ?? {};
  const asked =
    listOf(hostConfig.Mounts)
      .map(fieldsOf)
      .find((each) => isHere(each.Target)) ?? {};
  if (type === 'tmpfs') {
    const size = fieldsOf(asked.TmpfsOptions).SizeBytes;
    const options = fieldsOf(hostConfig.Tmpfs)[target] ?? (size && `size=${size}`);
    return {
      text: `tmpfs ${target}`,
      target,
      key: 'tmpfs',
      entry: options ? `${target}:${options}` : target,
    };
  }
  const from = type === 'volume' ? String(Name) : source;
  const about = { text: `volumes ${from}:${target}`, target, key: 'volumes' as const };
  const entry = { type, source: from, target, ...(readOnly && { read_only: true }) };
  const subpath = fieldsOf(asked.VolumeOptions).Subpath;
  if (type === 'volume')
    return { ...about, volume: from, entry: { ...entry, volume: subpath && { subpath } } };
  const bind = {
    create_host_path: false,
    propagation: (Propagation !== 'rprivate' && Propagation) || undefined,
    selinux: /\bz\b/i.exec(String(Mode))?.[0],
  };
  return { ...about, entry: { ...entry, bind } };
}

export function mountsOf(old: OldContainer, own: OwnPaths): { kept: KeptMount[]; lost: string[] } {
  const all = old.mounts.toSorted((a, b) => a.target.localeCompare(b.target));
  const having = (fate: string): KeptMount[] =>
    all.filter((mount) => fateOf(mount, own) === fate).map((mount) => keptMount(old, mount));
  // Below a kept mount, a configured directory still moves to its own path on the host.
  const moved = own.outside.flatMap((dir) => {
    const source = hostPathOf(all, dir) ?? dir;
    const isListed = all.some((mount) => isLasting(mount) && mount.target === dir);
    return source === dir || isListed ? [] : [`volumes ${source}:${dir}`];
  });
  return { kept: having('kept'), lost: [...having('lost').map(({ text }) => text), ...moved] };
}
