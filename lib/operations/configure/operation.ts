import 'server-only';
import { nodesIn } from '@/lib/cluster/records/layout';
import { lintContext } from '@/lib/cluster/records/lint-draft';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { conflictOf } from '@/lib/cluster/revisions/conflicts';
import { documentOf, groupLines, groupText, isGroupKey } from '@/lib/cluster/revisions/documents';
import { diffOf, fileLocations } from '@/lib/cluster/revisions/file-locations';
import { existingAt, findingsOf, newErrors } from '@/lib/cluster/revisions/findings';
import { keptEdits } from '@/lib/cluster/revisions/hand-edits';
import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import { withOverrides } from '@/lib/cluster/revisions/overrides';
import { readFiles } from '@/lib/cluster/revisions/read-files';
import { effectOf, withoutOnline } from '@/lib/cluster/revisions/restart-needs';
import { lastApplied, nextNumber, storeRevision } from '@/lib/cluster/revisions/store';
import type { ConfigReview, ConfigView } from '@/lib/cluster/revisions/types';
import { configView } from '@/lib/cluster/revisions/view';
import type { ConfigChange, ConfigDocument } from '@/lib/core/config/document';
import { keepingLayout } from '@/lib/core/config/layout';
import { withHidden } from '@/lib/core/config/secret-values';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { counted } from '@/lib/core/text';
import { usedDirectories } from '@/lib/operations/shared/used-directories';
import { db } from '@/lib/platform/db/client';
import { to } from '@/lib/runs/result';
import type { ReviewContext } from '@/lib/runs/review-context';
import type { Case, Operation } from '../operation';
import { configureActions } from './actions';
import { holdsOwnData, moveOffers } from './changed-paths';
import { lossyLines, overriddenFindings, unresolvedMasks, unwritableFinding } from './findings';
import { safeOffers } from './live-offers';
import { type DocumentChange, type FileChange, onlineStages, writeStages } from './plan';
import { describeRevision } from './record-revision';
import { gatherRestartFacts, type RestartFacts, restartOperationFor } from './restart';
import { ChangeInput } from './schemas';
import { identityRefusal } from './server-identity';

export interface Facts {
  /** Number of the revision that the change creates. */
  number: number;
  view: ConfigView;
  /** The last applied files, so that drift in other files is not adopted by accident. */
  stored: ConfigDocument[];
  changes: DocumentChange[];
  copies: FileChange[];
  review: ConfigReview;
  /** Errors that the current configuration does not have. */
  errors: Finding[];
  /** Nodes that still run with the old values after everything is written. */
  marked: string[];
  /** Nodes to restart at the end, with their restart facts. */
  rolling?: RestartFacts;
  /** Questions about new data directories that hold files. */
  used?: Finding[];
}
type ConfigCase = Case<ConfigChange, Facts>;

/** The Raft group stores neither comments nor blank lines, so they are removed from its config files. */
const asWritten = ({ spec }: ResolvedCluster, key: string, text: string) =>
  spec.ha && isGroupKey(key) ? groupText(key, groupLines(key, text)) : text;

const withChanges = (documents: readonly ConfigDocument[], changes: DocumentChange[]) =>
  documents.map(({ key, text }) =>
    documentOf(key, changes.find((change) => change.key === key)?.text ?? text),
  );

async function readDocuments(cluster: ResolvedCluster, view: ConfigView, request: ConfigChange) {
  const found = await Promise.all(
    view.documents.map(async (now) => {
      const { key, kind, text: base } = now;
      const edit = request.documents.find((document) => document.key === key);
      if (!edit) return {};
      const wanted = { ...edit, text: withHidden(kind, edit.text, base) };
      const conflict = await conflictOf(cluster.id, now, wanted);
      const text = conflict?.merged ?? wanted.text;
      return { conflict, change: { key, base, text: text === base ? base : asWritten(cluster, key, text) } };
    }),
  );
  return {
    conflicts: found.flatMap(({ conflict }) => conflict ?? []),
    changes: found.flatMap(({ change }) => (change && change.text !== change.base ? [change] : [])),
  };
}

/** Returns the hosts' copies of Raft-owned files that differ from the stored version. */
async function staleCopies(
  { installations, spec }: ResolvedCluster,
  stored: ConfigDocument[],
  keys: string[] = [],
): Promise<FileChange[]> {
  const locations = fileLocations(installations).filter(
    ({ key }) => spec.ha && isGroupKey(key) && keys.includes(key),
  );
  return (await readFiles(locations)).flatMap(({ text: base, ...location }) => {
    const wanted = stored.find(({ key }) => key === location.key);
    if (base === undefined || !wanted) return [];
    const text = keepingLayout(wanted.kind, base, wanted.text);
    return base === text ? [] : [{ ...location, base, text }];
  });
}

