import { z } from 'zod';
import { copyFailed } from '@/lib/cluster/backup-files/errors';
import { requireSpace } from '@/lib/cluster/backup-files/files';
import { occupied } from '@/lib/cluster/installations/claim';
import { NOT_IN_CONTAINER } from '@/lib/cluster/installations/containers/held-files';
import { hostPathOf } from '@/lib/cluster/installations/containers/mounts';
import { readOnlyStep, run, succeeds } from '@/lib/cluster/installations/on-host';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { pollNodes, stopOf } from '@/lib/cluster/installations/process/node-progress';
import { isRole, type ScannedProcess } from '@/lib/cluster/installations/process/process-scan';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { terminate } from '@/lib/cluster/installations/process/terminate';
import { CHECK_MS, hostAction, hostOf, longRunning } from '@/lib/cluster/installations/remote';
import { requireStopped } from '@/lib/cluster/installations/replacement-state';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { InstalledAt } from '@/lib/cluster/records/node';
import { listContents } from '@/lib/core/commands/contents';
import { flush } from '@/lib/core/commands/flush';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { IMAGE_LICENCE } from './foreign-containers';
import { copyOtherFiles, otherFiles } from './settings/other-files';
import { readContainers } from './settings/read';

/** Steps that copy data from the old containers to the new ones and keep the old ones for a revert. */

const Container = z.string().regex(/^[0-9a-f]{64}$/);
const Path = z.string().startsWith('/');

export const EndContainersArgs = InstalledAt.extend({
  role: z.enum(['controller', 'agent']),
  containers: z.array(Container).min(1),
});
export type EndContainersArgs = z.infer<typeof EndContainersArgs>;

/** A directory that a container's nodes write to, and its location for the new containers. */
const Copy = z.object({ container: Container, from: Path, to: Path });
type Copy = z.infer<typeof Copy>;

export const CopyContainersArgs = InstalledAt.extend({
  copies: z.array(Copy).min(1),
  /** The container that has its own licence. */
  licence: Container.optional(),
  /** What the containers hold outside these paths is copied too. Plans of earlier releases lack it. */
  own: z.object({ inside: Path, outside: z.array(Path) }).optional(),
});
export type CopyContainersArgs = z.infer<typeof CopyContainersArgs>;

const inspected = (format: string, id: string) => `docker inspect -f ${quote(format)} ${quote(id)}`;

/** Prints each container directory's size with its device and inode, and the destinations that already exist on the host and are not empty. */
const weighing = ({ dir, copies }: CopyContainersArgs) =>
  copies
    .flatMap(({ container, from, to }) => {
      const here = quote(to);
      const taken = `[ ! -e ${here} ] || { ls -A ${here} >/dev/null || exit; [ -z "$(${listContents(here)})" ]; } || printf 'taken\\t%s\\n' ${here}`;
      return [
        `f=/proc/$(${inspected('{{.State.Pid}}', container)})/root${quote(from)} || exit`,
        `if [ -e "$f" ] && ! [ "$f" -ef ${here} ]; then`,
        // Files of a running node come and go, so du may fail and still give a total.
        '  size=$(du -sk "$f" | cut -f1); [ -n "$size" ] || exit 1',
        `  printf 'bytes\\t%s\\t%s\\n' "$size" "$(stat -L -c %d:%i "$f")"`,
        ...(isWithin(to, dir) ? [] : [`  ${taken}`]),
        'fi',
      ];
    })
    .join('\n');

const idsIn = ({ copies }: CopyContainersArgs): string[] => [
  ...new Set(copies.map(({ container }) => container)),
];

async function requireRoom(ctx: ActionContext, args: CopyContainersArgs): Promise<Text> {
  const remote = await hostOf(ctx);
  const options = longRunning(ctx, 'size of the containers');
  const copies = [...args.copies];
  for (const container of await readContainers(remote, idsIn(args))) {
    const others = args.own ? await otherFiles(remote, container, args.own) : [];
    copies.push(...others.map((from) => ({ container: container.id, from, to: args.dir })));
  }
  const lines = (await remote.conn.exec(weighing({ ...args, copies }), options)).stdout
    .split('\n')
    .map((line) => line.split('\t'));
  const taken = lines.flatMap(([word, path = '']) => (word === 'taken' ? [path] : []));
  if (taken[0]) throw occupied(remote.conn.address, taken[0], taken.join(' '));
  // Containers may share a folder.
  const sizes = new Map(
    lines.flatMap(([word, size, file]) => (word === 'bytes' ? [[file, Number(size)]] : [])),
  );
  const size = [...sizes.values()].reduce((sum, each) => sum + each, 0) * 1024;
  await requireSpace(remote, args.dir, [{ path: '.', type: 'file', mode: '644', size }]);
  return {
    en: `there is enough free disk space to copy ${size} bytes`,
    zh: `需复制 ${size} 字节，空间充足`,
  };
}

