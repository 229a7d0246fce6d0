import { z } from 'zod';
import { run, succeeds } from '@/lib/cluster/installations/on-host';
import { briefly, hostAction } from '@/lib/cluster/installations/remote';
import { userAndGroup } from '@/lib/core/commands/owner';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { checkHost } from '@/lib/inventory/hosts/check-hosts';
import { dedicatedUserOf, storeDedicatedUser } from '@/lib/inventory/hosts/dedicated-user';
import { MIN_OPEN_FILES } from '@/lib/inventory/hosts/probe/check-system';
import {
  allowedLimit,
  MIN_PROCESSES,
  raiseNofile,
  raiseNproc,
  setLimit,
} from '@/lib/inventory/hosts/probe/fix-commands';
import { WITH_SBIN } from '@/lib/inventory/hosts/probe/script';
import { BackupSettings } from '@/lib/operations/metadata-backup/schemas';
import { backupSettings, storeBackupSettings } from '@/lib/operations/metadata-backup/settings';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Action, ActionContext, HostContext } from '@/lib/runs/action';
import { MINUTE } from '@/lib/runs/steps';
import { requesterOf } from '@/lib/runs/store';
import { giveCommand } from './directories';

const actorOf = async ({ runId }: ActionContext): Promise<Actor> =>
  requesterOf(await db().run.findUniqueOrThrow({ where: { id: runId }, omit: { plan: true } }));

const UserArgs = z.object({ hostId: z.string(), user: z.string() });
const HandOverArgs = UserArgs.extend({ installDirs: z.array(z.string()), dataDirs: z.array(z.string()) });
type HandOverArgs = z.infer<typeof HandOverArgs>;

/** A new user or limit takes a new login, and outdates the host's stored findings. */
async function signInAgain(ctx: ActionContext, hostId: string): Promise<void> {
  await ctx.reconnect?.(hostId);
  await checkHost(hostId);
}

/** The account has no password. It has a shell, because hosts copy files to each other as this user. */
export const addUserCommands = (user: string): string[] => [
  WITH_SBIN,
  shell`id ${user} >/dev/null 2>&1 || { groupadd -rf ${user} && useradd -r -g ${user} -m -d ${`/var/lib/${user}`} -s /bin/sh ${user}; }`,
];

const handOverCommands = ({ user, installDirs, dataDirs }: HandOverArgs): string[] => [
  ...addUserCommands(user),
  // chown changes the directory itself last, so an interrupted one is repeated.
  ...installDirs.map(
    (dir) =>
      `${shell`[ "$(stat -L -c %U ${dir})" = ${user} ]`} || chown -hR ${userAndGroup(user)} ${quote(`${dir}/.`)}`,
  ),
  ...dataDirs.map((dir) => giveCommand(dir, user)),
];

const writableCommand = (dirs: string[]): string =>
  shell`for d in ${dirs}; do [ -w "$d" ] || { printf '%s cannot write to %s\\n' "$(id -un)" "$d" >&2; exit 1; }; done`;

