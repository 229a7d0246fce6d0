import 'server-only';
import { lintContext } from '@/lib/cluster/records/lint-draft';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { auditedEdits } from '@/lib/cluster/revisions/audited-edits';
import { editedCopies } from '@/lib/cluster/revisions/copies';
import { isGroupKey } from '@/lib/cluster/revisions/documents';
import { checkDrift } from '@/lib/cluster/revisions/drift';
import { diffOf, fileLocations } from '@/lib/cluster/revisions/file-locations';
import { findingsOf } from '@/lib/cluster/revisions/findings';
import { withOverrides } from '@/lib/cluster/revisions/overrides';
import { readFiles } from '@/lib/cluster/revisions/read-files';
import { markForRestart, updateSpecFromFiles } from '@/lib/cluster/revisions/record';
import { effectOf } from '@/lib/cluster/revisions/restart-needs';
import { lastApplied, nextNumber, type StoredRevision, storeRevision } from '@/lib/cluster/revisions/store';
import type { AdoptReview } from '@/lib/cluster/revisions/types';
import { configView, forgetView } from '@/lib/cluster/revisions/view';
import type { ConfigChange, CurrentDocument } from '@/lib/core/config/document';
import { AppError } from '@/lib/core/errors/errors';
import { sha256 } from '@/lib/core/hashes/sha256';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { begin } from '../operation';
import { withDiskEdits } from './disk-edits';
import { adoptRefusal, noDrift } from './drift-refusals';
import { configure } from './operation';
import { identityRefusal } from './server-identity';

interface Asked {
  clusterId: string;
  /** Keys of config files; default: all. */
  keys?: string[] | undefined;
}

/** Returns the Raft group's files that were edited on the controllers' disks, with those edits. */
async function editedOnDisk(
  { installations }: ResolvedCluster,
  stored: StoredRevision,
  all: CurrentDocument[],
  asked: CurrentDocument[],
): Promise<ConfigChange['documents']> {
  const held = asked.filter(({ source }) => source === 'group');
  const textOf = (key: string): string => all.find((each) => each.key === key)?.text ?? '';
  const group = { 'cluster.cfg': textOf('cluster.cfg'), 'cluster.nodes': textOf('cluster.nodes') };
  const locations = fileLocations(installations).filter(({ key }) => held.some((each) => each.key === key));
  const copies = await editedCopies(stored, await readFiles(locations), group);
  return held.flatMap(({ key, text: base, hash }) => {
    const text = isGroupKey(key) ? withDiskEdits(key, base, copies) : base;
    return text === base ? [] : { key, text, baseHash: hash };
  });
}

/** Returns the stored files with the live texts, and their differences. Unreadable files keep their stored content. */
async function readDrift({ clusterId, keys }: Asked) {
  const [stored, view, cluster] = await Promise.all([
    lastApplied(clusterId),
    configView(clusterId, { fresh: true }),
    resolveCluster(clusterId),
  ]);
  const asked = view.documents.filter(
    ({ key, source }) => source !== 'stored' && (!keys || keys.includes(key)),
  );
  const toSave = await editedOnDisk(cluster, stored, view.documents, asked);
  const outcomeOf = (live: { key: string; text: string }[]) => {
    const texts = new Map(live.map(({ key, text }) => [key, text]));
    const documents = stored.documents.map((each) => ({ ...each, text: texts.get(each.key) ?? each.text }));
    const away = stored.documents.flatMap(({ key, text }) => {
      const now = texts.get(key) ?? text;
      return now === text ? [] : { diff: diffOf(cluster, key, text, now), hash: sha256(now) };
    });
    return {
      documents,
      diffs: away.map(({ diff }) => diff),
      shown: away.map(({ diff, hash }) => ({ key: diff.key, hash })),
      restart: withOverrides(effectOf(stored.documents, documents), view.overrides).restart,
    };
  };
  const whole = outcomeOf([...asked, ...toSave]);
  if (whole.diffs.length + toSave.length === 0) throw noDrift(view.documents, keys);
  const refusal =
    identityRefusal(cluster.spec, stored.documents, whole.documents) ??
    adoptRefusal(cluster.spec, stored.documents, whole.documents);
  if (refusal) throw refusal;
  const input: ConfigChange | undefined =
    toSave.length > 0 ? { clusterId, documents: toSave, note: '', restart: 'later' } : undefined;
  const inEffect = outcomeOf(asked.filter(({ key }) => !toSave.some((each) => each.key === key)));
  return { cluster, whole, inEffect, input };
}

