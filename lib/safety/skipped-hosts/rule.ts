import 'server-only';
import { recordBackupType } from '@/lib/cluster/backup-files/args';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { SkippedNote } from '@/lib/cluster/records/probe-notes';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { skippedWorkOf, updateSkippedWork } from '@/lib/cluster/records/skipped-work';
import { hostsSkippedBy } from '@/lib/cluster/rollout/note-skipped';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { SafetyRule } from '@/lib/runs/rules';

/** Returns what is left of a host's part after a plan. `present` are the host's nodes now. */
function leftOf(note: SkippedNote, plan: Plan, present: string[], licenceId: string | null): SkippedNote[] {
  const { hostId, operation, input } = note;
  if (present.length === 0) return [];
  if (operation === 'backup') {
    const places = stepsOf(plan, recordBackupType).flatMap(({ args }) => args.places);
    return places.some((place) => place.hostId === hostId) ? [] : [note];
  }
  if (operation === 'licence') {
    const isDone = plan.kind === 'licence' && !hostsSkippedBy(plan).includes(hostId);
    return isDone || input.licenceId !== licenceId ? [] : [note];
  }
  const effects = planSteps(plan).map(effectsOf);
  // The cluster is no longer meant to be stopped.
  if (operation === 'stop' && effects.some(({ starts }) => starts.length > 0)) return [];
  const settled = new Set(effects.flatMap(({ starts, stops }) => [...starts, ...stops]));
  const aliases = (input.aliases as string[]).filter(
    (alias) => present.includes(alias) && !settled.has(alias),
  );
  return aliases.length > 0 ? [{ ...note, input: { ...input, aliases } }] : [];
}

/** Forgets skipped work once any run has done or superseded it. */
export const skippedWorkRule: SafetyRule = {
  name: 'skipped-work',
  hooks: (plan) => ({
    after: {
      title: null,
      async run({ clusterId }) {
        if ((await skippedWorkOf(clusterId)).size === 0) return undefined;
        const nodes = (await resolveCluster(clusterId)).installations.flatMap(nodesIn);
        const { licenceId } = await db().cluster.findUniqueOrThrow({
          where: { id: clusterId },
          select: { licenceId: true },
        });
        const aliasesOn = (id: string): string[] =>
          nodes.flatMap(({ hostId, alias }) => (hostId === id ? alias : []));
        await updateSkippedWork(clusterId, (notes) =>
          notes.flatMap((note) => leftOf(note, plan, aliasesOn(note.hostId), licenceId)),
        );
        return undefined;
      },
    },
  }),
};
