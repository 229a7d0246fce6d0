import type { LaunchCommands } from '@/lib/cluster/records/launch-decision';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { HostContext } from '@/lib/runs/action';
import { unitName } from '../process/systemd-unit';
import { briefly } from '../remote';
import { type HostView, loginOf } from './inspect';
import { canBeOwnUnit, runsOthers, type Supervised, serversIn, type UnitFacts } from './launcher';
import type { UnitName } from './process-table';
import { decisionOn, hasDefaults, type Template } from './records';
import { describeScheduling, parseScheduling, schedulingCommand } from './scheduling';
import { type LaunchRecord, launchStore } from './store';
import { knowsProgram } from './supervisor';
import { unitFacts } from './units';

/** How a node will be started. */
export type Route =
  | { by: 'commands'; commands: LaunchCommands }
  | { by: 'unit'; unit: UnitFacts; view: HostView }
  /** Its unit is running something else, so the node is started from its record inside the unit's cgroup. */
  | { by: 'join'; unit: UnitFacts; view: HostView }
  | { by: 'supervisor'; program: Supervised }
  | { by: 'record'; template: Template }
  | { by: 'defaults' };

/** The recorded unit comes first, then Deck's own and those written since. Without a record, any unit that runs the node will do. */
function unitsFor(node: NodeArgs, own: LaunchRecord | undefined, view: HostView): UnitName[] {
  const stored = node.start?.unit ? [node.start.unit] : [];
  const takesOver = (unit: string) =>
    view.root && (unit === unitName(node) || !own?.unitFiles?.includes(unit));
  const names = own ? view.unitFiles.filter(takesOver) : [...view.unitFiles, ...stored];
  return [
    ...(own?.launcher.kind === 'unit' ? [own.launcher] : []),
    ...names.filter(canBeOwnUnit).map((unit) => ({ unit })),
  ];
}

/** True if starting the unit would also start a node that was moved off this host or removed. */
async function startsDeparted(ctx: HostContext, node: NodeArgs, { unit }: UnitName): Promise<boolean> {
  const store = launchStore();
  for (const record of await store.records(ctx.clusterId)) {
    const { alias, hostId, launcher } = record;
    const isSibling =
      hostId === node.hostId && alias !== node.alias && launcher.kind === 'unit' && launcher.unit === unit;
    // A node that replaced the other one in the installation is started by the same line of the unit.
    const isReplaced = record.role === node.role && record.dir === node.dir;
    if (isSibling && !isReplaced && !(await store.staysOnHost(ctx, record))) return true;
  }
  return false;
}

/** True if a user pinned or reprioritised a process after Deck had started it with the login's defaults. */
async function wasTuned(ctx: HostContext, { settings }: LaunchRecord): Promise<boolean> {
  const recorded = describeScheduling(settings.scheduling ?? {});
  if (recorded.length === 0) return false;
  const { stdout } = await ctx.conn.exec(schedulingCommand('$$'), briefly(ctx, 'check the login'));
  const usual = describeScheduling(parseScheduling(stdout));
  return recorded.some((setting) => !usual.includes(setting));
}

/** Decides how to start a node, from its record and from what exists on the host now. Changes nothing. */
export async function routeFor(
  ctx: HostContext,
  node: NodeArgs,
  template: Template | undefined,
  view: HostView,
): Promise<Route> {
  const { commands } = await decisionOn(ctx, node);
  if (commands) return { by: 'commands', commands };
  const own = template?.source === 'own' ? template.record : undefined;
  if (own?.launcher.kind === 'supervisor' && (await knowsProgram(ctx, own.launcher)))
    return { by: 'supervisor', program: own.launcher };
  for (const name of unitsFor(node, own, view)) {
    const unit = await unitFacts(ctx, name);
    if (!unit.loaded) continue;
    const busy =
      serversIn(view.table, unit).length > 0 || (unit.active === 'active' && runsOthers(view.table, unit));
    if (!busy && (await startsDeparted(ctx, node, unit))) continue;
    return { by: busy ? 'join' : 'unit', unit, view };
  }
  if (!template) return { by: 'defaults' };
  if (!hasDefaults(template.record)) return { by: 'record', template };
  const otherUser = own && own.settings.uid !== (await loginOf(ctx)).uid;
  return otherUser || (own && (await wasTuned(ctx, own))) ? { by: 'record', template } : { by: 'defaults' };
}
