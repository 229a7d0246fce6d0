// The command line, user and working directory with which a node's launcher would start it.

import { posix } from 'node:path';
import { readConfigText } from '@/lib/cluster/installations/config-text';
import { ownRecord } from '@/lib/cluster/installations/launch/records';
import { fromBytes } from '@/lib/cluster/installations/launch/settings';
import { routeFor } from '@/lib/cluster/installations/launch/start-route';
import { systemctl } from '@/lib/cluster/installations/launch/units';
import { pathsOf, startScriptOf } from '@/lib/cluster/installations/paths';
import type { ScannedProcess } from '@/lib/cluster/installations/process/process-scan';
import { parseUnits } from '@/lib/cluster/installations/process/systemd-scan';
import { usualCommand } from '@/lib/cluster/installations/process/systemd-unit';
import { runCheck } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { startAmong } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { asCannotTell } from '@/lib/core/errors/errors';
import { type CannotTell, isCannotTell } from '@/lib/core/findings/cannot-tell';
import { IMAGE_PROGRAMS } from '@/lib/core/topology/mountable';
import { isLaunched, launchedRoleOf } from '@/lib/core/topology/roles';
import type { HostContext } from '@/lib/runs/action';
import type { NextContainer } from './containers/next-container';
import type { InstallationScan } from './sources';

export interface Launch {
  /** Values may be secret. */
  command: string[];
  cwd: string;
  user?: string | undefined;
  /** The unit or script that has the command. */
  by?: string;
  /** The script or program that runs first. */
  starter?: string | undefined;
  /** Further paths without which the launcher starts nothing. */
  required?: string[];
  /** The same for other units. */
  units?: string[];
  /** The user that its unit names. */
  unitUser?: string | undefined;
  /** Why Deck cannot read a start script that was edited after the last start. */
  unread?: string;
  /** Why Deck cannot read all of its unit. */
  gap?: string | undefined;
}