export async function gatherConfigFacts(
  cluster: ResolvedCluster,
  request: ConfigChange,
  context: ReviewContext,
): Promise<Facts> {
  const { id, spec } = cluster;
  const [view, lint, { documents: stored }] = await Promise.all([
    configView(id, { fresh: true }),
    lintContext(id),
    lastApplied(id),
  ]);
  const { conflicts, changes } = await readDocuments(cluster, view, request);
  const after = withChanges(view.documents, changes);
  const encoded = after.map((document, index) => ({
    ...document,
    encoding: view.documents[index]?.encoding,
  }));
  const findings = findingsOf(spec, encoded, lint);
  const offered = withOverrides(effectOf(view.documents, after), view.overrides);
  const effect =
    request.online === 'auto' ? { ...offered, online: await safeOffers(cluster, offered.online) } : offered;
  const needs = request.online ? withoutOnline(effect) : effect.restart;
  const aliases = request.restart === 'rolling' ? needs.map(({ alias }) => alias) : [];
  const before = findingsOf(spec, view.documents, lint);
  const errors = newErrors(before, findings);
  const next = errors.length === 0 && nextSpec(spec, after);
  const nodes = cluster.installations.flatMap(nodesIn);
  const moves = await moveOffers(cluster, changes);
  const clusterCfg = changes.find(({ key }) => key === 'cluster.cfg')?.text;
  return {
    used: next
      ? await usedDirectories({ id, spec: next.spec }, nodes, spec, (node, dir) =>
          holdsOwnData(cluster, changes, node, dir),
        )
      : [],
    number: await nextNumber(db(), id),
    view,
    stored,
    changes,
    copies: await staleCopies(cluster, stored, request.copies),
    review: {
      findings,
      existing: existingAt(before, findings),
      diffs: changes.map(({ key, base, text }) => diffOf(cluster, key, base, text)),
      restart: needs,
      online: effect.online,
      conflicts,
      overridden: effect.overridden,
      ...(moves.length > 0 && { moves }),
    },
    errors,
    marked: effect.restart.map(({ alias }) => alias),
    rolling: await gatherRestartFacts(cluster, aliases, { context, clusterCfg }),
  };
}

function validate({ facts, ...opCase }: ConfigCase): Finding[] {
  const { view, changes, copies, review, errors, rolling } = facts;
  const unknown = opCase.input.documents.filter(({ key }) => !view.documents.some((now) => now.key === key));
  const unwritable = view.documents.filter(
    ({ key, source }) => source === 'stored' && changes.some((change) => change.key === key),
  );
  const seen = errors
    .map(
      ({ rule, alias, file, message }) => `${[rule, alias ?? file].filter(Boolean).join(' ')}: ${message.en}`,
    )
    .join('\n');
  const [error] = errors;
  const input = { clusterId: opCase.cluster.id, aliases: rolling?.aliases };
  const refusal = identityRefusal(opCase.cluster.spec, facts.stored, changes);
  return [
    ...(refusal ? [findingOf(refusal)] : []),
    ...unknown.map(({ key }) =>
      finding.error('CONFIG-NO-DOCUMENT', {
        en: `The cluster has no config file "${key}".`,
        zh: `该集群没有配置文件“${key}”。`,
        remedy: {
          en: 'Load the current configuration, and make your change again.',
          zh: '请重新获取当前配置，再进行修改。',
        },
      }),
    ),
    ...review.conflicts.map(({ key }) =>
      finding.error('CONFIG-CONFLICT', {
        en: `${key} was changed by someone else while you were editing it.`,
        zh: `${key} 在本次编辑开始后已被他人修改。`,
        remedy: {
          en: 'Review the other person’s changes and merge them with yours.',
          zh: '请查看对方的修改，并与您的修改合并。',
        },
      }),
    ),
    ...unwritable.map((document) => unwritableFinding(document, opCase.cluster.spec.ha)),
    ...(error
      ? [
          finding.error('CONFIG-FINDINGS', {
            en: `The change introduces ${counted(errors.length, 'error')}: ${error.message.en}`,
            zh: `此修改会引入 ${errors.length} 个错误：${error.message.zh}`,
            seen,
          }),
        ]
      : []),
    ...(changes.length + copies.length === 0
      ? [
          finding.error('CONFIG-UNCHANGED', {
            en: 'Your edits do not change any config file.',
            zh: '此修改不会改变任何配置文件。',
          }),
        ]
      : []),
    ...(facts.used ?? []),
    ...changes.flatMap(unresolvedMasks),
    ...overriddenFindings(review.overridden),
    ...(opCase.cluster.spec.ha ? changes.filter(({ key }) => isGroupKey(key)).flatMap(lossyLines) : []),
    ...(rolling
      ? restartOperationFor(opCase.cluster).validate({ ...opCase, input, facts: rolling.seen })
      : []),
  ];
}

