import { nextSpec } from '@/lib/cluster/revisions/next-spec';
import type { ConfigDocument, CurrentDocument } from '@/lib/core/config/document';
import { parseNodes } from '@/lib/core/config/nodes-file';
import { AppError } from '@/lib/core/errors/errors';
import type { Remedy } from '@/lib/core/text';
import { otherNodes } from '@/lib/core/topology/change-nodes-restore';
import type { ClusterSpec } from '@/lib/core/topology/spec';

type Documents = readonly ConfigDocument[];

const textOf = (documents: Documents, key: string) =>
  documents.find((document) => document.key === key)?.text ?? '';

/** Returns the rows of the node list whose hosts are not in the cluster. */
function rowsElsewhere({ hosts }: ClusterSpec, documents: Documents): { host: string; raw: string }[] {
  const known = new Set(hosts.map(({ address }) => address));
  return parseNodes(textOf(documents, 'cluster.nodes')).rows.flatMap(({ site, raw }) =>
    site && !known.has(site.host) ? [{ host: site.host, raw }] : [],
  );
}

const removeOrAdd: Remedy = {
  en: 'Some nodes are on a host that has not been added to this cluster in Deck. If a change in Maintenance → Scaling was interrupted, resume or revert it there. If another tool added the nodes, you can remove them with that tool. To keep the nodes, or to follow a changed address, make sure that the host is on the Hosts page and choose “Scan again…” on the cluster’s Overview.',
  zh: '部分节点所在的主机未在 Deck 中加入该集群。若是节点变更中断所致，请在“运维 → 扩缩容”中继续执行或撤回该变更。若这些节点由其他工具添加，可用该工具将其移除；如需保留，或主机地址已变更，请确认该主机已在“主机”页中，再在集群的概览页选择“重新扫描…”。',
  targets: ['operation rescan', 'page hosts', 'page scaling'],
};

/** Returns the error for "no drift" in the named files (default: all), or for files that could not be read. */
export function noDrift(
  documents: readonly Pick<CurrentDocument, 'key' | 'source' | 'problem'>[],
  keys?: readonly string[],
): AppError {
  const asked = documents.filter(({ key }) => !keys || keys.includes(key));
  const unread = asked.filter(({ source, problem }) => source === 'stored' && problem);
  if (unread.length > 0) return unreadable(unread);
  return new AppError('CONFIG-NO-DRIFT', {
    en: 'The cluster’s config files now match the copies stored in Deck, so there are no differences to resolve.',
    zh: '集群当前的配置已与 Deck 保存的一致，无需处理。',
  });
}

function unreadable(unread: readonly Pick<CurrentDocument, 'key' | 'problem'>[]): AppError {
  const keys = unread.map(({ key }) => key);
  const [{ problem } = {}] = unread;
  return new AppError('CONFIG-DRIFT-UNREAD', {
    en: `Deck cannot read ${keys.join(', ')}, so it cannot detect or undo changes made outside Deck. ${problem?.en ?? ''}`,
    zh: `无法读取 ${keys.join('、')}，因此无法比对或同步。${problem?.zh ?? ''}`,
  });
}

/** Rejects restoring a list with different nodes, which would bypass the checks of processes, replicas and agents in Scaling. */
export function restoreRefusal(
  spec: ClusterSpec,
  stored: Documents,
  present: Documents,
): AppError | undefined {
  const wanted = textOf(stored, 'cluster.nodes');
  const now = textOf(present, 'cluster.nodes');
  // A list without rows is damaged, not a deliberate change.
  if (parseNodes(now).rows.length === 0 || !otherNodes(wanted, now)) return undefined;
  const elsewhere = rowsElsewhere(spec, present);
  return new AppError('CONFIG-DRIFT-NODES', {
    en: 'The cluster’s node list differs from the list stored in Deck. Deck will not overwrite the cluster’s list, because that would add or remove nodes without any safety checks.',
    zh: '集群的节点列表与 Deck 保存的不同。Deck 不会覆盖集群的节点列表，因为这样会在未经安全检查的情况下增减节点。',
    remedy:
      elsewhere.length > 0
        ? removeOrAdd
        : {
            en: 'Click “Adopt” to save the cluster’s node list in Deck. Then add or remove nodes in Maintenance → Scaling.',
            zh: '请点击“采纳”，将集群的节点列表保存到 Deck，再在“运维 → 扩缩容”中添加或移除节点。',
            targets: ['POST /clusters/{clusterId}/config/drift/adopt', 'page scaling'],
          },
    ...(elsewhere.length > 0 && { seen: elsewhere.map(({ raw }) => raw).join('\n') }),
  });
}

/**
 * Returns an error if the config files cannot be adopted: the inventory can represent the stored files but not the
 * new ones, so no page could manage their nodes.
 */
export function adoptRefusal(spec: ClusterSpec, stored: Documents, after: Documents): AppError | undefined {
  if (nextSpec(spec, after) || !nextSpec(spec, stored)) return undefined;
  const elsewhere = rowsElsewhere(spec, after);
  if (elsewhere.length === 0)
    return new AppError('CONFIG-DRIFT-UNREADABLE', {
      en: 'Deck cannot update its stored copy of the config files, because it cannot parse the node list in the cluster’s current files.',
      zh: 'Deck 无法解析这些配置文件中的节点列表，因此无法采纳。',
      seen: textOf(after, 'cluster.nodes'),
      remedy: {
        en: 'Correct the node list, then click “Check now” on the Drift page.',
        zh: '请更正节点列表，然后在“配置漂移”页点击“立即比对”。',
        targets: ['POST /clusters/{clusterId}/config/drift/check'],
      },
    });
  const hosts = [...new Set(elsewhere.map(({ host }) => host))];
  return new AppError('CONFIG-DRIFT-HOST', {
    en: `Deck cannot adopt the cluster’s node list, because it includes nodes on ${hosts.join(', ')}. Deck does not manage those hosts as part of this cluster, so it would be unable to monitor or remove those nodes.`,
    zh: `集群的节点列表包含尚未在 Deck 中加入该集群的主机：${hosts.join('、')}。Deck 无法监控或移除这些主机上的节点，因此不能采纳该列表。`,
    seen: elsewhere.map(({ raw }) => raw).join('\n'),
    remedy: removeOrAdd,
  });
}
