import { setTimeout as sleep } from 'node:timers/promises';
import { examineIntent, type Intent } from '@/lib/change-control/intent';
import { tokensOf } from '@/lib/core/findings/consent';
import { forbids, isQuestion } from '@/lib/core/findings/finding';
import { db } from '@/lib/platform/db/client';
import { ended } from '@/lib/testing/runs/plans';
import { admin, logOf } from '@/lib/testing/world';
import type { Model } from '../lifecycle-model/model';

/** Notes each stage as it starts. Only the test's own deadline ends the wait. */
async function follow(runId: string, model: Model): Promise<void> {
  let last: string | undefined;
  while (await db().run.count({ where: { id: runId, status: { in: ['queued', 'running'] } } })) {
    const step = await db().runStep.findFirst({ where: { runId, status: 'running' } });
    if (step && step.stageKey !== last) model.note(`  stage ${step.stageKey}`);
    last = step?.stageKey ?? last;
    await sleep(1000);
  }
}

/** Reviews an operation, confirms what it asks, and runs it. Throws unless it succeeds without a resume. */
export async function runOnce(intent: Intent, model: Model): Promise<void> {
  const subject = await examineIntent(intent, admin);
  const { findings, word } = subject.review;
  for (const each of findings) {
    const line = `${each.rule}: ${each.message.en} ${each.seen ?? ''}`;
    if (forbids(each)) throw new Error(`Deck refused. ${line}`);
    if (isQuestion(each)) model.note(`  confirmed ${line.slice(0, 200)}`);
  }
  await subject.requireConsent({ accepted: tokensOf(findings), word }, admin);
  const runId = await subject.start(admin, {}, async () => {});
  await follow(runId, model);
  const { status, error } = await ended(runId);
  for (const { text } of await db().runLog.findMany({ where: { runId, stream: 'err' }, take: 20 }))
    model.note(`  logged: ${text.slice(0, 300)}`);
  if (status === 'succeeded') return;
  model.note((await logOf(runId)).split('\n').slice(-25).join('\n'));
  throw new Error(`The run is ${status}. ${error?.code}: ${error?.text.en} ${error?.seen ?? ''}`);
}
