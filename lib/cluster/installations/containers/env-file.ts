import 'server-only';
import { shell } from '@/lib/core/commands/quote';
import type { HostContext } from '@/lib/runs/action';
import { briefly } from '../remote';

/** Returns a command that names an image in a project's `.env`, and keeps the file's other variables and its mode. */
export const setImageCommand = (project: string, image: string): string =>
  [
    shell`cd ${project} && touch .env && cp -p .env .env.$$`,
    shell`{ LC_ALL=C grep -avE '^[^#A-Za-z0-9_]*(export +)?IMAGE *[=:]' .env; [ $? != 2 ] && echo ${`IMAGE=${image}`}; } > .env.$$`,
    'mv -f .env.$$ .env',
  ].join(' && ');

export async function setImage(ctx: HostContext, project: string, image: string): Promise<void> {
  await ctx.conn.exec(setImageCommand(project, image), briefly(ctx, 'name the image in .env'));
}
