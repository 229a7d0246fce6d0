import 'server-only';
import { finding } from '@/lib/core/findings/make-finding';
import { noRollback } from '@/lib/operations/review/words';
import { to } from '@/lib/runs/result';
import type { Operation } from '../operation';
import { type VersionDoubt, versionDoubts, versionFindings } from './checks/final-versions';
import { getUpgrade } from './queries';
import { changeUpgrade } from './record';
import { OfUpgrade } from './schemas';
import { recordStage } from './steps';

type Facts = Awaited<ReturnType<typeof getUpgrade>> & { doubts: VersionDoubt[] };

/** Finalizes an upgrade, after which it cannot be rolled back. Its backup is kept. */
export const finalize: Operation<OfUpgrade, Facts> = {
  kind: 'upgrade-finalize',
  policy: { effect: 'none', resumeAfter: [] },
  help: {
    summary: { en: 'Finalize an upgrade', zh: '确认完成升级' },
    notes: '`upgradeId` defaults to the open upgrade.',
  },
  example: {},
  outcome: {
    changes: { en: 'The upgrade becomes final. Its backup stays.', zh: '确认升级完成，其备份仍保留。' },
    back: noRollback,
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The upgrade is finalized.', zh: '升级已确认完成。' }, links: [to.overview] },
  family: 'none',
  input: OfUpgrade,
  title: ({ cluster: { name }, facts: { view } }) => ({
    en: `Finalize the upgrade of ${name} to ${view.to}`,
    zh: `确认完成 ${name} 的升级（目标版本 ${view.to}）`,
  }),
  async gatherFacts(cluster, input, { state }) {
    const known = await getUpgrade(input, 'finalize');
    return { ...known, doubts: await versionDoubts(cluster, state, known.upgrade.toVersion) };
  },
  validate: ({ facts: { view, doubts } }) => [
    ...versionFindings(doubts, view.to),
    finding.info('UPGRADE-FINALIZE', {
      en: `You will no longer be able to roll back to ${view.from}.`,
      zh: `此后将无法回退到 ${view.from}。`,
      why: { en: 'The backup is kept until you delete it.', zh: '备份会保留，直到手动删除。' },
    }),
  ],
  plan: ({ input }) => [recordStage(input.upgradeId, 'finalized')],
  record: (tx, { facts }, { actor }) => changeUpgrade(tx, facts.upgrade, { endedBy: actor.userName }),
};
