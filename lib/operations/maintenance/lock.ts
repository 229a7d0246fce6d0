// Keeps an installation's nodes down, whatever would start them.
import { z } from 'zod';
import { lockableTest, lockCommand, unlockCommand } from '@/lib/cluster/installations/executable-lock';
import { inspectNode } from '@/lib/cluster/installations/launch/records';
import { jobsOf, starterAtBoot } from '@/lib/cluster/installations/launch/watchdogs';
import { run, runLong, succeeds } from '@/lib/cluster/installations/on-host';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { serviceOf } from '@/lib/cluster/installations/process/compose';
import { usersOfBinary } from '@/lib/cluster/installations/process/processes';
import { unitName } from '@/lib/cluster/installations/process/systemd-unit';
import { hostAction, hostOf } from '@/lib/cluster/installations/remote';
import { InstalledAt, NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { releaseCommand } from '@/lib/cluster/rollout/hold';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostContext } from '@/lib/runs/action';
import { isUsedInDeck, otherServers } from '@/lib/safety/shared-files/neighbours';

const Args = InstalledAt.extend({ launched: z.array(NodeArgs) });
type Args = z.infer<typeof Args>;

/** A stop does the same, but only for a node that runs. In a shared process namespace, it would signal everything. */
function containerCommands({ launched }: Args): string[] {
  return launched
    .flatMap((node) => serviceOf(node) ?? [])
    .map(({ project, service }) =>
      [
        shell`set -e; cd ${project}; ids=$(docker compose ps -aq ${service}); for c in $ids; do`,
        `policy=$(docker inspect -f '{{.HostConfig.RestartPolicy.Name}}' "$c")`,
        `shared=$(docker inspect -f '{{.HostConfig.PidMode}}' "$c")`,
        '[ "$policy" != always ] || docker update --restart=unless-stopped "$c"',
        '[ -n "$shared" ] || docker stop -t 300 "$c"; done',
      ].join('\n'),
    );
}

/** Deck's other clusters enter maintenance too, and the last one locks the executable. */
async function isLockable(ctx: HostContext, args: Args): Promise<boolean> {
  const { binary } = pathsOf(args);
  if (!(await succeeds(ctx, lockableTest(binary)))) return false;
  const { installations } = await resolveCluster(ctx.clusterId);
  const at = installations.find(({ hostId, dir }) => hostId === ctx.step.hostId && dir === args.dir);
  if (!at || (await otherServers(ctx, at)).length === 0) return true;
  return isUsedInDeck(ctx, at, [binary], (other) => [pathsOf(other).binary]);
}

async function starterFindings(ctx: HostContext, node: NodeArgs): Promise<Finding[]> {
  const found = await inspectNode(ctx, node);
  const starter = starterAtBoot(found, await jobsOf(ctx, node, found), unitName(node));
  if (!starter) return [];
  return [
    finding.warning('MAINTENANCE-NOT-HELD', {
      en: `${starter} may start ${node.alias} when the host boots. Deck cannot lock the executable, because it is shared or belongs to another user.`,
      zh: `主机启动时，${starter} 可能会启动 ${node.alias}。可执行文件被共用或属于其他用户，Deck 无法将其锁定。`,
      alias: node.alias,
      accept: 'read',
      remedy: {
        en: 'Disable that start on the host before you reboot, and enable it again before you leave maintenance.',
        zh: '请在重启前于主机上禁用该启动项，并在退出维护前重新启用。',
      },
    }),
  ];
}

export const lockNodes = hostAction<Args>({
  name: 'lock-nodes',
  impact: 'disruptive',
  args: Args,
  describe: (args) => ({
    commands: args.project ? containerCommands(args) : [lockCommand(pathsOf(args).binary)],
  }),
  async preflight(ctx, args) {
    if (ctx.runId || args.project) return [];
    const remote = await hostOf(ctx);
    if (await isLockable(remote, args)) return [];
    return (await Promise.all(args.launched.map((node) => starterFindings(remote, node)))).flat();
  },
  async apply(ctx, args) {
    const { binary } = pathsOf(args);
    if (args.project)
      for (const command of containerCommands(args))
        await runLong(ctx, command, 'keep the container stopped');
    else if ((await usersOfBinary(ctx, args)).length === 0 && (await succeeds(ctx, lockableTest(binary))))
      await runLong(ctx, lockCommand(binary), 'lock the executable');
    else
      ctx.log({
        en: `${binary} stays executable, because it is shared or belongs to another user`,
        zh: `${binary} 被共用或属于其他用户，因此保留执行权限`,
      });
  },
});

const UnlockArgs = InstalledAt.extend({
  /** An unfinished operation relies on the hold file too, and removes it itself. */
  keepsHold: z.boolean().optional(),
});
type UnlockArgs = z.infer<typeof UnlockArgs>;

const unlocking = (at: UnlockArgs): string[] => [
  ...(at.project ? [] : [unlockCommand(pathsOf(at).binary)]),
  ...(at.keepsHold ? [] : [releaseCommand(at.dir)]),
];

export async function unlock(ctx: HostContext, at: UnlockArgs): Promise<void> {
  for (const command of unlocking(at)) await run(ctx, command, 'let the nodes start');
}

export const unlockNodes = hostAction<UnlockArgs>({
  name: 'unlock-nodes',
  impact: 'routine',
  args: UnlockArgs,
  describe: (at) => ({ commands: unlocking(at) }),
  apply: unlock,
});
