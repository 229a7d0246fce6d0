import type { NodeArgs } from '@/lib/cluster/records/node';
import { quote, quoteAll } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { errorPattern, mentionsError } from '@/lib/core/errors/system-errors';
import type { HostContext } from '@/lib/runs/action';
import { needsRoot } from '../process/systemd';
import { isNoRoot, runCheck } from '../remote';
import type { UnitFacts } from './launcher';
import type { UnitName } from './process-table';

const PROPERTIES =
  'LoadState,ActiveState,User,MainPID,ControlPID,Type,PIDFile,Restart,KillMode,KillSignal,SendSIGKILL,ExecStartPre,ExecStart,ExecStartPost,ExecStop,ExecStopPost,BoundBy,Transient,OnSuccess,SuccessAction,ControlGroup,InactiveExitTimestampMonotonic';

/** Returns the systemctl command line for a unit, as an administrator would type it. */
export const systemctl = ({ unit, uid }: UnitName, ...words: string[]): string =>
  quoteAll(['systemctl', ...(uid === undefined ? [] : ['--user']), ...words, unit]);

const reload = ({ uid }: UnitName) => `systemctl ${uid === undefined ? '' : '--user '}daemon-reload`;

/** Runs a command as the user that the unit's manager requires: root, or the user who owns it. */
export async function onManager(ctx: HostContext, { uid }: UnitName, command: string, timeoutMs = 60_000) {
  const options = { timeoutMs, signal: ctx.signal, label: command.split('\n').at(-1) };
  try {
    if (uid === undefined) return await ctx.conn.exec(command, { ...options, root: true });
    const asUser = `export XDG_RUNTIME_DIR=/run/user/${uid}\n${command}`;
    const own = Number((await ctx.conn.exec('id -u', options)).stdout) === uid;
    if (own) return await ctx.conn.exec(asUser, options);
    const switched = `runuser -u "$(id -nu ${uid})" -- sh -c ${quote(asUser)}`;
    return await ctx.conn.exec(switched, { ...options, root: true });
  } catch (error) {
    throw isNoRoot(error) ? needsRoot(ctx.conn.address, error.detail.seen) : error;
  }
}

/** Commands that cannot stop a process. */
const TIDIES = /^(\S*\/)?(rm|rmdir|echo|logger|sleep|touch|true)( |$)/;

const KILLS = /\b(p?kill|killall|stopAllNode\.sh)\b(?! -0)/;

/** Reads the output of `systemctl show`. */
export function parseUnitFacts(name: UnitName, output: string): UnitFacts {
  const values = (key: string) => [...output.matchAll(new RegExp(`^${key}=(.*)$`, 'gm'))].map(([, is]) => is);
  const value = (key: string) => values(key).join(' ').trim();
  const commands = (key: string) => values(key).map((line) => /argv\[\]=(.*?) ; /.exec(line ?? '')?.[1]);
  const execStop = value('ExecStop') !== '';
  const postKills = commands('ExecStopPost').some((line) => line !== undefined && !TIDIES.test(line));
  const termOnly = value('KillMode') === 'process' && value('KillSignal') === '15';
  return {
    ...name,
    loaded: value('LoadState') === 'loaded',
    active: value('ActiveState') || 'inactive',
    mainPid: Number(value('MainPID')),
    controlPid: Number(value('ControlPID')),
    command: commands('ExecStart')[0],
    user: value('User') || undefined,
    type: value('Type'),
    pidFile: value('PIDFile'),
    restart: value('Restart') || 'no',
    killMode: value('KillMode'),
    gentle: termOnly && value('SendSIGKILL') === 'no' && !execStop && !postKills,
    postKills,
    startKills: KILLS.test(`${value('ExecStartPre')} ${value('ExecStartPost')}`),
    boundBy: value('BoundBy').split(' ').filter(Boolean),
    transient: value('Transient') === 'yes',
    onSuccess: `${value('OnSuccess')} ${value('SuccessAction')}`
      .split(' ')
      .filter((name) => name && name !== 'none'),
    cgroup: value('ControlGroup'),
    startedAt: Number(value('InactiveExitTimestampMonotonic')) / 1e6,
  };
}

/**
 * Wraps a `systemctl show`, so that it ends the script if systemd does not answer. A host without systemd, a user
 * without a manager and a name that no unit can have are answers: there is no such unit.
 */
export const askSystemd = (show: string): string =>
  `_o=$(${show} 2>&1) || case $_o in *LoadState=*|*' valid'*|*'instance name'*) ;; *) [ ! -d /run/systemd/system ] || echo "$_o" | grep -qE '${errorPattern('missing')}' || { echo "$_o" >&2; exit 1; };; esac; printf '%s\\n' "$_o"`;

/** Queries systemd about a unit. System units do not need root for this. */
export async function unitFacts(ctx: HostContext, { unit, uid }: UnitName): Promise<UnitFacts> {
  const name = { unit, ...(uid !== undefined && { uid }) };
  const command = askSystemd(systemctl(name, 'show', '-p', PROPERTIES));
  const options = { timeoutMs: 20_000, signal: ctx.signal, readOnly: true, label: systemctl(name, 'show') };
  const { stdout } = await (uid === undefined
    ? ctx.conn.exec(command, options)
    : onManager(ctx, name, command));
  // Without D-Bus, only root gets an answer.
  const needsRetry = uid === undefined && mentionsError(stdout, 'missing') && !stdout.includes('LoadState=');
  return parseUnitFacts(name, needsRetry ? await runCheck(ctx, command, options.label) : stdout);
}