/** Creates the user, gives it what root has installed, and makes Deck work as that user on the host. */
export const dedicateUser = hostAction<HandOverArgs>({
  name: 'dedicate-user',
  impact: 'disruptive',
  args: HandOverArgs,
  effects: ({ user }) => ({ user }),
  needs: () => [{ root: true }],
  describe: (args) => ({
    commands: [
      ...handOverCommands(args),
      shell`# later steps on this host run as ${args.user}, unless they need root`,
    ],
  }),
  async check(ctx, { user, installDirs, dataDirs }) {
    const command = `${shell`[ "$(id -un)" = ${user} ]`} && ${writableCommand([...installDirs, ...dataDirs])}`;
    return (await succeeds(ctx, command)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { hostId, user, installDirs } = args;
    const verify = shell`cd /; runuser -u ${user} -- sh -c ${writableCommand(installDirs)}`;
    const options = { ...briefly(ctx, `set up the user ${user}`), timeoutMs: ctx.step.timeoutMs, root: true };
    await ctx.conn.exec(['set -e', ...handOverCommands(args), verify].join('\n'), options);
    if ((await dedicatedUserOf(hostId)) !== user) await storeDedicatedUser(hostId, user, await actorOf(ctx));
    await signInAgain(ctx, hostId);
    if (installDirs.length === 0) return;
    ctx.log({
      en: `${user} owns ${installDirs.join(', ')}`,
      zh: `${installDirs.join('、')} 的属主为 ${user}`,
    });
  },
});

/** `row` is the limit's name in /proc/self/limits. */
const LIMITS = [
  { item: 'nofile', row: 'Max open files', least: MIN_OPEN_FILES, en: 'open files', zh: '最大打开文件数' },
  { item: 'nproc', row: 'Max processes', least: MIN_PROCESSES, en: 'processes', zh: '最大进程数' },
] as const;
type Raise = (typeof LIMITS)[number] & { from: number; to: number };

/** Returns the limits that are too low and can go higher. On a capped host, they go up to the user's hard limit. */
async function dueRaises(ctx: HostContext): Promise<Raise[]> {
  const limits = await run(ctx, 'cat /proc/self/limits');
  const due: Raise[] = [];
  for (const limit of LIMITS) {
    const [, soft, hard] = new RegExp(`^${limit.row} +(\\d+) +(\\S+)`, 'm').exec(limits) ?? [];
    const from = Number(soft ?? limit.least);
    if (from >= limit.least) continue;
    const { stdout } = await ctx.conn.exec(allowedLimit(limit.item), {
      ...briefly(ctx, 'read the host’s limits'),
      root: true,
    });
    const to = Number(stdout.trim() || hard);
    if (to > from) due.push({ ...limit, from, to });
  }
  return due;
}

export const raiseLimits = hostAction<z.infer<typeof UserArgs>>({
  name: 'raise-limits',
  impact: 'change',
  args: UserArgs,
  needs: () => [{ root: true }],
  describe: ({ user }) => ({
    commands: [
      '# only the limits that are too low; if the host does not allow these values, up to the user’s hard limits',
      ...[raiseNofile, raiseNproc].map((fix) => `(${fix(user)}) || true`),
    ],
  }),
  check: async (ctx) => ((await dueRaises(ctx)).length > 0 ? 'needed' : 'done'),
  async apply(ctx, { hostId, user }) {
    let failure: AppError | undefined;
    for (const { item, least, from, to, en, zh } of await dueRaises(ctx)) {
      const { exitCode, stderr } = await ctx.conn.exec(setLimit(user, item, to), {
        ...briefly(ctx, `raise the limit of ${en}`),
        root: true,
        check: false,
      });
      if (exitCode !== 0) {
        failure ??= new AppError('DEPLOY-LIMITS', {
          en: `Deck could not write to /etc/security/limits.d on ${ctx.conn.address}, so the limit of ${en} stays at ${from}.`,
          zh: `Deck 无法写入 ${ctx.conn.address} 上的 /etc/security/limits.d，${zh}仍为 ${from}。`,
          seen: stderr.trim(),
          remedy: {
            en: 'Make that directory writable for root, then check the host on the Hosts page and apply its fix. Nodes get the new limit at their next start.',
            zh: '请确保 root 可写入该目录，然后在“主机”页检查该主机并执行修复。节点下次启动时生效。',
            targets: ['page hosts'],
          },
        });
        continue;
      }
      ctx.log({
        en: `Raised the limit of ${en} from ${from} to ${to}.${to < least ? ` This host does not allow the recommended ${least}.` : ''}`,
        zh: `${zh}已从 ${from} 提高到 ${to}。${to < least ? `该主机不允许设为建议的 ${least}。` : ''}`,
      });
    }
    await signInAgain(ctx, hostId);
    if (failure) throw failure;
  },
});

const ScheduleArgs = BackupSettings.pick({ copyTo: true });

export const scheduleBackups: Action<z.infer<typeof ScheduleArgs>> = {
  name: 'schedule-backups',
  impact: 'change',
  args: ScheduleArgs,
  describe: ({ copyTo }) => ({
    commands: [
      '# in Deck: turn on the schedule of metadata backups',
      ...(copyTo ? [shell`# each is copied to ${copyTo.dir} on a second host`] : []),
    ],
  }),
  check: async ({ clusterId }) => ((await backupSettings(clusterId)).enabled ? 'done' : 'needed'),
  async apply(ctx, place) {
    // A backup right now would hold nothing, and would block the user's first operation.
    const startAt = new Date((Math.floor(Date.now() / MINUTE) + 60) * MINUTE).toISOString();
    const settings = { ...place, ...(await backupSettings(ctx.clusterId)), enabled: true, startAt };
    const actor = await actorOf(ctx);
    await db().$transaction((tx) => storeBackupSettings(tx, ctx.clusterId, settings, actor));
  },
};
