// Compares the time zones of a cluster's nodes, and of the hosts that a plan installs nodes on.

import { CheckHostArgs } from '@/lib/cluster/installations/args';
import { hasDefaults, templateFor } from '@/lib/cluster/installations/launch/records';
import { variableOf } from '@/lib/cluster/installations/launch/settings';
import { launchStore } from '@/lib/cluster/installations/launch/store';
import {
  type NodeZone,
  offsetCommand,
  parseOffsets,
  timeZoneFindings,
  unreadZoneFindings,
} from '@/lib/cluster/installations/launch/time-zones';
import { hostOf, querying, runCheck } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { shell } from '@/lib/core/commands/quote';
import { asCannotTell } from '@/lib/core/errors/errors';
import { isCannotTell } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { isLaunched } from '@/lib/core/topology/roles';
import type { PreflightContext } from '@/lib/runs/action';
import type { PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { stepsBefore } from './plan-position';
import { runningOf } from './running';

const installedBy = ({ action, args }: PlanStep): NodeArgs[] =>
  action === 'check-host' ? CheckHostArgs.shape.nodes.parse(args.nodes) : [];

async function runningZones(ctx: PreflightContext, hostId: string, nodes: NodeArgs[]): Promise<NodeZone[]> {
  const running = await runningOf(ctx, nodes);
  const commands = running.map(({ node, process }) => offsetCommand(process.pid, Boolean(node.project)));
  const command = [...commands, 'true'].join('\n');
  const output = await runCheck(await hostOf(ctx, hostId), command, 'read time zones').catch(asCannotTell);
  if (isCannotTell(output))
    return running.map(({ node }) => ({ alias: node.alias, offset: undefined, why: output.because.en }));
  const offsets = parseOffsets(output);
  return running.map(({ node, process }) => ({ alias: node.alias, offset: offsets[process.pid] }));
}

/** A new node gets the environment of an existing one, or else that of its service, container or login. */
async function comingZone(ctx: PreflightContext, node: NodeArgs): Promise<NodeZone> {
  const { record } = (node.project ? undefined : await templateFor(ctx, node)) ?? {};
  const inherited = record && !hasDefaults(record) ? record.settings : undefined;
  const zone = inherited && variableOf(inherited, 'TZ');
  const hasService = planSteps(ctx.plan).some((step) =>
    effectsOf(step).services.some(({ alias }) => alias === node.alias),
  );
  const usual = inherited || hasService || node.project ? 'unset TZ' : ':';
  const { conn } = await hostOf(ctx, node.hostId);
  const command = `${zone === undefined ? usual : shell`export TZ=${zone}`}; printf 'offset\\t0\\t%s\\n' "$(date +%:z)"`;
  const { stdout } = await conn.exec(command, querying(ctx, 'read the time zone'));
  return { alias: node.address, offset: parseOffsets(stdout)[0], why: 'date printed no offset' };
}

/** Returns the findings once per plan: at its first step that checks a new host or stops a node. */
export async function timeZonePreflight(ctx: PreflightContext): Promise<Finding[]> {
  const compares = (step: PlanStep): boolean =>
    installedBy(step).length > 0 || effectsOf(step).stops.length > 0;
  // It is only a warning, so a run that has started does not check again.
  if (ctx.runId || stepsBefore(ctx).some(compares)) return [];
  const steps = planSteps(ctx.plan);
  const coming = steps.flatMap(installedBy).filter(isLaunched);
  const stored = await launchStore().nodes(ctx.clusterId);
  const nodes = stored.filter(({ project }) => !project || coming.length > 0);
  const touched = new Set(steps.map(({ hostId }) => hostId));
  // A host that does not respond is left out. A review must not wait for a dead one that the plan does not need.
  const inTime = (hostId: string, read: Promise<NodeZone[]>): Promise<NodeZone[]> =>
    Promise.race([
      read.catch(() => []),
      new Promise<[]>((resolve) => setTimeout(resolve, touched.has(hostId) ? 10_000 : 3000, []).unref()),
    ]);
  const zones = await Promise.all([
    ...[...groupBy(nodes, ({ hostId }) => hostId)].map(([id, own]) => inTime(id, runningZones(ctx, id, own))),
    ...[...groupBy(coming, ({ hostId }) => hostId)].map(([id, [node]]) =>
      inTime(id, Promise.all([comingZone(ctx, node)])),
    ),
  ]);
  return [...timeZoneFindings(zones.flat()), ...unreadZoneFindings(zones.flat())];
}
