// Other Linux users can read neither data nor secrets (docs/adr/096-closed-directories.md).
import type { Text } from '@/lib/core/text';
import 'server-only';
import { hasSecret } from '@/lib/cluster/permissions/secret-files';
import { probeNote, saveProbeNote } from '@/lib/cluster/records/probe-notes';
import { db } from '@/lib/platform/db/client';
import type { ActionContext } from '@/lib/runs/action';
import type { Check, Hook } from '@/lib/runs/hooks';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { SafetyRule } from '@/lib/runs/rules';
import { nodesThat, putsOn, savesConfig } from '../next-start/affected-nodes';
import { sceneOf } from '../next-start/scene';
import { closeBeforeCopy, closeBeforeSave, closeBeforeStart, closeFor } from './directories';
import { closeBeforeWrite, closeRestored } from './secrets';

/** A cluster is closed from its first deployment, or from the fix that Health offers. Others keep their modes. */
async function isClosed({ clusterId: id, runId }: ActionContext): Promise<boolean> {
  if (await probeNote(id, 'closed')) return true;
  const isFirst = { id: runId, kind: 'deploy', cluster: { deployedAt: null } };
  if ((await db().run.count({ where: isFirst })) === 0) return false;
  await saveProbeNote(id, 'closed', true);
  return true;
}

const title: Text = {
  en: 'Private files stay closed to other Linux users.',
  zh: '受保护的文件仍不可被其他 Linux 用户读取。',
};

function before(plan: Plan, step: PlanStep): Check[] {
  const { starts, puts, reinstalls } = effectsOf(step);
  if (starts.length + puts.length + reinstalls.length === 0 && !savesConfig(step)) return [];
  const run: Hook = async (ctx) => {
    const writesSecret = puts.some(({ text }) => hasSecret(text));
    const closes = await isClosed(ctx);
    if (!closes && !writesSecret) return undefined;
    const scene = await sceneOf(ctx, plan);
    if (writesSecret) await closeBeforeWrite(scene, step);
    if (!closes) return undefined;
    if (starts.length > 0) await closeBeforeStart(scene, step);
    else if (savesConfig(step)) await closeBeforeSave(scene, step);
    else await closeBeforeCopy(scene, step);
    return undefined;
  };
  return [{ title, run }];
}

/** Closes what a restore or a node has created in spite of that. */
function after(plan: Plan): Check | undefined {
  const steps = planSteps(plan);
  const started = steps.flatMap((step) => nodesThat(step, 'starts'));
  const copies = steps.filter((step) => effectsOf(step).puts.some(({ text }) => text === undefined));
  if (started.length + copies.length === 0) return undefined;
  const run: Hook = async (ctx) => {
    const closes = await isClosed(ctx);
    if (!closes && copies.length === 0) return undefined;
    const scene = await sceneOf(ctx, plan);
    await closeRestored(scene);
    const touched = scene.nodes.filter(
      ({ hostId }) => started.some((node) => node.hostId === hostId) || putsOn(hostId, copies).length > 0,
    );
    if (closes) await closeFor(scene, touched);
    return undefined;
  };
  return { title, run };
}

export const closedFilesRule: SafetyRule = {
  name: 'closed-files',
  hooks: (plan) => ({ before: (step) => before(plan, step), after: after(plan) }),
};
