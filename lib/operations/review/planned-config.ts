import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { documentOf } from '@/lib/cluster/revisions/documents';
import { ownedFiles } from '@/lib/cluster/revisions/file-locations';
import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import { recordSetupType } from '@/lib/cluster/rollout/node-change-args';
import type { ConfigDocument } from '@/lib/core/config/document';
import { changedSpec } from '@/lib/core/topology/change-nodes';
import { changedDocuments } from '@/lib/core/topology/change-nodes-files';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { argsOf, isStepOf } from '@/lib/runs/find-steps';
import type { PlanStep } from '@/lib/runs/plan';
import { effectsOf } from '@/lib/runs/registry';

/** The layout and the config files that a plan leaves. */
export interface PlannedConfig {
  spec: ClusterSpec;
  documents: ConfigDocument[];
}

/** Returns the config files that steps write, by key. */
export function writtenTexts(
  { installations, spec }: ResolvedCluster,
  steps: PlanStep[],
): Map<string, string> {
  const keys = new Map(ownedFiles(installations, spec.ha).map((at) => [`${at.hostId}:${at.path}`, at.key]));
  const texts = new Map<string, string>();
  for (const step of steps) {
    const { saves, puts } = effectsOf(step);
    for (const { key, text } of saves) texts.set(key, text);
    for (const { hostId = step.hostId, path, text } of puts) {
      const key = keys.get(`${hostId}:${path}`);
      if (key && text !== undefined) texts.set(key, text);
    }
  }
  return texts;
}

/** Applies steps to a cluster's config files. Returns the same `documents` if they stay. Pure. */
export function plannedConfigOf(
  cluster: ResolvedCluster,
  documents: ConfigDocument[],
  steps: PlanStep[],
): PlannedConfig {
  const { spec } = cluster;
  const record = steps.findLast((step) => isStepOf(step, recordSetupType));
  if (record) {
    const { wish, undoes, rehearsal } = argsOf(record, recordSetupType);
    if (undoes !== undefined || rehearsal) return { spec, documents };
    return { spec: changedSpec(spec, wish), documents: changedDocuments(documents, spec, wish) };
  }
  const texts = writtenTexts(cluster, steps);
  if (texts.size === 0) return { spec, documents };
  const after = documents.map((each) => ({
    ...each,
    ...documentOf(each.key, texts.get(each.key) ?? each.text),
  }));
  return { spec: nextSpec(spec, after)?.spec ?? spec, documents: after };
}