/** Before anything is stopped, rejects data that could not be copied afterwards. Never skipped. */
export const checkContainers: Action<CopyContainersArgs> = {
  name: 'check-containers',
  impact: 'disruptive',
  args: CopyContainersArgs,
  describe: ({ dir, copies }) => ({
    commands: [shell`du -sk ${copies.map(({ from }) => from)}   # in the containers`, shell`df ${dir}`],
  }),
  ...readOnlyStep(requireRoom),
};

const running = async (ctx: HostContext, args: EndContainersArgs) =>
  (await processesOf(ctx, args)).filter(isRole(args.role));

function goesOn(address: string, processes: ScannedProcess[]): AppError {
  const pids = processes.map(({ pid }) => pid).join(', ');
  const message = {
    en: `Deck told a container on ${address} to stop, but the DolphinDB node in that container is still running.`,
    zh: `Deck 已向 ${address} 上的容器发出停止命令，但其中的节点仍在运行。`,
  };
  const remedy = {
    en: 'Nodes flush their caches before they exit, which can take minutes. Check the node’s log, then resume.',
    zh: '节点退出前需将缓存写入磁盘，可能需要数分钟。请查看节点日志，然后继续执行。',
  };
  return new AppError('STOP-STILL-RUNNING', { ...message, seen: pids, remedy });
}

const policyScript = (dir: string) => `${ownPathsOf(dir).staging}/restore-restart-policies.sh`;

/** Adds the commands that restore the containers' restart policies to a script. A repeated step adds none, because it finds `no`. */
async function keepPolicies(ctx: HostContext, args: EndContainersArgs): Promise<void> {
  const format = '{{.HostConfig.RestartPolicy.Name}} {{.HostConfig.RestartPolicy.MaximumRetryCount}}';
  const script = policyScript(args.dir);
  await run(ctx, shell`mkdir -p ${ownPathsOf(args.dir).staging} && touch ${script}`);
  for (const id of args.containers) {
    const [name, retries] = (await run(ctx, inspected(format, id))).split(' ');
    if (!name || name === 'no') continue;
    const policy = Number(retries) > 0 ? `${name}:${Number(retries)}` : name;
    const command = shell`docker update ${`--restart=${policy}`} ${id}`;
    await run(ctx, `echo ${quote(command)} >> ${quote(script)}`);
    ctx.log({
      en: `container ${id.slice(0, 12)} had the restart policy ${policy}; if you revert, restore it with: sh ${quote(script)}`,
      zh: `容器 ${id.slice(0, 12)} 原有的重启策略为 ${policy}；如需恢复到原容器，请执行：sh ${quote(script)}`,
    });
  }
}

/** Shuts down the controllers or agents in the old containers cleanly, and prevents the engine from restarting them. */
export const endContainers = hostAction<EndContainersArgs>({
  name: 'end-containers',
  impact: 'disruptive',
  args: EndContainersArgs,
  needs: () => [{ programs: ['docker'] }],
  describe: ({ dir, containers, role }) => ({
    commands: [
      shell`# save the restart policies in ${policyScript(dir)}`,
      shell`docker update --restart=no ${containers}`,
      shell`kill -s TERM <process with -mode ${role}>   # and wait for it to exit`,
      shell`docker stop ${containers}`,
    ],
  }),
  async check(ctx, args) {
    const format = '{{.State.Running}} {{.HostConfig.RestartPolicy.Name}}';
    const command = args.containers.map((id) => inspected(format, id)).join('; ');
    const stdout = await run(ctx, command);
    const states = stdout.trim().split('\n');
    return states.length === args.containers.length && states.every((state) => state === 'false no')
      ? 'done'
      : 'needed';
  },
  async apply(ctx, args) {
    const { containers } = args;
    const options = { timeoutMs: 2 * CHECK_MS, signal: ctx.signal, label: 'stop containers' };
    await keepPolicies(ctx, args);
    await ctx.conn.exec(shell`docker update --restart=no ${containers}`, options);
    // A container's first process may be a shell that does not forward signals.
    let left: ScannedProcess[] = await running(ctx, args);
    await terminate(ctx, left);
    const node = {
      ...args,
      alias: args.role,
      address: ctx.conn.address,
      port: 0,
      hostId: ctx.step.hostId ?? '',
    };
    const gone = await pollNodes(ctx, stopOf(node, left[0]?.pid), async () => {
      left = await running(ctx, args);
      return left.length === 0 ? true : undefined;
    });
    if (!gone) throw goesOn(ctx.conn.address, left);
    await ctx.conn.exec(shell`docker stop ${containers}`, options);
    const ids = containers.map((id) => id.slice(0, 12)).join(', ');
    ctx.log({
      en: `stopped these containers without deleting them: ${ids}`,
      zh: `已停止以下容器（未删除）：${ids}`,
    });
  },
});

