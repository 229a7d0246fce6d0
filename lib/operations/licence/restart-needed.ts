// Only a run finds out that a node cannot load a licence online. The next replacement then restarts it.
import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { type LicenceTerms, sameTerms } from '@/lib/inventory/licences/terms';
import { db } from '@/lib/platform/db/client';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { SafetyRule } from '@/lib/runs/rules';
import type { LicencePrediction } from './predict';

const NAME = 'licence-restart';

interface RestartNeeded {
  terms: LicenceTerms;
  /** Absent if all nodes need it. */
  agents?: string[];
}

export const noteRestartNeeded = (runId: string, needed: RestartNeeded): Promise<void> =>
  saveObservation(runId, NAME, needed);

/** Returns the agents that refused this run's online update. */
export const refusingAgents = async (runId: string): Promise<string[]> =>
  (await observation<RestartNeeded>(runId, NAME))?.agents ?? [];

/** Corrects a prediction by what an earlier run with this licence found. */
export async function withKnownRestarts(
  clusterId: string,
  candidate: LicenceTerms,
  prediction: LicencePrediction,
): Promise<LicencePrediction> {
  const row = await db().runObservation.findFirst({
    where: { name: NAME, run: { clusterId } },
    orderBy: { run: { createdAt: 'desc' } },
  });
  const known = row?.value as RestartNeeded | undefined;
  if (!known || !sameTerms(known.terms, candidate)) return prediction;
  const reasons = [
    { en: 'An earlier run could not load this licence online', zh: '此前的任务未能在线加载该授权许可' },
  ];
  const nodes = prediction.nodes.map((node) =>
    node.way === 'online' && (known.agents?.includes(node.alias) ?? true)
      ? { ...node, way: 'restart' as const, reasons }
      : node,
  );
  return { ...prediction, nodes };
}

async function agentWarning({ runId }: { runId: string }): Promise<AppError | undefined> {
  const agents = await refusingAgents(runId);
  if (agents.length === 0) return undefined;
  return new AppError('LICENCE-AGENT-RESTART', {
    en: `These agents refused to load the licence online, and keep the old one until they restart: ${agents.join(', ')}.`,
    zh: `以下代理节点拒绝在线加载授权许可，重启前仍使用旧的授权许可：${agents.join('、')}。`,
    remedy: {
      en: 'Apply the same licence again on the Maintenance → Licence page. Deck then offers to restart these agents.',
      zh: '请在“运维 → 授权许可”页用同一授权许可再次更换，Deck 会提示重启这些代理节点。',
      targets: ['page licence'],
    },
  });
}

export const licenceRule: SafetyRule = {
  name: 'licence',
  hooks: ({ kind }) =>
    kind === 'licence'
      ? {
          after: {
            title: { en: 'No agent runs with the old licence.', zh: '没有代理节点仍在使用旧的授权许可。' },
            run: agentWarning,
          },
        }
      : undefined,
};
