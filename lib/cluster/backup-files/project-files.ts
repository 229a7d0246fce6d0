// A Compose project names the image and the mounts, so it never goes back in time. A restore only replaces lost files.
import { posix } from 'node:path';
import { isMap, parseDocument } from 'yaml';
import { inspectDirectory } from '@/lib/cluster/installations/marker';
import { run } from '@/lib/cluster/installations/on-host';
import { briefly, linesOf } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import type { RestoreBackupArgs } from './args';
import { damaged } from './errors';
import { copyOf } from './files';
import type { BackupEntry, BackupItem, LinkedItem, ManifestItem } from './manifest';

const MAIN = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];
const OVERRIDES = MAIN.map((name) => name.replace('.', '.override.'));
const FILES = ['.env', ...OVERRIDES, ...MAIN];

const isProject = ({ key, only = [] }: BackupItem): boolean =>
  key === 'configuration.server' && only.includes('.env');

/** Extends a project's part to every file that Compose reads by default. */
export const withWholeProject = (items: BackupItem[]): BackupItem[] =>
  items.map((item) => (isProject(item) ? { ...item, only: FILES } : item));

/** Leaves out a project's part and the targets of its links. */
export function withoutProject<T extends LinkedItem>(items: readonly T[]): T[] {
  const project = items.find(isProject);
  return items.filter(({ key, linkOf = key }) => linkOf !== project?.key);
}

interface LostFile {
  path: string;
  /** Where the backup has its content. */
  item: ManifestItem;
  entry: BackupEntry;
}

/** Returns the project's files that only the backup has. An override counts only with the main file, because users delete overrides on purpose. */
export async function lostProjectFiles(ctx: HostContext, items: ManifestItem[]): Promise<LostFile[]> {
  const project = items.find(isProject);
  if (!project) return [];
  const there = linesOf(
    await run(ctx, shell`for f in ${FILES}; do [ ! -e ${project.path}/"$f" ] || echo "$f"; done`),
  );
  const lost = (names: string[]): string[] => (names.some((name) => there.includes(name)) ? [] : names);
  // The main file comes last, so that an interrupted step still finds it lost.
  const names = [...lost(['.env']), ...(lost(MAIN).length > 0 ? [...lost(OVERRIDES), ...MAIN] : [])];
  const saved = items.flatMap((item) => item.entries.map((entry) => ({ item, entry })));
  return names.flatMap((name) => {
    const path = `${project.path}/${name}`;
    const real = project.links?.find((link) => link.path === name)?.real ?? path;
    const copy = saved.find(({ item, entry }) => entry.sha256 && `${item.path}/${entry.path}` === real);
    return copy ? [{ path, ...copy }] : [];
  });
}

async function currentImage(ctx: HostContext, { dir, place }: RestoreBackupArgs): Promise<string> {
  const state = await inspectDirectory(ctx, dir);
  const known = state.kind === 'marked' ? state.marker.package : undefined;
  if (known) return known.image ?? known.fileName;
  const cluster = await db().cluster.findUnique({ where: { id: ctx.clusterId }, select: { package: true } });
  if (cluster?.package) return cluster.package.fileName;
  throw new AppError('RESTORE-IMAGE', {
    en: `The Compose project on ${ctx.conn.address} has lost its files, and Deck has no record of its image.`,
    zh: `${ctx.conn.address} 上的 Compose 项目文件已丢失，且 Deck 没有其镜像的记录。`,
    remedy: {
      en: `Copy what the project lacks from ${place}/files/configuration.server. In .env, set IMAGE to the image that ran last. Then resume the run.`,
      zh: `请从 ${place}/files/configuration.server 复制项目缺少的文件，在 .env 中将 IMAGE 设为最近运行的镜像，然后继续执行。`,
    },
  });
}

function withImage(name: string, text: string, image: string): string {
  if (name === '.env')
    return `${text.replaceAll(/^[ \t]*(export\s+)?IMAGE\s*[=:].*\n?/gm, '').trimEnd()}\nIMAGE=${image}\n`.trimStart();
  const document = parseDocument(text);
  const services = document.get('services');
  if (document.errors.length > 0 || !isMap(services)) return text;
  for (const { key, value } of services.items) {
    if (!/^(controller|agent)(-\d+)?$/.test(String(key)) || !isMap(value)) continue;
    if (value.has('image') && !/^\$\{?IMAGE\b/.test(String(value.get('image')))) value.set('image', image);
  }
  return document.toString({ lineWidth: 120 });
}

/** Writes the project's lost files, with the image that the installation runs now. */
export async function replaceLostFiles(
  ctx: HostContext,
  args: RestoreBackupArgs,
  items: ManifestItem[],
): Promise<void> {
  for (const { path, item, entry } of await lostProjectFiles(ctx, items)) {
    const bytes = await ctx.conn.readFile(`${copyOf(args.place, item)}/${entry.path}`, briefly(ctx));
    if (!bytes || sha256(bytes) !== entry.sha256)
      throw damaged(ctx.conn.address, args.place, [`${item.key}/${entry.path}`]);
    const image = await currentImage(ctx, args);
    // A link may remain without its target.
    await run(ctx, shell`mkdir -p ${posix.dirname(path)} && rm -f ${path}`);
    await ctx.conn.writeFile(path, withImage(posix.basename(path), bytes.toString('utf8'), image), {
      ...briefly(ctx),
      mode: Number.parseInt(entry.mode, 8),
    });
    ctx.log({
      en: `${path} was missing, so Deck restored it. The image is still ${image}`,
      zh: `${path} 已丢失，现已从备份恢复。镜像仍为 ${image}`,
    });
  }
}