/** Written once everything is copied. From then on, the new containers have the newer state. */
const doneFile = ({ dir }: CopyContainersArgs) => `${ownPathsOf(dir).staging}/copied`;

const copying = ({ container, from, to }: Copy) =>
  shell`mkdir -p ${to} && docker cp -a ${`${container}:${from}/.`} ${to}`;

const copyLicence = (dir: string, container: string) =>
  shell`docker cp -L ${`${container}:${IMAGE_LICENCE}`} ${`${dir}/dolphindb.lic`}`;

/** Copies the stopped containers' data to the new containers' locations. The old containers keep their data. */
export const copyContainers = hostAction<CopyContainersArgs>({
  name: 'copy-containers',
  impact: 'disruptive',
  args: CopyContainersArgs,
  describe: ({ dir, copies, licence, own }) => ({
    commands: [
      ...copies.map(copying),
      ...(licence ? [copyLicence(dir, licence)] : []),
      ...(own ? [shell`# copy the containers’ other files to ${dir}`] : []),
    ],
  }),
  async check(ctx, args) {
    return (await succeeds(ctx, `[ -e ${quote(doneFile(args))} ]`)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    await requireStopped(ctx, args);
    const options = longRunning(ctx, 'docker cp');
    const containers = await readContainers(ctx, idsIn(args));
    const done = new Set<string>();
    for (const copy of args.copies) {
      const source = hostPathOf(containers.find(({ id }) => id === copy.container)?.mounts ?? [], copy.from);
      // Containers may share a folder with each other, or with the host under the same path.
      if (source === copy.to || (source && done.has(`${source} ${copy.to}`))) continue;
      const { exitCode, stderr } = await ctx.conn.exec(copying(copy), { ...options, check: false });
      // A node may not have written to every directory.
      if (exitCode !== 0 && !NOT_IN_CONTAINER.test(stderr))
        throw copyFailed(ctx.conn.address, copy.to, stderr);
      if (source) done.add(`${source} ${copy.to}`);
      const from = copy.container.slice(0, 12);
      ctx.log(
        exitCode === 0
          ? { en: `${copy.to}: copied from ${from}`, zh: `${copy.to}：已从 ${from} 复制` }
          : {
              en: `container ${from} has no directory ${copy.from}, so there is nothing to copy to ${copy.to}`,
              zh: `容器 ${from} 中没有目录 ${copy.from}，没有需要复制到 ${copy.to} 的内容`,
            },
      );
    }
    if (args.licence) await ctx.conn.exec(copyLicence(args.dir, args.licence), options);
    if (args.own)
      for (const container of containers) await copyOtherFiles(ctx, args.dir, container, args.own);
    const written = [args.dir, ...args.copies.map(({ to }) => to)].map(quote);
    await ctx.conn.exec(
      `mkdir -p ${written.join(' ')} && ${flush(...written)} && : > ${quote(doneFile(args))}`,
      options,
    );
  },
});

export const LendAddressesArgs = z.object({ addresses: z.array(z.ipv4()).min(1), lend: z.boolean() });
export type LendAddressesArgs = z.infer<typeof LendAddressesArgs>;

const lending = ({ addresses, lend }: LendAddressesArgs) =>
  addresses.map((each) =>
    lend
      ? shell`ip address replace ${`${each}/32`} dev lo`
      : shell`lent=$(ip -o address show dev lo to ${`${each}/32`}) && { [ -z "$lent" ] || ip address del ${`${each}/32`} dev lo; }`,
  );

/** Adds or removes the containers' old addresses on the host's loopback. A Raft group accepts new addresses only while it runs with the old ones. */
export const lendAddresses = hostAction<LendAddressesArgs>({
  name: 'lend-addresses',
  impact: 'disruptive',
  args: LendAddressesArgs,
  describe: (args) => ({ commands: lending(args) }),
  async apply(ctx, args) {
    for (const command of lending(args)) {
      await run(ctx, command);
      ctx.log(command);
    }
  },
});
