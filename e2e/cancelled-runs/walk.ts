import { expect } from 'vitest';
import { isAppError } from '@/lib/core/errors/errors';
import { nodesOf } from '@/lib/core/topology/nodes';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { findLeader } from '@/lib/protocols/dolphindb/leader';
import { getRunView } from '@/lib/runs/queries';
import { resumeRun } from '@/lib/runs/resume';
import type { RunView } from '@/lib/runs/view';
import { ended } from '@/lib/testing/runs/plans';
import { beginAccepting } from '@/lib/testing/world';
import { Cut } from './cut.ts';
import { type Outcome, write } from './table.ts';

const admin = { userId: 'u1', userName: 'anna', role: 'administrator' } as const;

/** Resumes a cancelled run as the pages do. Returns the new run, if any work remained. */
export type GoOn = (cancelled: RunView) => Promise<{ runId: string; on: Outcome['on'] } | undefined>;

/** Cancels an operation in each of its stages in turn. Each time, presses Start and then continues the operation. */
export type Walk = (title: string, begin: () => Promise<string>, goOn?: GoOn) => Promise<void>;

export async function specOf(id: string): Promise<ClusterSpec> {
  const { spec } = await db().cluster.findUniqueOrThrow({ where: { id }, select: { spec: true } });
  return ClusterSpec.parse(spec);
}

/** Requires every node that Deck knows to be online. */
async function requireWhole(clusterId: string): Promise<void> {
  const spec = await specOf(clusterId);
  const sites = nodesOf(spec, 'controller').map(({ host, port, alias }) => ({ host, port, alias }));
  const { nodes } = await findLeader(sites, { timeoutMs: 10_000 });
  const online = nodes.filter((node) => node.online).map(({ alias }) => alias);
  expect(spec.nodes.map(({ alias }) => alias).filter((alias) => !online.includes(alias))).toEqual([]);
}

/** Presses Start. Returns false if that is rejected because hosts may have binaries of two versions. */
async function started(clusterId: string, stage: string): Promise<boolean> {
  try {
    const { error } = await ended(await beginAccepting(operate('start'), { clusterId }, admin));
    expect([stage, error]).toEqual([stage, undefined]);
  } catch (error) {
    if (isAppError(error) && error.code === 'UPGRADE-UNFINISHED') return false;
    throw error;
  }
  await requireWhole(clusterId);
  return true;
}

/** Returns the `Walk` function for a cluster's operations. */
export function walkOf(clusterId: string): Walk {
  const cut = new Cut();
  return async (title, begin, goOn) => {
    const resumedOrAnew: GoOn = async ({ id }) => {
      if (!(await getRunView(id)).canResume) return { runId: await begin(), on: 'started again' };
      await resumeRun({ runId: id, actor: admin });
      return { runId: id, on: 'resumed' };
    };
    const outcomes: Outcome[] = [];
    cut.arm('first');
    let view = await ended(await begin());
    for (let at = 0; view.status === 'cancelled'; at++) {
      // The next backup removes what an interrupted one left, in extra stages.
      const stages = view.stages.filter(({ key, steps }) => steps.length > 0 && !key.includes('#'));
      const stage = stages[at]?.key ?? '';
      const start = await started(clusterId, stage);
      cut.arm(stages[at + 1]?.key);
      const next = await (goOn ?? resumedOrAnew)(view);
      outcomes.push({ stage, on: next?.on ?? 'finished', ...(!start && { held: true }) });
      if (!next) break;
      view = await ended(next.runId);
      if (view.status !== 'cancelled') expect([view.status, view.error]).toEqual(['succeeded', undefined]);
    }
    await requireWhole(clusterId);
    write({ title, outcomes });
  };
}
