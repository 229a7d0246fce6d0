import type { NewProgramsArgs } from '@/lib/cluster/installations/args';
import { setImage, setImageCommand } from '@/lib/cluster/installations/containers/env-file';
import { removeIfEmpty } from '@/lib/cluster/installations/containers/held-files';
import {
  type Container,
  composeError,
  readProject,
  servicesOf,
} from '@/lib/cluster/installations/containers/project';
import { imageIdOf, programsOf, pullIfMissing } from '@/lib/cluster/installations/image';
import type { Marker } from '@/lib/cluster/installations/marker';
import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { ownMarkerIn, runLong } from '@/lib/cluster/installations/on-host';
import { keepRecord, recordPrograms, requireStopped } from '@/lib/cluster/installations/replacement-state';
import type { InstalledAt } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';

/** Returns what `replaceImage` does, for a plan. */
export const describeReplacement = (
  { package: { fileName } }: NewProgramsArgs,
  project: string,
): string[] => [
  setImageCommand(project, fileName),
  'docker diff <container>   # copy the files that it holds to the host',
  'docker rm -v <container>',
];

async function containersOf(ctx: HostContext, at: InstalledAt, dir: string): Promise<Container[]> {
  const project = await readProject(ctx, dir);
  if (project.error) throw composeError(ctx.conn.address, dir, project.error);
  return servicesOf(project, at).flatMap(([, { present }]) => present ?? []);
}

/** Names an image in `.env`, and removes the installation's stopped containers that were made from another. */
export async function switchImage(
  ctx: HostContext,
  at: InstalledAt,
  project: string,
  image: string,
): Promise<void> {
  await setImage(ctx, project, image);
  const id = await imageIdOf(ctx, image);
  for (const container of await containersOf(ctx, at, project))
    if (id && container.imageId !== id) await removeIfEmpty(ctx, at.dir, container);
}

/** Switches an installation to another image. The old image and its name stay on the host. */
export async function replaceImage(ctx: HostContext, args: NewProgramsArgs, project: string): Promise<void> {
  const { dir, package: pkg } = args;
  await requireStopped(ctx, args);
  const marker = await ownMarkerIn(ctx, dir, args);
  await runLong(ctx, shell`mkdir -p ${newPathsOf(dir).root}`, 'make room');
  // Record the image that the container really ran, because `.env` may name another and a rollback needs this one.
  const [ran] = await containersOf(ctx, args, project);
  if (marker)
    await keepRecord(ctx, args, marker, ran?.imageId ? { image: ran.image, binarySha256: ran.imageId } : {});
  await pullIfMissing(ctx, pkg.fileName);
  await switchImage(ctx, args, project, pkg.fileName);
  const wanted = await imageIdOf(ctx, pkg.fileName);
  const now = await programsOf(ctx, args);
  if (!wanted || wanted !== now)
    throw new AppError('UPGRADE-IMAGE', {
      en: `The Compose project ${project} on ${ctx.conn.address} does not use the new container image, or the host does not have that image.`,
      zh: `${ctx.conn.address} 上的 Compose 项目 ${project} 未使用新镜像，或该主机上没有此镜像。`,
      seen: `${pkg.fileName}: ${wanted ?? 'not there'}; docker compose config: ${now ?? 'not there'}`,
      remedy: { en: 'Resume, or roll back.', zh: '请继续执行，或回退。' },
    });
  await recordPrograms(ctx, args, pkg.sha256 ?? '');
}

/** Checks that every container of an installation would take this image from `.env`. */
export async function pinnedImages(ctx: HostContext, at: InstalledAt, image: string): Promise<Finding[]> {
  const { address } = ctx.conn;
  if (!at.project) return [];
  const pinned = servicesOf(await readProject(ctx, at.project, image), at).flatMap(([name, { next }]) =>
    next && next.image !== image ? `${name}: ${next.image}` : [],
  );
  if (pinned.length === 0) return [];
  return [
    finding.error('UPGRADE-IMAGE-FIXED', {
      en: `The listed services of the Compose project ${at.project} on ${address} name their own image, so they would not change to ${image}.`,
      zh: `${address} 上 Compose 项目 ${at.project} 中的所列服务单独指定了镜像，不会切换到 ${image}。`,
      host: address,
      seen: pinned.join('\n'),
      remedy: {
        en: 'In .env, set IMAGE to the image that the nodes use now. In compose.yaml and its override file, give these services “image: $IMAGE”.',
        zh: '请在 .env 中将 IMAGE 设为节点当前使用的镜像，并在 compose.yaml 及其 override 文件中为这些服务使用“image: $IMAGE”。',
      },
    }),
  ];
}

type Recorded = NonNullable<Marker['package']>;

/** Earlier releases kept the old name in a copy of `.env`. */
export async function oldImageOf(ctx: HostContext, project: string, before: Recorded): Promise<string> {
  const command = shell`grep -as '^IMAGE=' ${`${project}/.env.before-upgrade-from-${before.version}`} | tail -n 1`;
  return before.image ?? /^IMAGE=["']?([\w.:/@-]+)/.exec(await runLong(ctx, command))?.[1] ?? before.fileName;
}

/** Checks that the old name still means the old image. A run fetches it if it is gone; a review leaves that open. */
export async function oldImageFindings(
  ctx: HostContext,
  at: InstalledAt,
  before: Recorded,
): Promise<Finding[]> {
  const { address } = ctx.conn;
  const image = await oldImageOf(ctx, at.project ?? '', before);
  const failure = ctx.runId ? await pullIfMissing(ctx, image) : undefined;
  const id = await imageIdOf(ctx, image);
  const old = before.binarySha256.slice(0, 12);
  if (id ? id === before.binarySha256 : !ctx.runId) return pinnedImages(ctx, at, image);
  return [
    finding.error('ROLLBACK-PROGRAMS', {
      en: `On ${address}, ${image} is missing or is not the image that ran before the upgrade.`,
      zh: `${address} 上的 ${image} 不存在，或不是升级前运行的镜像。`,
      host: address,
      seen: failure ?? `${old} → ${id?.slice(0, 12)}`,
      remedy: {
        en: `On the host, run “docker tag ${old} ${image}”. If that image is gone, bring it back first with “docker load” or “docker pull”.`,
        zh: `请在该主机上执行“docker tag ${old} ${image}”。如果该镜像已被删除，请先用“docker load”或“docker pull”取回。`,
      },
    }),
  ];
}
