import { ProjectArgs } from '@/lib/cluster/installations/args';
import { writtenFile } from '@/lib/cluster/installations/config-files';
import { hashesOf } from '@/lib/cluster/installations/hash';
import { programsOf } from '@/lib/cluster/installations/image';
import { clearForWriting } from '@/lib/cluster/installations/leftovers';
import { isUnpacked } from '@/lib/cluster/installations/marker';
import { isRole } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { CHECK_MS, hostAction } from '@/lib/cluster/installations/remote';
import { recordPrograms } from '@/lib/cluster/installations/replacement-state';
import { shell } from '@/lib/core/commands/quote';
import { sha256 } from '@/lib/core/sha256';
import { ownMarkerIn } from '@/lib/operations/on-host';
import type { HostContext } from '@/lib/runs/action';

const COMPOSE_MS = 60_000;
const MODE = 0o644;

const filesOf = ({ project, files }: ProjectArgs) =>
  files.map(({ name, content }) => ({ path: `${project}/${name}`, content, mode: MODE }));

const servicesIn = ({ files }: ProjectArgs): string[] => {
  const text = files.find(({ name }) => name === 'compose.yaml')?.content ?? '';
  return [...text.matchAll(/^ {2}(controller|agent):$/gm)].map(([, name = '']) => name);
};

/** Containers keep the settings they were created with; idle ones are recreated at the next start. */
const removing = ({ project }: ProjectArgs, services: string[]) =>
  shell`cd ${project} && docker compose rm -sf ${services}`;

async function removeIdle(ctx: HostContext, args: ProjectArgs): Promise<void> {
  const running = await processesOf(ctx, args);
  const controller = running.find(isRole('controller'));
  const isBusy = (service: string) =>
    service === 'controller' ? controller !== undefined : running.some((process) => process !== controller);
  const idle = servicesIn(args).filter((service) => !isBusy(service));
  if (idle.length === 0) return;
  const options = { timeoutMs: COMPOSE_MS, signal: ctx.signal, label: 'docker compose rm' };
  await ctx.conn.exec(removing(args, idle), options);
}

/** Writes the Docker Compose project of one installation, and records which image it runs. */
export const writeProject = hostAction<ProjectArgs>({
  name: 'write-project',
  impact: 'disruptive',
  args: ProjectArgs,
  describe: (args) => ({ commands: [removing(args, servicesIn(args))], files: filesOf(args) }),
  async check(ctx, args) {
    const { dir, package: pkg } = args;
    const files = filesOf(args);
    const found = await hashesOf(
      ctx,
      files.map(({ path }) => path),
    );
    if (files.some(({ path, content }) => found.get(path) !== sha256(content))) return 'needed';
    const marker = await ownMarkerIn(ctx, dir, args);
    const isRecorded = marker !== undefined && isUnpacked(marker, pkg);
    return isRecorded && marker.package?.binarySha256 === (await programsOf(ctx, args)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await clearForWriting(ctx, args.project);
    for (const { path, content, mode } of filesOf(args)) {
      await ctx.conn.writeFile(path, content, { timeoutMs: CHECK_MS, mode, signal: ctx.signal });
      ctx.log(writtenFile(path, content));
    }
    await removeIdle(ctx, args);
    await recordPrograms(ctx, args, args.package.sha256 ?? '');
  },
});
