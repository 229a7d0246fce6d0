import { z } from 'zod';
import { dueGuardFiles, installGuard } from '@/lib/cluster/installations/launch/guard';
import { readText, run, succeeds } from '@/lib/cluster/installations/on-host';
import { asRoot, needsRoot, unitState } from '@/lib/cluster/installations/process/systemd';
import {
  guardFiles,
  guardPaths,
  removeGuardCommands,
} from '@/lib/cluster/installations/process/systemd-guard';
import type { UnitState } from '@/lib/cluster/installations/process/systemd-scan';
import { shutdownUnitName, unitPath } from '@/lib/cluster/installations/process/systemd-unit';
import { CHECK_MS, hostAction, hostOf, isNoRoot } from '@/lib/cluster/installations/remote';
import { InstallUnitArgs, UnitArgs } from '@/lib/cluster/rollout/args';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { PLAIN_USER } from '@/lib/core/names/user-names';
import type { Action, ActionContext, HostContext, Impact } from '@/lib/runs/action';
import {
  activateCommands,
  installShutdown,
  isShutdownReady,
  removeShutdownCommands,
  shutdownFiles,
} from './shutdown-service';
import { disablePreflight, installPreflight, mayDisable } from './unit-checks';
import { settingsFiles, settingsToKeep, writeSettings } from './unit-settings';

const InstallArgs = InstallUnitArgs.extend({
  /** An agent's shutdown service. Plans of earlier versions have none. */
  shutdown: z.object({ content: z.string(), script: z.string() }).optional(),
  /** An update of a unit that does not start at boot, and must not afterwards. */
  disabled: z.literal(true).optional(),
});
export type InstallArgs = z.infer<typeof InstallArgs>;

async function requireSystemd(ctx: HostContext): Promise<void> {
  const command = '[ -d /run/systemd/system ] && command -v systemctl';
  if (await succeeds(ctx, command)) return;
  throw new AppError('SYSTEMD-MISSING', {
    en: `${ctx.conn.address} does not run systemd.`,
    zh: `${ctx.conn.address} 未使用 systemd。`,
    remedy: {
      en: 'To start nodes on this host, use Deck or the host’s own init system.',
      zh: '请在 Deck 中启动节点，或使用该主机自身的启动机制。',
    },
  });
}

function notSo(unit: string, address: string, observed: UnitState): AppError {
  return new AppError('SYSTEMD-STATE', {
    en: `The systemd unit ${unit} on ${address} is not in the state that this operation requires.`,
    zh: `${address} 上 systemd 显示的 ${unit} 状态与预期不符。`,
    seen: `LoadState=${observed.load} ActiveState=${observed.active} UnitFileState=${observed.file}`,
    remedy: {
      en: 'Run `systemctl status`, and check whether the unit is masked or overridden.',
      zh: '请查看 systemctl status，并检查该服务是否被屏蔽或覆盖。',
    },
  });
}

/** systemd takes a name of digits for a user id, and some versions reject `name@domain`. Such a user is given by id. */
async function contentOn(ctx: HostContext, content: string): Promise<string> {
  const user = /^User=(.+)$/m.exec(content)?.[1];
  if (!user || PLAIN_USER.test(user)) return content;
  const uid = await run(ctx, shell`id -u -- ${user}`, 'find the user id');
  return content.replace(/^User=.+$/m, `User=${Number.parseInt(uid, 10)}`);
}

async function writeUnit(ctx: HostContext, { unit, content }: InstallUnitArgs): Promise<void> {
  try {
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal, mode: 0o644, root: true };
    await ctx.conn.writeFile(unitPath(unit), await contentOn(ctx, content), options);
  } catch (error) {
    if (isNoRoot(error)) throw needsRoot(ctx.conn.address, error.detail.seen);
    throw error;
  }
}

async function change(
  ctx: ActionContext,
  unit: string,
  command: string,
  so: (observed: UnitState) => boolean,
): Promise<void> {
  const remote = await hostOf(ctx);
  await requireSystemd(remote);
  await asRoot(remote, command);
  const observed = await unitState(remote, unit);
  if (!so(observed)) throw notSo(unit, remote.conn.address, observed);
  ctx.log({
    en: `${unit}: ${observed.file || 'no file'}, ${observed.active}`,
    zh: `${unit}：${observed.file || '无单元文件'}，${observed.active}`,
  });
}

const isEnabled = ({ load, file }: UnitState) => load === 'loaded' && file === 'enabled';
const isLoaded = ({ load }: UnitState): boolean => load === 'loaded';
const isGone = ({ file }: UnitState) => file === '';