/** Overrides live under /run, so a reboot removes one that an interrupted run left behind. */
const runtimeDir = ({ uid }: UnitName) =>
  uid === undefined ? '/run/systemd/system' : `/run/user/${uid}/systemd/user`;
/** Drop-ins apply in the order of their names, and `~` comes after every other ASCII character. */
const dropIn = (name: UnitName, file = '~deck.conf') => `${runtimeDir(name)}/${name.unit}.d/${file}`;
/** An interrupted run of an older version may have left this one. */
const OLD_DROP_IN = 'zz-deck.conf';
const PLACEHOLDER = 'ExecStart=/bin/false deck-placeholder';

/** Returns the settings under which one process of a unit can exit while systemd leaves the others alone. */
export function stopOverride({ postKills }: Pick<UnitFacts, 'postKills'>): string[] {
  return [
    ...['KillMode=process', 'KillSignal=SIGTERM', 'SendSIGKILL=no', 'TimeoutStopSec=600', 'ExecStop='],
    ...(postKills ? ['ExecStopPost='] : []),
    ...['Restart=no', 'RemainAfterExit=yes', 'SuccessExitStatus=1 2 130 143 255'],
  ];
}

/** Overrides settings of a unit until `removeOverride`. The unit's own files are not changed. */
export async function override(ctx: HostContext, unit: UnitFacts, settings: string[]): Promise<void> {
  const write = (file: string, lines: string[]) =>
    `mkdir -p ${quote(file.replace(/\/[^/]*$/, ''))} && printf '%s\\n' ${quoteAll(['[Service]', ...lines])} > ${quote(file)}`;
  // systemd ignores the drop-ins of a unit whose file was deleted, and falls back to killing the whole cgroup.
  const base = unit.loaded ? [] : [write(`${runtimeDir(unit)}/${unit.unit}`, [PLACEHOLDER])];
  await onManager(
    ctx,
    unit,
    ['set -e', 'umask 022', ...base, write(dropIn(unit), settings), reload(unit)].join('\n'),
  );
}

/** Removes Deck's override of a unit, if there is one. */
export async function removeOverride(ctx: HostContext, name: UnitName): Promise<void> {
  const file = quote(dropIn(name));
  const base = quote(`${runtimeDir(name)}/${name.unit}`);
  const old = quote(dropIn(name, OLD_DROP_IN));
  const lines = [
    `[ -e ${file} ] || [ -e ${old} ] || exit 0`,
    `rm -f ${file} ${old}; rmdir ${quote(`${runtimeDir(name)}/${name.unit}.d`)} 2>/dev/null`,
    `! grep -qsxF ${quote(PLACEHOLDER)} ${base} || rm -f ${base}`,
    reload(name),
  ];
  await onManager(ctx, name, lines.join('\n'));
}

/** Applies `stopOverride`. Another drop-in can win over Deck's, so only the settings that systemd reports count. */
export async function disarm(ctx: HostContext, node: NodeArgs, name: UnitFacts): Promise<void> {
  await override(ctx, name, stopOverride(name));
  const { gentle, restart, killMode } = await unitFacts(ctx, name);
  if (gentle && restart === 'no') return;
  await removeOverride(ctx, name);
  throw new AppError('LAUNCH-OVERRIDDEN', {
    en: `Deck left the systemd unit ${name.unit} of ${node.alias} on ${node.address} alone. Another drop-in overrides Deck’s temporary settings, so stopping the unit could kill other processes.`,
    zh: `Deck 未改动 ${node.address} 上 ${node.alias} 的 systemd 服务 ${name.unit}。该服务的另一个 drop-in 文件覆盖了 Deck 的临时设置，停止该服务可能连带结束其他进程。`,
    seen: `KillMode=${killMode} Restart=${restart}`,
    remedy: {
      en: `Run “${systemctl(name, 'cat')}” on the host. Rename the last drop-in so that it starts with a digit or an ASCII letter, then resume the run.`,
      zh: `请在主机上执行“${systemctl(name, 'cat')}”，将最后一个 drop-in 文件改为以数字或英文字母开头的名称，再继续执行任务。`,
    },
  });
}

/** Stops a unit, but not the units that require it. */
export async function stopUnit(ctx: HostContext, name: UnitName, wait: boolean): Promise<void> {
  const flags = ['--job-mode=ignore-requirements', ...(wait ? [] : ['--no-block'])];
  // Exit code 5: a transient unit is gone with its last process.
  await onManager(ctx, name, `${systemctl(name, 'stop', ...flags)} || [ $? = 5 ]`);
  ctx.log(systemctl(name, 'stop'));
}

/**
 * Starts a unit without waiting for it. A unit that failed too often gets another try. `restart`: it is still active,
 * and the units that depend on it must keep running.
 */
export async function startUnit(ctx: HostContext, name: UnitName, restart = false): Promise<void> {
  const verb = restart ? ['restart', '--job-mode=ignore-requirements'] : ['start'];
  const command = `${systemctl(name, 'reset-failed')} 2>/dev/null\n${systemctl(name, ...verb, '--no-block')}`;
  await onManager(ctx, name, command);
  ctx.log(systemctl(name, ...verb));
}
