// Decides whether a node that a run has stopped would start as it last ran.
import 'server-only';
import { dequal } from 'dequal';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { hostOf, runCheck } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { afresh } from '@/lib/core/async/answers';
import { quote } from '@/lib/core/commands/quote';
import { parseToken } from '@/lib/core/findings/consent';
import { steadyNow } from '@/lib/platform/db/steady-clock';
import { acceptedFor } from '@/lib/runs/accepted';
import type { PlanStep } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';
import { effectiveSettings, type Sources } from '../next-start/sources';

/** The user accepted these changes only for the planned start, so they still prevent a start after a failure. */
const CHANGES = /^(START-(DATA-\w+|LINK-MISSING|OTHER-BINARY)|CONTAINER-(IMAGE|SETTINGS))$/;

async function hasAcceptedChange(runId: string, node: NodeArgs): Promise<boolean> {
  return (await acceptedFor(runId))
    .map(parseToken)
    .some(
      ({ rule, subject }) => CHANGES.test(rule) && [node.alias, node.address].includes(subject.at(-1) ?? ''),
    );
}

/** Config files are left out, because a change to them need not concern this node. */
function changesFiles(step: PlanStep, { hostId }: NodeArgs): boolean {
  const { puts, replaces, installs, moves, empties, rewinds } = effectsOf(step);
  if (rewinds || puts.some((put) => put.text === undefined && (put.hostId ?? step.hostId) === hostId))
    return true;
  return step.hostId === hostId && [replaces, installs, moves, empties].flat().length > 0;
}

/** `since` is in seconds on the host's clock. The guards compare a container's image. */
async function hasNewBinaries({ ctx }: Sources, node: NodeArgs, since: number): Promise<boolean> {
  if (node.project) return false;
  const { binary, programs } = pathsOf(node);
  const command = `stat -L -c %Z -- ${quote(binary)} ${quote(programs)}/*.so 2>/dev/null; true`;
  const times = await runCheck(await hostOf(ctx, node.hostId), command, `inspect ${programs}`);
  return times.split('\n').some((time) => Number(time) > since);
}

async function hasEditedConfig(sources: Sources, node: NodeArgs, since: number): Promise<boolean> {
  const [file] = await sources.configOf(node, []);
  if (!file || file.unread) return true;
  const isOwnHost = file.key !== 'cluster.cfg' || sources.soleController?.hostId === node.hostId;
  if (isOwnHost && ((await sources.scan(node)).changed.get(file.path) ?? since) < since) return false;
  const known = (await lastApplied(sources.cluster.id)).documents.find(({ key }) => key === file.key);
  return !dequal(effectiveSettings(node, file.text, []), effectiveSettings(node, known?.text, []));
}

/** `began` is when the node's last process started, in steady time. `begun` are the steps that the run has begun. */
export async function isUnchanged(
  sources: Sources,
  node: NodeArgs,
  began: number,
  begun: PlanStep[],
): Promise<boolean> {
  const { runId, clusterId } = sources.ctx;
  if (begun.some((step) => changesFiles(step, node)) || (await hasAcceptedChange(runId, node))) return false;
  const marks = await restartMarks(clusterId);
  if (marks.some(({ alias, since }) => alias === node.alias && Date.parse(since) > began)) return false;
  const remote = await hostOf(sources.ctx, node.hostId);
  const clock = await afresh(() => runCheck(remote, 'date +%s', 'read the clock'));
  const since = Number(clock) + 1 - (steadyNow().getTime() - began) / 1000;
  return !(await hasNewBinaries(sources, node, since)) && !(await hasEditedConfig(sources, node, since));
}
