import 'server-only';
import { nodesIn } from '@/lib/cluster/records/layout';
import { type ResolvedCluster, resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import type { CurrentDocument } from '@/lib/core/config/document';
import { cannotTellOf } from '@/lib/core/findings/cannot-tell';
import { textWithRemedy } from '@/lib/core/remedies/remedies';
import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import { documentOf, GROUP_KEYS, type GroupKey } from './documents';
import { ownedFiles } from './file-locations';
import { rememberText } from './known-texts';
import { rememberRead } from './last-read';
import { nextSpec } from './next-spec';
import { readFiles } from './read-files';
import { readGroup } from './read-group';
import { readOverrides } from './read-overrides';
import { failUnappliedRevisions, lastApplied } from './store';
import type { ConfigView } from './types';

const reading = () => singleton('config-views', () => new Map<string, Promise<ConfigView>>());

/** Call after a change, so that later callers do not share a read that began before it. */
export function forgetView(clusterId: string): void {
  reading().delete(clusterId);
}

type Read = Pick<CurrentDocument, 'source' | 'problem' | 'encoding'> & { text?: string };

async function groupDocuments(
  cluster: ResolvedCluster,
  keys: readonly GroupKey[] = GROUP_KEYS,
): Promise<Map<string, Read>> {
  if (!cluster.spec.ha) return new Map();
  try {
    const { texts, problem } = await readGroup(cluster, keys);
    return new Map(
      keys.map((key) => [key, { source: 'group', text: texts[key], ...(problem && { problem }) }]),
    );
  } catch (error) {
    // A file that Deck cannot read must not keep users from editing the other one.
    if (cannotTellOf(error) && keys.length > 1)
      return new Map(
        (await Promise.all(keys.map((key) => groupDocuments(cluster, [key])))).flatMap((each) => [...each]),
      );
    const problem = textWithRemedy(error);
    return new Map(keys.map((key) => [key, { source: 'stored', problem }]));
  }
}

async function fileDocuments(cluster: ResolvedCluster): Promise<Map<string, Read>> {
  const files = await readFiles(ownedFiles(cluster.installations, cluster.spec.ha));
  return new Map(
    files.map(({ key, text, encoding, problem }): [string, Read] =>
      text === undefined
        ? [key, { source: 'stored', ...(problem && { problem }) }]
        : [key, { source: 'file', text, encoding }],
    ),
  );
}

const lost: Text = { en: 'Deck has no stored copy of this config file.', zh: 'Deck 没有保存过该配置文件。' };

async function read(clusterId: string): Promise<ConfigView> {
  await failUnappliedRevisions(clusterId);
  const [stored, cluster] = await Promise.all([lastApplied(clusterId), resolveCluster(clusterId)]);
  const [overrides, ...parts] = await Promise.all([
    readOverrides(cluster.installations.flatMap(nodesIn)),
    groupDocuments(cluster),
    fileDocuments(cluster),
  ]);
  const before = new Map(stored.documents.map(({ key, text }) => [key, text]));
  const documents = parts
    .flatMap((part) => [...part])
    .map(([key, { text, source, problem, encoding }]): CurrentDocument => {
      const known = text ?? before.get(key) ?? '';
      const why = problem ?? (text === undefined && !before.has(key) ? lost : undefined);
      return {
        ...documentOf(key, known),
        source,
        hash: rememberText(known),
        ...(encoding && { encoding }),
        ...(why && { problem: why }),
      };
    });
  rememberRead(stored, documents);
  const spec = nextSpec(cluster.spec, documents)?.spec ?? cluster.spec;
  return { clusterId, revision: stored.number, documents, nodes: spec.nodes, ha: cluster.spec.ha, overrides };
}

/**
 * Returns the current content of every config file: cluster.cfg and cluster.nodes from the leader of a
 * high-availability cluster, all others from the hosts. An unreadable file is returned as last stored, with the
 * reason. Joins a read in progress unless `fresh`. Throws NOT-FOUND and CONFIG-NOT-DEPLOYED.
 */
export function configView(clusterId: string, { fresh = false } = {}): Promise<ConfigView> {
  const shared = reading().get(clusterId);
  if (shared && !fresh) return shared;
  const view = read(clusterId).finally(() => {
    if (reading().get(clusterId) === view) forgetView(clusterId);
  });
  reading().set(clusterId, view);
  return view;
}
