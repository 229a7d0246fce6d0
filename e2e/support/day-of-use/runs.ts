import { db } from '@/lib/platform/db/client';
import { json } from '@/lib/runs/store';
import { storedPlan } from '@/lib/runs/stored-plan';
import { laneOf, type RunKind } from '@/lib/state/operation-table';
import { after, audit, type Day, inTurn, MINUTE_MS } from './day.ts';

const KINDS: [RunKind, en: string, zh: string][] = [
  ['table-backup', 'Back up tables', '备份库表'],
  ['configure', 'Change the configuration', '修改配置'],
  ['rolling-restart', 'Rolling restart of all nodes', '滚动重启全部节点'],
  ['backup', 'Back up metadata', '备份元数据'],
  ['restore-drill', 'Test a restore', '恢复演练'],
  ['set-online', 'Set parameters in the running nodes', '在线修改参数'],
  ['restart', 'Restart datanode2', '重启 datanode2'],
  ['verify-restore-point', 'Verify a restore point', '校验恢复点'],
];

const error = {
  code: 'SSH-LOST',
  text: { en: 'The connection to the host was lost.', zh: '与主机的连接已断开。' },
};

/**
 * Stores 40 finished runs, since `createRun` would execute them. Each borrows the deployment's first stage, which
 * stops and starts nothing.
 */
export async function seedRuns(day: Day): Promise<void> {
  const clusterId = day.cluster.id;
  const deployment = await db().run.findFirstOrThrow({ where: { clusterId, kind: 'deploy' } });
  const stages = storedPlan(deployment).stages.slice(0, 1);
  for (const [turn, startedAt] of day.times(40).entries()) {
    const [kind, en, zh] = inTurn(KINDS, turn);
    const title = { en, zh };
    const actor = day.actorOf(turn);
    // A later backup makes up for each failed one, so that nothing is left to resume.
    const status = kind === 'table-backup' && turn % 16 === 8 ? 'failed' : 'succeeded';
    const endedAt = after(startedAt, (1 + (turn % 5)) * MINUTE_MS);
    const outcome = { status, startedAt, endedAt, ...(status === 'failed' && { error }) };
    const { id: runId } = await db().run.create({
      data: {
        ...outcome,
        clusterId,
        kind,
        lane: laneOf(kind),
        plan: json({ version: 1, kind, title, stages }),
        requestedBy: actor.userName,
        requestedById: actor.userId,
        createdAt: startedAt,
      },
    });
    const steps = stages.flatMap((stage) => stage.steps.map(({ key }) => ({ key, stageKey: stage.key })));
    await db().runStep.createMany({
      data: steps.map((step, position) => ({ ...step, ...outcome, runId, position, attempt: 1 })),
    });
    const details = { runId, kind, title };
    audit(day, startedAt, actor, { action: 'run.create', outcome: 'begun', details });
    audit(day, endedAt, actor, {
      action: `run.${status}`,
      outcome: status === 'failed' ? status : 'ok',
      details,
    });
  }
}

/** Stores requests for approval that were closed without a run. Returns the id of the last. */
export async function seedRequests(day: Day): Promise<string> {
  let id = '';
  for (const [turn, createdAt] of day.times(12).entries()) {
    id = crypto.randomUUID();
    const requester = day.actorOf(turn);
    await db().changeRequest.create({
      data: {
        id,
        clusterId: day.cluster.id,
        operation: 'rolling-restart',
        title: { en: 'Rolling restart of all nodes', zh: '滚动重启全部节点' },
        state: 'withdrawn',
        reviewed: { findings: [], stages: [], diffs: [], parameters: [], disruptive: true },
        note: `CHG-${2040 + turn}`,
        requester: json(requester),
        closedBy: requester.userName,
        createdAt,
        endedAt: after(createdAt, 5 * MINUTE_MS),
        expiresAt: after(createdAt, 60 * MINUTE_MS),
      },
    });
  }
  return id;
}
