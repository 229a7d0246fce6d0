import type { InstalledAt } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { hashOf } from './hash';
import { pathsOf } from './paths';
import { CHECK_MS } from './remote';

const PULL_MS = 30 * 60_000;

/** In Compose's output, a service's command comes before its image. */
const FIRST_IMAGE = '/ -mode( |$)/ {own = 1} own && $1 == "image:" && !seen++ {print $2}';

/** Returns the name of the image that Compose gives a project's nodes, as a word of a shell script. */
const imageOf = (project: string) =>
  `"$({ cd ${quote(project)} && docker compose config; } 2>/dev/null | awk '${FIRST_IMAGE}')"`;

const idOf = (image: string) => `docker image inspect -f '{{.Id}}' ${image} 2>/dev/null | sed 's/^sha256://'`;

/** Returns a command that prints the identity of the binaries: the executable's SHA-256, or the id of the project's image. */
export const programsCommand = (at: InstalledAt): string =>
  at.project ? idOf(imageOf(at.project)) : `sha256sum < ${quote(pathsOf(at).binary)} 2>/dev/null`;

async function idFrom(ctx: HostContext, command: string): Promise<string | undefined> {
  const options = { timeoutMs: CHECK_MS, signal: ctx.signal, label: 'check for the image', check: false };
  return /^[0-9a-f]{64}$/m.exec((await ctx.conn.exec(command, options)).stdout)?.[0];
}

/** Returns the id (hex) of an image; undefined where the host does not have it. */
export const imageIdOf = (ctx: HostContext, image: string) => idFrom(ctx, idOf(quote(image)));

/** Returns Docker's error if the host neither has the image nor can pull it. */
export async function pullIfMissing(ctx: HostContext, image: string): Promise<string | undefined> {
  if (await imageIdOf(ctx, image)) return undefined;
  const command = `docker pull -q -- ${quote(image)}`;
  ctx.log(command);
  const { exitCode, stderr, timedOut } = await ctx.conn.exec(command, {
    timeoutMs: PULL_MS,
    signal: ctx.signal,
    check: false,
    partial: true,
  });
  ctx.signal.throwIfAborted();
  if (timedOut) return `${command}: timed out`;
  return exitCode === 0 ? undefined : `${command}: ${stderr.trim().slice(-900)}`;
}

/** Runs `programsCommand`; undefined if there are no binaries. */
export const programsOf = (ctx: HostContext, at: InstalledAt) =>
  at.project ? idFrom(ctx, programsCommand(at)) : hashOf(ctx, pathsOf(at).binary);

/** Returns the name of an installation's binaries for logs and plans. */
export const programsName = (at: InstalledAt): string =>
  at.project ? `IMAGE in ${at.project}/.env` : pathsOf(at).binary;
