// Stages that a run may go on without, such as the restore of one damaged database.
import 'server-only';
import { joinTexts } from '@/lib/core/text';
import { db } from '@/lib/platform/db/client';
import type { Plan, PlanStep } from './plan';
import { stored } from './retry-write';
import { json, moveSteps } from './store';
import type { RunError } from './view';

export async function leaveOut(runId: string, steps: PlanStep[], error: RunError): Promise<void> {
  const data = { endedAt: new Date(), error: json(error) };
  for (const { key } of steps)
    await stored(() => moveSteps(db(), { runId, key, from: ['pending'] }, 'skipped', data));
}

/** Returns the warning of a run that succeeded, led by the stages that it left out. */
export async function withLeftOut(
  runId: string,
  { stages }: Plan,
  warning?: RunError,
): Promise<RunError | undefined> {
  if (!stages.some(({ leaveOutOn }) => leaveOutOn)) return warning;
  const rows = await db().runStep.findMany({
    where: { runId, status: 'skipped' },
    orderBy: { position: 'asc' },
  });
  const left = stages.flatMap(({ key, title, leaveOutOn }) => {
    const error = rows.find((row) => row.stageKey === key && row.error)?.error as unknown as
      | RunError
      | undefined;
    return leaveOutOn && error ? { title, error } : [];
  });
  const [first] = left;
  if (!first) return warning;
  const named = {
    en: `Deck left out ${left.map(({ title }) => `“${title.en}”`).join(', ')}, and did the rest.`,
    zh: `Deck 跳过了${left.map(({ title }) => `“${title.zh}”`).join('、')}，其余部分已完成。`,
  };
  const text = joinTexts(named, first.error.text);
  return { ...first.error, text: warning ? joinTexts(text, warning.text) : text };
}
