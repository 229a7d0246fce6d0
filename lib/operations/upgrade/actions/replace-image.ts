import type { NewProgramsArgs } from '@/lib/cluster/installations/args';
import { imageIdOf, programsOf } from '@/lib/cluster/installations/image';
import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { keepRecord, recordPrograms, requireStopped } from '@/lib/cluster/installations/replacement-state';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors';
import { ownMarkerIn, runLong } from '@/lib/operations/on-host';
import type { HostContext } from '@/lib/runs/action';

/** The copy of `.env` from when this version ran. */
const keptEnv = (version: string) => `.env.before-upgrade-from-${version}`;

/** A stopped container keeps the image that it was made from. */
const REMOVE = 'docker compose rm -sf';

/** Installations on one host may share the project, so only the first saves the old image name. */
const replaceCommand = (project: string, image: string, from: string) =>
  [
    'set -e',
    `cd ${quote(project)}`,
    `if ! grep -qxF ${quote(`IMAGE=${image}`)} .env; then cp -p .env .env.$$; mv -f .env.$$ ${quote(keptEnv(from))}; fi`,
    `sed ${quote(`s|^IMAGE=.*|IMAGE=${image}|`)} .env > .env.$$`,
    'mv -f .env.$$ .env',
    REMOVE,
  ].join('\n');

const recallCommand = (project: string, version: string) =>
  [
    'set -e',
    `cd ${quote(project)}`,
    `if [ -e ${quote(keptEnv(version))} ]; then cp -p ${quote(keptEnv(version))} .env.$$; mv -f .env.$$ .env; fi`,
    REMOVE,
  ].join('\n');

/** Returns what `replaceImage` does, for a plan. */
export const describeReplacement = (
  { package: { fileName } }: NewProgramsArgs,
  project: string,
): string[] => [
  shell`cd ${project} && cp -p .env ${keptEnv('<version>')}`,
  shell`sed -i ${`s|^IMAGE=.*|IMAGE=${fileName}|`} .env`,
  REMOVE,
];

/** Recreates an installation's stopped containers from another image. The old image and its name stay on the host. */
export async function replaceImage(ctx: HostContext, args: NewProgramsArgs, project: string): Promise<void> {
  const { dir, package: pkg } = args;
  await requireStopped(ctx, args);
  const marker = await ownMarkerIn(ctx, dir, args);
  await runLong(ctx, shell`mkdir -p ${newPathsOf(dir).root}`, 'make room');
  if (marker) await keepRecord(ctx, args, marker);
  const from = marker?.package?.version ?? '';
  await runLong(ctx, replaceCommand(project, pkg.fileName, from), 'replace the image');
  const wanted = await imageIdOf(ctx, pkg.fileName);
  const now = await programsOf(ctx, args);
  if (!wanted || wanted !== now)
    throw new AppError('UPGRADE-IMAGE', {
      en: `${project}/.env on ${ctx.conn.address} does not point to the new container image, or the host does not have that image.`,
      zh: `${ctx.conn.address} 上的 ${project}/.env 未指向新镜像，或主机上没有该镜像。`,
      seen: `${pkg.fileName}: ${wanted ?? 'not there'}; .env: ${now ?? 'not there'}`,
      remedy: { en: 'Resume, or roll back.', zh: '请继续执行，或回退。' },
    });
  await recordPrograms(ctx, args, pkg.sha256 ?? '');
}

/** Recreates a project's stopped containers from this version's image. */
export const recallImage = (ctx: HostContext, project: string, version: string) =>
  runLong(ctx, recallCommand(project, version), 'restore the old image');