/** Writes the unit file and enables it. A process that is already running comes under systemd at its next start. */
export const installUnit = hostAction<InstallArgs>({
  name: 'install-unit',
  impact: 'change',
  args: InstallArgs,
  effects: ({ node, disabled }) => ({ services: [{ alias: node.alias, atBoot: !disabled }] }),
  preflight: installPreflight,
  needs: () => [{ root: true }],
  describe: ({ node, unit, content, shutdown, disabled }) => ({
    commands: [
      shell`# if the node was started outside Deck, save its user, environment and limits in ${settingsFiles(unit).dropIn}`,
      shell`# list the directories in which Deck has seen data in ${guardPaths(node, unit).list}, and their mounts in ${guardPaths(node, unit).disks}`,
      'systemctl daemon-reload',
      ...(disabled ? [] : [shell`systemctl enable ${unit}`]),
      ...(shutdown ? activateCommands(unit) : []),
    ],
    files: [
      { path: unitPath(unit), content, mode: 0o644 },
      ...(shutdown ? shutdownFiles(unit, shutdown) : []),
      ...guardFiles(node, unit).map((file) => ({ ...file, mode: 0o644 })),
    ],
  }),
  async check(ctx, args) {
    const { unit, content, shutdown, disabled } = args;
    await requireSystemd(ctx);
    const found = await readText(ctx, unitPath(unit));
    const same = Boolean(found) && found === (await contentOn(ctx, content));
    if (!same || !(disabled ? isLoaded : isEnabled)(await unitState(ctx, unit))) return 'needed';
    if (shutdown && !(await isShutdownReady(ctx, unit, shutdown))) return 'needed';
    if ((await dueGuardFiles(ctx, args.node)).length > 0) return 'needed';
    const written = await succeeds(ctx, shell`[ -f ${settingsFiles(unit).dropIn} ]`);
    return written || !(await settingsToKeep(ctx, args, false)) ? 'done' : 'needed';
  },
  async apply(ctx, args) {
    const { unit, shutdown, disabled } = args;
    await writeUnit(ctx, args);
    await writeSettings(ctx, args);
    await installGuard(ctx, args.node);
    const enable = disabled ? '' : ` && systemctl enable ${quote(unit)}`;
    await change(ctx, unit, `systemctl daemon-reload${enable}`, disabled ? isLoaded : isEnabled);
    if (!shutdown) return;
    await installShutdown(ctx, unit, shutdown);
    if (await isShutdownReady(ctx, unit, shutdown)) return;
    const name = shutdownUnitName(unit);
    throw notSo(name, ctx.conn.address, await unitState(ctx, name));
  },
});

function switchAction(
  name: string,
  impact: Impact,
  commands: (args: UnitArgs) => string[],
  so: (observed: UnitState) => boolean,
): Action<UnitArgs> {
  return {
    name,
    impact,
    args: UnitArgs,
    effects: ({ node }) => ({ services: [{ alias: node.alias, atBoot: so === isEnabled }] }),
    needs: () => [{ root: true }],
    describe: (args) => ({ commands: commands(args) }),
    async check(ctx, { unit }) {
      return so(await unitState(await hostOf(ctx), unit)) ? 'done' : 'needed';
    },
    apply: (ctx, args) => change(ctx, args.unit, commands(args).join(' && '), so),
  };
}

/** Makes systemd start the unit at boot. */
export const enableUnit = switchAction(
  'enable-unit',
  'change',
  ({ unit }) => [`systemctl enable ${quote(unit)}`],
  isEnabled,
);

const disable = switchAction(
  'disable-unit',
  'change',
  ({ unit }) => [`systemctl disable ${quote(unit)}`],
  ({ file }) => file !== 'enabled',
);

/** Keeps systemd from starting the unit at boot. Running processes, and units that also start other things, are left alone. */
export const disableUnit: Action<UnitArgs> = {
  ...disable,
  needs: () => [],
  preflight: disablePreflight,
  async check(ctx, args) {
    if ((await disable.check?.(ctx, args)) === 'done') return 'done';
    return (await mayDisable(await hostOf(ctx), args)) ? 'needed' : 'done';
  },
};

/** Removes the unit file, its guard and an agent's shutdown service; the process keeps running outside systemd. */
export const removeUnit = switchAction(
  'remove-unit',
  'disruptive',
  ({ node, unit }) => {
    const { dir, dropIn, script } = settingsFiles(unit);
    return [
      ...removeGuardCommands(node, unit),
      ...(node.role === 'agent' ? removeShutdownCommands(unit) : []),
      shell`systemctl disable ${unit}`,
      shell`rm -f ${unitPath(unit)} ${dropIn} ${script}`,
      shell`{ rmdir ${dir} 2>/dev/null || true; }`,
      'systemctl daemon-reload',
    ];
  },
  isGone,
);
