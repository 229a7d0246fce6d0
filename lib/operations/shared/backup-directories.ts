// A host that takes over a node also takes over the directories of its backups.
import 'server-only';
import { z } from 'zod';
import { run } from '@/lib/cluster/installations/on-host';
import { briefly, hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { listContents } from '@/lib/core/commands/contents';
import { quote } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { giveCommand } from '@/lib/operations/deploy/options/directories';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import { unmetNeeds } from '@/lib/runs/needs';
import type { PlanStage } from '@/lib/runs/plan';
import { MINUTE, stageOf, stepOn } from '@/lib/runs/steps';

const Args = z.object({ dirs: z.array(z.string().startsWith('/')) });

export interface BackupDirectories {
  hostId: string;
  address: string;
  dirs: string[];
}

const unwritable = ({ conn, signal }: HostContext, writable: string[]): Promise<Finding[]> =>
  unmetNeeds(conn, [{ writable }], signal);

async function closedOf(ctx: HostContext, dirs: string[]): Promise<string[]> {
  const found = await Promise.all(dirs.map((dir) => unwritable(ctx, [dir])));
  return dirs.filter((_, at) => found[at]?.length);
}

export const provideBackupDirectories = hostAction<z.infer<typeof Args>>({
  name: 'provide-backup-directories',
  impact: 'disruptive',
  args: Args,
  describe: ({ dirs }) => ({
    commands: dirs.map((dir) => `# unless it is writable: create ${quote(dir)} as root for the nodes' user`),
  }),
  async preflight(base, { dirs }) {
    const ctx = await hostOf(base);
    const closed = await closedOf(ctx, dirs);
    if (closed.length === 0) return [];
    const hasRoot = (await unmetNeeds(ctx.conn, [{ root: true }], ctx.signal)).length === 0;
    const listing = closed.map((dir) => `[ ! -e ${quote(dir)} ] || ${listContents(quote(dir))} 2>&1; true`);
    // Deck never takes a directory with another user's files.
    return hasRoot && !(await run(ctx, listing.join('\n'))).trim() ? [] : unwritable(ctx, closed);
  },
  check: async (ctx, { dirs }) => ((await unwritable(ctx, dirs)).length > 0 ? 'needed' : 'done'),
  async apply(ctx, { dirs }) {
    const user = (await run(ctx, 'id -un')).trim();
    for (const dir of await closedOf(ctx, dirs))
      await ctx.conn.exec(giveCommand(dir, user), { ...briefly(ctx, `create ${dir}`), root: true });
    // Deck gives away no system directory. The nodes can run without it, and the next backup reports it.
    for (const { message } of await unwritable(ctx, dirs)) ctx.log(message, 'err');
  },
});

/** Returns the directories that scheduled backups will use on the hosts of these nodes. */
export async function backupDirectoriesOf(
  { id, hosts, installations }: ResolvedCluster,
  aliases: string[],
): Promise<BackupDirectories[]> {
  const [policies, { baseDir, copyTo }] = await Promise.all([
    db().backupPolicy.findMany({ where: { clusterId: id }, orderBy: { directory: 'asc' } }),
    backupSettings(id),
  ]);
  const nodes = installations.flatMap(nodesIn).filter(({ alias }) => aliases.includes(alias));
  return hosts.flatMap(({ id: hostId, address }) => {
    const here = nodes.filter((node) => node.hostId === hostId).map(({ alias }) => alias);
    const dirs = [
      ...policies.filter(({ nodeAlias }) => here.includes(nodeAlias)).map(({ directory }) => directory),
      ...(baseDir ? [baseDir] : []),
      ...(copyTo?.hostId === hostId ? [copyTo.dir] : []),
    ];
    return here.length > 0 && dirs.length > 0 ? [{ hostId, address, dirs: [...new Set(dirs)] }] : [];
  });
}

export function backupDirectoryStages(hosts: BackupDirectories[] = []): PlanStage[] {
  const title = { en: 'Prepare the backup directories', zh: '准备备份目录' };
  const steps = hosts.map((host) =>
    stepOn(host, provideBackupDirectories, title, { dirs: host.dirs }, MINUTE),
  );
  return stageOf('backup-directories', title, steps);
}
