import { z } from 'zod';
import { ownMarker } from '@/lib/cluster/installations/claim';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import { inspectDirectory, writeMarker } from '@/lib/cluster/installations/marker';
import { run } from '@/lib/cluster/installations/on-host';
import { hostAction, hostOf, longRunning } from '@/lib/cluster/installations/remote';
import { userAndGroup } from '@/lib/core/commands/owner';
import { shell } from '@/lib/core/commands/quote';
import { refusalOf } from '@/lib/core/errors/errors';
import { checkHost } from '@/lib/inventory/hosts/check-hosts';
import { addUserCommands } from '@/lib/operations/deploy/options/actions';
import { giveCommand } from '@/lib/operations/deploy/options/directories';
import { unmetNeeds } from '@/lib/runs/needs';
import { unmountedFindings } from './disks';

const Paths = z.array(z.string().startsWith('/'));

const Args = z.object({
  clusterId: z.string(),
  clusterName: z.string(),
  hostId: z.string(),
  user: z.string(),
  addsUser: z.boolean(),
  root: z.boolean(),
  /** The ids that the user had on the old system, as its surviving files show. */
  formerIds: z.array(z.number().int().positive()),
  /** The installations that get the package again. */
  installDirs: Paths,
  /** Every directory that the nodes write to, parents first. */
  dirs: Paths,
  /** Directories that are not created here, but may have survived. */
  backupDirs: Paths,
  /** The controllers and agents whose launcher went with the old system. */
  relaunched: z.array(z.string()),
});
export type PrepareArgs = z.infer<typeof Args>;

const rootCommands = ({
  user,
  addsUser,
  formerIds,
  installDirs,
  dirs,
  backupDirs,
}: PrepareArgs): string[] => [
  ...(addsUser ? addUserCommands(user) : []),
  // chown changes the directory itself last, so an interrupted one is repeated.
  ...formerIds.flatMap((id) => [
    shell`for d in ${[...dirs, ...backupDirs]}; do top=`,
    shell`  while [ -n "$d" ]; do [ "$(stat -L -c %u "$d" 2>/dev/null)" != ${id} ] || top=$d; d=$(dirname "$d" | sed 's,^/*$,,'); done`,
    `  [ -z "$top" ] || ${shell`chown -hR --from=${id}`} ${userAndGroup(user)} "$top/."`,
    'done',
  ]),
  // Root has made the parents of a disk that is mounted inside the installation.
  ...installDirs.map(
    (dir) =>
      `${shell`[ ! -d ${dir} ] || [ -L ${dir} ] || [ -n "$(find ${dir} -xdev ! -type d -print -quit)" ] || find ${dir} -xdev -type d -uid 0 ! -name lost+found`} -exec chown -h ${userAndGroup(user)} {} +`,
  ),
  ...dirs.map((dir) => giveCommand(dir, user)),
];

/** Gives a reinstalled host the nodes' user and directories, and claims the installations. Deletes nothing. */
export const prepareHost = hostAction<PrepareArgs>({
  name: 'prepare-rebuild',
  impact: 'disruptive',
  args: Args,
  effects: ({ addsUser, user }) => ({ addsUser, user }),
  describe: (args) => ({
    commands: [...(args.root ? rootCommands(args) : []), shell`mkdir -p ${args.dirs}`],
  }),
  preflight: async (ctx, { root, dirs }) =>
    root ? [] : unmetNeeds((await hostOf(ctx)).conn, [{ writable: dirs }], ctx.signal),
  async apply(ctx, args) {
    const { clusterId, clusterName, hostId, dirs } = args;
    const unmounted = await unmountedFindings(ctx, dirs);
    if (unmounted.length > 0) throw refusalOf(unmounted);
    const options = { ...longRunning(ctx, 'prepare the directories'), root: true };
    if (args.root) await ctx.conn.exec(['set -e', ...rootCommands(args)].join('\n'), options);
    const closed = await unmetNeeds(ctx.conn, [{ writable: dirs }], ctx.signal);
    if (closed.length > 0) throw refusalOf(closed);
    await run(ctx, shell`mkdir -p ${dirs}`);
    for (const dir of args.installDirs) {
      const state = await inspectDirectory(ctx, dir);
      if (state.kind === 'marked') ownMarker(ctx.conn.address, dir, state, args);
      await writeMarker(ctx, dir, { cluster: { id: clusterId, name: clusterName } });
    }
    for (const record of await launchStore().records(clusterId))
      if (record.hostId === hostId && args.relaunched.includes(record.alias))
        await launchStore().save(clusterId, { ...record, onOldSystem: true });
    await checkHost(hostId);
  },
});