/** Previews an adoption without changing anything. Throws like `adoptDrift`. */
export async function reviewAdoption(asked: Asked): Promise<AdoptReview> {
  const [{ cluster, whole, input }, context] = await Promise.all([
    readDrift(asked),
    lintContext(asked.clusterId),
  ]);
  const { documents, ...review } = whole;
  return { ...review, findings: findingsOf(cluster.spec, documents, context), ...(input && { input }) };
}

function driftChangedAgain(): AppError {
  return new AppError('CONFIG-DRIFT-MOVED', {
    en: 'Deck did not update its copy of the config file, because the file in the cluster changed again after you reviewed it.',
    zh: '集群中的配置文件在您预览之后又被修改，因此 Deck 未采纳该文件。',
    remedy: { en: 'Review the drift again.', zh: '请重新查看。' },
  });
}

interface Adoption extends Asked {
  note: string;
  /** Hashes of the content that the user reviewed. Any other content is not adopted. */
  shown?: { key: string; hash: string }[] | undefined;
}

type Drift = Awaited<ReturnType<typeof readDrift>>;

/** Nodes whose values differ are marked for a restart, because they may not have loaded them. */
async function record({ cluster, inEffect }: Drift, note: string, actor: Actor): Promise<number> {
  const { id: clusterId } = cluster;
  const { documents, diffs, restart } = inEffect;
  const aliases = restart.map(({ alias }) => alias);
  const revision = await db().$transaction(async (tx) => {
    const number = await nextNumber(tx, clusterId);
    const made = { clusterId, number, kind: 'adopt' as const, note, appliedAt: new Date() };
    await storeRevision(tx, { ...made, documents, changes: diffs, restart: aliases }, actor);
    await updateSpecFromFiles(tx, clusterId, documents);
    await markForRestart(tx, clusterId, number, aliases);
    await writeAudit(tx, actor, {
      action: 'config.drift-adopt',
      ...about('cluster', clusterId, cluster.name),
      details: { revision: number, documents: diffs.map(({ key }) => key) },
      change: auditedEdits(diffs),
    });
    return number;
  });
  forgetView(clusterId);
  await checkDrift(clusterId);
  return revision;
}

/**
 * Records the live content of the named files as a new revision. For edits on disk that are not in effect, it starts
 * the run that saves them through the leader. Throws CONFIG-NO-DRIFT, the CONFIG-DRIFT codes, and like `begin`.
 */
export async function adoptDrift(
  { note, shown: seen, ...asked }: Adoption,
  actor: Actor,
): Promise<{ revision: number; runId?: string }> {
  const found = await readDrift(asked);
  const { whole, inEffect, input } = found;
  const sameAs = (hash: string, key: string) => seen?.some((each) => each.key === key && each.hash === hash);
  const { shown } = whole;
  if (seen && !(seen.length === shown.length && shown.every(({ key, hash }) => sameAs(hash, key))))
    throw driftChangedAgain();
  if (!input) return { revision: await record(found, note, actor) };
  if (inEffect.diffs.length > 0) await record(found, note, actor);
  const runId = await begin(configure, { ...input, note }, { accepted: [] }, actor);
  const { number } = await db().configRevision.findFirstOrThrow({
    where: { runId },
    select: { number: true },
  });
  return { revision: number, runId };
}