/** Returns the one DolphinDB command in a script or a unit's line, unless the shell would have to expand it. Pure. */
export function commandIn(text: string): string[] | undefined {
  const lines = text
    .replace(/\\\r?\n/g, ' ')
    .replace(/(^|\s)#.*/g, '')
    .replace(/['"]/g, '');
  const found = [...lines.matchAll(/(?:^|\s)((?:\S*\/)?dolphindb[ \t]+-.*?)(?=\s\d?>|[<>&;|]|$)/gm)];
  const line = found.length === 1 ? found[0]?.[1] : undefined;
  if (!line || /[$%`~]/.test(line) || /(^|[\s;])cd\s/.test(lines)) return undefined;
  return line.trim().split(/\s+/);
}

/** Returns the last value of a key in a unit's files. */
const valueIn = (unit: string, key: string): string | undefined =>
  [...unit.replace(/\\\n/g, ' ').matchAll(new RegExp(`^\\s*${key}\\s*=[\\s-]*?([^\\s-].*)$`, 'gm'))]
    .at(-1)?.[1]
    ?.trim();

/** Returns the paths that systemd needs for a unit. A leading `-` makes one optional, and an empty value resets its list. Pure. */
export function requiredBy(unit: string): string[] {
  const inRoot = valueIn(unit, 'RootDirectory') ? [] : ['ExecStartPre', 'ExecStartPost', 'WorkingDirectory'];
  return ['EnvironmentFile', ...inRoot].flatMap((key) => {
    const values = [...unit.matchAll(new RegExp(`^[ \\t]*${key}[ \\t]*=(.*)$`, 'gm'))].map(([, value = '']) =>
      value.trim(),
    );
    const path = key.startsWith('Exec') ? /^[+!]*(\/[\w./+-]+)( |$)/ : /^(\/(?!run\/)[\w./+-]+)$/;
    return values
      .slice(key === 'WorkingDirectory' ? -1 : values.lastIndexOf('') + 1)
      .flatMap((value) => path.exec(value)?.[1] ?? []);
  });
}

/** Names with specifiers are left out. Pure. */
export const unitsRequiredBy = (unit: string): string[] =>
  [...unit.matchAll(/^[ \t]*(?:Requires|Requisite|BindsTo)[ \t]*=(.*)$/gm)]
    .flatMap(([, names = '']) => names.split(/\s+/))
    .filter((name) => name.includes('.') && !name.includes('%'));

/** Uses root for a script that is closed to the login. One that is gone has its own finding. */
function readScript(ctx: HostContext, path: string): Promise<string | undefined | CannotTell> {
  return readConfigText(ctx, path)
    .catch(() => runCheck(ctx, shell`cat -- ${path}`, `read ${path}`))
    .catch(asCannotTell);
}

/** Returns how a node last ran and how it would start now. A command that Deck cannot interpret counts as unchanged. */
export async function launchesOf(
  ctx: HostContext,
  node: NodeArgs,
  process: ScannedProcess | undefined,
  { output, root, now, changed }: InstallationScan,
  container?: NextContainer,
): Promise<{ last: Launch; next: Launch }> {
  const { work } = pathsOf(node);
  if (!isLaunched(node)) return unchanged({ command: [], cwd: work });
  if (node.project) {
    const usual = startAmong(pathsOf(node), node.role === 'agent' ? 'agent' : 'controller').command ?? [];
    const last = { command: process?.args ?? usual, cwd: IMAGE_PROGRAMS };
    const { command = [] } = container?.kept ?? container?.next ?? {};
    return { last, next: command.length > 0 ? { ...last, command, by: `Compose (${node.project})` } : last };
  }
  const record = await ownRecord(ctx, node);
  const last: Launch = {
    command:
      process?.args ?? record?.settings.command.map(fromBytes) ?? node.start?.command ?? usualCommand(node),
    cwd: work,
    user: process?.user ?? record?.settings.user,
  };
  const unitFiles = parseUnits(output, node).flatMap(({ unit, role }) => (role === node.role ? [unit] : []));
  const route = await routeFor(ctx, node, record && { record, source: 'own' }, {
    root,
    unitFiles,
    table: [],
    uptime: 0,
  });
  const script = `${work}/${startScriptOf(launchedRoleOf(node))}`;
  const startedAt = process ? now - process.ageMs / 1000 : (record?.settings.startedAt ?? 0);
  const fromScript = async (): Promise<Partial<Launch>> => {
    if ((changed.get(script) ?? 0) <= startedAt) return {};
    const text = await readScript(ctx, script);
    if (isCannotTell(text)) return { unread: `${script}: ${text.seen ?? text.because.en}` };
    const command = commandIn(text ?? '');
    return command ? { command, by: script } : {};
  };
  if (!('unit' in route)) {
    const runsScript =
      (route.by === 'defaults' || route.by === 'record') && (!node.start || node.start.script);
    const starter = runsScript && route.by === 'defaults' ? script : undefined;
    return { last, next: { ...last, starter, ...(runsScript && (await fromScript())) } };
  }
  const { unit } = route;
  // The files count, not what systemd has loaded: a stop can reload them.
  const text =
    unit.uid === undefined
      ? await runCheck(ctx, `${systemctl(unit, 'cat')} 2>&1; true`, 'read the unit')
      : '';
  const line = valueIn(text, 'ExecStart') ?? unit.command ?? '';
  const command = commandIn(line);
  const plain = (key: string): string | undefined => valueIn(text, key)?.match(/^[^%~]+$/)?.[0];
  const own = command && { command, by: unit.unit, cwd: plain('WorkingDirectory') ?? work };
  const found = own ?? (line.includes(posix.basename(script)) ? await fromScript() : {});
  return {
    last,
    next: {
      ...last,
      user: plain('User') ?? last.user,
      starter: /^\/[\w./+-]+(?= |$)/.exec(line)?.[0],
      unitUser: valueIn(text, 'DynamicUser') ? undefined : plain('User'),
      gap: /^Failed to .*/m.exec(text)?.[0],
      required: requiredBy(text),
      units: unitsRequiredBy(text),
      ...found,
    },
  };
}

const unchanged = (launch: Launch): { last: Launch; next: Launch } => ({ last: launch, next: launch });