function plan({ facts, ...opCase }: ConfigCase) {
  const { cluster, id, at, input } = opCase;
  const { number, changes, copies, review, marked, rolling } = facts;
  const context = contextOf(cluster);
  const revision = { id, number };
  // Data and compute nodes take enableHTTPS from the agent that starts them.
  const agentsFirst = review.restart.some(({ names }) => names.includes('enableHTTPS'));
  const again = { clusterId: cluster.id, aliases: rolling?.aliases, agentsFirst };
  const waiting = new Set(review.restart.map(({ alias }) => alias));
  const online = input.online ? marked.filter((alias) => !waiting.has(alias)) : [];
  return [
    ...writeStages({ context, ha: cluster.spec.ha, revision, changes, copies, restart: marked, online, at }),
    ...onlineStages(context, input.online ? review.online : []),
    ...(rolling ? restartOperationFor(cluster).plan({ ...opCase, input: again, facts: rolling.seen }) : []),
  ];
}

/** Writes and verifies config files, sets values on running nodes, then restarts the affected nodes if requested. */
export const configure: Operation<ConfigChange, Facts, ConfigReview> = {
  kind: 'configure',
  policy: { effect: 'change', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: { en: 'Change parameters in config files', zh: '修改配置文件中的参数' },
    notes:
      'Get the config files from `/clusters/{clusterId}/config`, which returns a `hash` for each file. For each file that you change, send its `key`, the whole new `text`, and its `hash` as `baseHash`. Parameters of data and compute nodes are in `cluster.cfg`. If you send `***` for a secret, its current value is not changed. With `restart: "rolling"`, the run restarts the affected nodes one at a time. With `online: true`, the run also sets values on running nodes where DolphinDB allows that. With `online: "auto"`, it skips the values that a node cannot take safely. A standalone server has only `dolphindb.cfg:ALIAS`, and `restart: "rolling"` restarts it with downtime.',
  },
  example: {
    documents: [{ key: 'cluster.cfg', text: 'maxMemSize=32\nworkerNum=8\n', baseHash: '0'.repeat(64) }],
    restart: 'rolling',
  },
  outcome: {
    changes: { en: 'The configuration is saved as a new revision.', zh: '配置保存为新的修订。' },
    back: {
      en: 'Revert to the previous revision. Nodes that have loaded the change may need a restart.',
      zh: '恢复到上一个修订。已加载本次变更的节点可能需要重启。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The configuration is saved.', zh: '配置已保存。' },
    links: [to.revisions],
    describe: describeRevision,
  },
  family: 'configure',
  actions: configureActions,
  input: ChangeInput,
  title: ({ cluster: { name }, facts: { number } }) => ({
    en: `Configure ${name}: revision ${number}`,
    zh: `修改 ${name} 的配置：修订 ${number}`,
  }),
  gatherFacts: gatherConfigFacts,
  nextConfig: ({ facts }) => facts.changes,
  validate,
  plan,
  show: ({ facts }) => facts.review,
  async record(tx, { id, cluster, input, facts }, run) {
    const { number, view, stored, changes, review } = facts;
    const present = new Map([...view.documents, ...stored].map((document) => [document.key, document]));
    const revision = {
      id,
      clusterId: cluster.id,
      number,
      kind: input.revertOf === undefined ? ('change' as const) : ('revert' as const),
      documents: withChanges([...present.values()], changes),
      changes: review.diffs.map((diff) => {
        const adopted = changes.flatMap(({ key, base, text }) =>
          key === diff.key ? keptEdits(stored, { key, text: base }, text) : [],
        );
        return adopted.length > 0 ? { ...diff, adopted } : diff;
      }),
      restart: review.restart.map(({ alias }) => alias),
      note: input.note,
      revertOf: input.revertOf,
      runId: run.id,
    };
    await storeRevision(tx, revision, run.actor);
  },
};
