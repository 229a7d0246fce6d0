import { z } from 'zod';
import { readProject } from '@/lib/cluster/installations/containers/project';
import { trySettings } from '@/lib/cluster/installations/containers/try-settings';
import { succeeds } from '@/lib/cluster/installations/on-host';
import { briefly, hostAction } from '@/lib/cluster/installations/remote';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { HostContext } from '@/lib/runs/action';
import { overrideOf } from './override';
import { type OldContainer, readOldContainer } from './read';

const Path = z.string().startsWith('/');

/** Variables may be secret, so the plan has only the containers' IDs. */
export const KeepSettingsArgs = z.object({
  project: Path,
  inside: Path,
  outside: z.array(Path),
  services: z.record(z.string(), z.array(z.string().regex(/^[0-9a-f]{64}$/))),
});
export type KeepSettingsArgs = z.infer<typeof KeepSettingsArgs>;

const fileOf = ({ project }: KeepSettingsArgs): string => `${project}/compose.override.yaml`;

async function write(ctx: HostContext, args: KeepSettingsArgs): Promise<void> {
  const services: Record<string, OldContainer[]> = {};
  for (const [name, ids] of Object.entries(args.services))
    services[name] = await Promise.all(ids.map((id) => readOldContainer(ctx, id)));
  const { text, kept, lost } = overrideOf(services, args);
  if (text) await ctx.conn.writeFile(fileOf(args), text, { ...briefly(ctx), mode: 0o600 });
  for (const line of kept) ctx.log({ en: `Kept ${line}`, zh: `已保留 ${line}` });
  for (const line of lost) ctx.log({ en: `Did not keep ${line}`, zh: `未保留 ${line}` });
}

/** Writes the old containers' own settings to the new project, while they still run. */
export const keepSettings = hostAction<KeepSettingsArgs>({
  name: 'keep-container-settings',
  impact: 'disruptive',
  args: KeepSettingsArgs,
  describe: (args) => ({
    commands: [
      shell`docker inspect ${Object.values(args.services).flat()}`,
      shell`# write their mounts, variables and limits to ${fileOf(args)}, with mode 600`,
      shell`cd ${args.project} && docker compose config -q`,
    ],
  }),
  async apply(ctx, args) {
    const file = fileOf(args);
    // The user may have corrected the file before resuming.
    if (!(await succeeds(ctx, shell`[ -e ${file} ]`))) await write(ctx, args);
    let { error, services } = await readProject(ctx, args.project);
    for (const service of Object.keys(services))
      error ||= await trySettings(ctx, args.project, service, args.project);
    if (!error) return;
    throw new AppError('TAKE-OVERRIDE', {
      en: `Docker Compose on ${ctx.conn.address} rejects the settings that Deck kept in ${file}. The old containers are still running.`,
      zh: `${ctx.conn.address} 上的 Docker Compose 不接受 Deck 保留在 ${file} 中的设置。原容器仍在运行。`,
      seen: error,
      remedy: { en: 'Correct that file, then resume the run.', zh: '请修正该文件，然后继续执行。' },
    });
  },
});
