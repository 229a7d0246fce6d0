import { listContents } from '@/lib/core/commands/contents';
import { nearestExisting } from '@/lib/core/commands/directories';
import { quote } from '@/lib/core/commands/quote';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import type { Remedy } from '@/lib/core/text';
import { closedParent, openParent } from '@/lib/inventory/hosts/probe/fix-commands';
import type { HostContext } from '@/lib/runs/action';
import { type DirectoryState, inspectDirectory, type Marker, writeMarker } from './marker';
import { ownPathsOf } from './paths';
import { briefly, linesOf, runCheck } from './remote';

export interface Owner {
  clusterId: string;
  clusterName: string;
}

/** Returns the error for a directory that holds something other than this cluster. */
export function occupied(address: string, dir: string, seen: string): AppError {
  return new AppError('DEPLOY-OCCUPIED', {
    en: `${dir} on ${address} is already used by something other than this cluster. Deck changed nothing there.`,
    zh: `${address} 上的目录 ${dir} 已被占用，且不属于本集群。未做任何改动。`,
    seen,
    remedy: {
      en: 'Choose another installation directory, or empty this directory if you no longer need its contents. If a cluster runs in this directory, you can take over that cluster on the Clusters page to manage it with Deck.',
      zh: '请更换安装目录；若该目录已不再使用，请自行清空后重试。若其中有运行中的集群，可在“集群”页接管。',
      targets: ['page clusters'],
    },
  });
}

/** Returns the marker of a directory that this cluster owns, or undefined if it is unclaimed. Throws DEPLOY-OCCUPIED. */
export function ownMarker(
  address: string,
  dir: string,
  state: DirectoryState,
  owner: Owner,
): Marker | undefined {
  if (state.kind === 'foreign') throw occupied(address, dir, state.seen);
  if (state.kind !== 'marked') return undefined;
  const { cluster, package: unpacked } = state.marker;
  if (cluster.id === owner.clusterId) return state.marker;
  throw occupied(
    address,
    dir,
    `cluster ${cluster.name} (${cluster.id})${unpacked ? `, version ${unpacked.version}` : ''}`,
  );
}

/** Creates the directory for the login user, using root if the parent belongs to root. */
async function makeDirectory(ctx: HostContext, dir: string): Promise<void> {
  const path = quote(dir);
  const usable = `[ -d ${path} ] && [ -w ${path} ] && [ -x ${path} ]`;
  const options = briefly(ctx, `mkdir ${dir}`);
  const plain = await ctx.conn.exec(`mkdir -p ${path} 2>/dev/null; ${usable} || { id -u; id -g; exit 3; }`, {
    ...options,
    check: false,
  });
  if (plain.exitCode === 0) return;
  const [uid = '', gid = ''] = linesOf(plain.stdout);
  try {
    await ctx.conn.exec(`mkdir -p ${path} && chown ${Number(uid)}:${Number(gid)} ${path}`, {
      ...options,
      root: true,
    });
  } catch (error) {
    if (!isAppError(error) || error.code === 'SSH-LOST' || error.code === 'SSH-CANCELLED') throw error;
    throw notWritable(ctx.conn.address, dir, error.detail.seen);
  }
  // A parent that already existed may still deny the user access.
  const closed = (await ctx.conn.exec(closedParent(dir), options)).stdout.trim();
  if (closed) throw notWritable(ctx.conn.address, dir, closed, openParent(closed));
}

/** A destroyed cluster may have left users' files here. Then only Deck's own directories are closed, before the first start. */
const closeIfEmpty = (path: string): string =>
  `[ -n "$(${listContents(path, ['.deck', '.deck-*', '..deck*'])})" ] || { [ ! -O ${path} ] && [ "$(id -u)" != 0 ]; } || chmod go-rwx ${path}`;

function notWritable(address: string, dir: string, seen?: string, remedy?: Remedy): AppError {
  return new AppError('DEPLOY-NOT-WRITABLE', {
    en: `Deck’s SSH user on ${address} cannot create or write to ${dir}.`,
    zh: `Deck 的 SSH 用户无法在 ${address} 上创建或写入目录 ${dir}。`,
    seen,
    remedy: remedy ?? {
      en: 'Create the directory as root and make the SSH user its owner (install -d -o USER DIRECTORY). You can also choose a directory in that user’s home directory, or use a credential with sudo.',
      zh: '请以 root 创建目录并将属主设为该用户（install -d -o 用户 目录），或改用其主目录下的路径，或使用具有 sudo 权限的凭据。',
    },
  });
}

/** Claims the installation directory by writing its marker before anything else. Throws DEPLOY-OCCUPIED or DEPLOY-NOT-WRITABLE. */
export async function claim(ctx: HostContext, dir: string, owner: Owner): Promise<Marker> {
  const state = await inspectDirectory(ctx, dir);
  const found = ownMarker(ctx.conn.address, dir, state, owner);
  const existing = `${nearestExisting(quote(dir))}; printf %s "$d"`;
  const createdBelow = state.kind === 'absent' ? await runCheck(ctx, existing, `inspect ${dir}`) : undefined;
  if (!found) {
    await makeDirectory(ctx, dir);
    await ctx.conn.exec(closeIfEmpty(quote(dir)), briefly(ctx, `close ${dir}`));
  }
  const marker = found ?? { cluster: { id: owner.clusterId, name: owner.clusterName }, createdBelow };
  if (!found) await writeMarker(ctx, dir, marker);
  await ctx.conn.exec(`mkdir -p ${quote(ownPathsOf(dir).staging)}`, briefly(ctx));
  return marker;
}
