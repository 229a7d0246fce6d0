import type { InstalledAt } from '@/lib/cluster/records/node';
import { quote } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { hashOf } from './hash';
import { pathsOf } from './paths';
import { CHECK_MS } from './remote';

/** Returns the name of the image in a project's `.env` as a word of a shell script. */
const imageOf = (project: string) =>
  `"$(sed -n 's/^IMAGE=//p' ${quote(`${project}/.env`)} 2>/dev/null | tr -d '\\042\\047\\015' | tail -n 1)"`;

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

/** Runs `programsCommand`; undefined if there are no binaries. */
export const programsOf = (ctx: HostContext, at: InstalledAt) =>
  at.project ? idFrom(ctx, programsCommand(at)) : hashOf(ctx, pathsOf(at).binary);

/** Returns the name of an installation's binaries for logs and plans. */
export const programsName = (at: InstalledAt): string =>
  at.project ? `IMAGE in ${at.project}/.env` : pathsOf(at).binary;
