import { type Access, can } from '@/lib/core/access/access';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { tablePath } from '@/lib/workspace/data/address';
import { CLUSTER_ACTIONS, DECK_ACTIONS, START_STOP } from './actions';
import { type Searchable, score, termsOf } from './match';
import { type ClusterScope, offered, type Page } from './page';
import { CLUSTER_SECTIONS, DECK_SECTIONS } from './pages';
import { parametersNamed } from './parameters';
import {
  HIT_KINDS,
  type Hit,
  type HitKind,
  type Inventory,
  type Matches,
  type SearchedCluster,
} from './types';

const PER_KIND = 8;
/** Less than any difference between two scores, so it only breaks ties. */
const CURRENT_CLUSTER_BONUS = 0.5;

interface Candidate extends Searchable {
  kind: HitKind;
  /** It is listed before anything is typed. */
  suggested?: boolean;
  /** It is listed only if nothing else matches, so that "datanode" lists nodes without parameters. */
  isGuess?: boolean;
  /** Only the few candidates that are shown need a title and an address. */
  hit: () => Omit<Hit, 'kind'>;
}

type Cluster = SearchedCluster & ClusterScope;

const verbatim = (name: string): Text => ({ en: name, zh: name });
const termsOfPage = ({ label, words }: Page): Searchable => ({ names: [label.en, label.zh], words });

function* pagesAndActions(access: Access, cluster?: Cluster): Generator<Candidate> {
  const detail = cluster?.name ?? '';
  const context = cluster && `${detail} cluster 集群`;
  for (const { label: group, pages } of cluster ? CLUSTER_SECTIONS : DECK_SECTIONS)
    for (const [at, { label, words, path }] of offered(pages, access, cluster).entries()) {
      const title =
        pages.length > 1 ? { en: `${group.en} › ${label.en}`, zh: `${group.zh} › ${label.zh}` } : label;
      yield {
        kind: 'page',
        names: [label.en, label.zh, ...(at === 0 ? [group.en, group.zh] : [])],
        words: `${words} ${group.en} ${group.zh}`,
        context,
        suggested: at === 0,
        hit: () => ({ title, detail, href: path }),
      };
    }
  for (const action of offered(cluster ? CLUSTER_ACTIONS : DECK_ACTIONS, access, cluster))
    yield {
      kind: 'action',
      ...termsOfPage(action),
      context,
      hit: () => ({ title: action.label, detail, href: action.path }),
    };
}

function* startAndStop(terms: string[], access: Access, cluster: Cluster): Generator<Candidate> {
  for (const action of offered(START_STOP, access, cluster)) {
    const { label, path } = action;
    const verb = termsOfPage(action);
    const others = terms.filter((term) => score([term], verb) === 0);
    if (others.length === terms.length) continue;
    const titled = (name: string) => ({ en: `${label.en} ${name}…`, zh: `${label.zh} ${name}…` });
    yield {
      kind: 'action',
      ...verb,
      context: `${cluster.name} all cluster server 全部 集群`,
      hit: () => ({ title: titled(cluster.name), detail: '', href: path }),
    };
    // A verb alone would list every node.
    for (const { alias } of cluster.nodes)
      if (others.some((term) => `${alias.toLowerCase()} node 节点`.includes(term)))
        yield {
          kind: 'action',
          ...verb,
          context: `${alias} ${cluster.name} node 节点`,
          hit: () => ({
            title: titled(alias),
            detail: cluster.name,
            href: `${path}&node=${encodeURIComponent(alias)}`,
          }),
        };
  }
}

function* inCluster(terms: string[], access: Access, cluster: Cluster): Generator<Candidate> {
  const { id, name } = cluster;
  const href = `/clusters/${id}`;
  yield {
    kind: 'cluster',
    names: [name],
    context: 'cluster 集群',
    suggested: true,
    hit: () => ({ title: verbatim(name), detail: '', href }),
  };
  if (!cluster.deployed) return;
  yield* pagesAndActions(access, cluster);
  yield* startAndStop(terms, access, cluster);
  for (const { alias, host, port } of cluster.nodes)
    yield {
      kind: 'node',
      names: [alias],
      words: `${host} ${host}:${port} ${port}`,
      context: `${name} node 节点`,
      hit: () => ({
        title: verbatim(alias),
        detail: `${name} · ${host}:${port}`,
        href: `${href}?node=${encodeURIComponent(alias)}`,
      }),
    };
  for (const { name: parameter, lowerName, file, path } of parametersNamed(
    terms,
    cluster.capabilities.controllers,
  ))
    yield {
      kind: 'parameter',
      names: [parameter],
      isGuess: !terms.includes(lowerName),
      context: `${name} ${file} parameter set change edit 参数 修改`,
      hit: () => ({ title: verbatim(parameter), detail: `${name} · ${file}`, href: href + path }),
    };
  for (const { path: database, tables } of cluster.databases)
    for (const table of tables)
      yield {
        kind: 'table',
        names: [table, `${database}/${table}`],
        context: `${name} table 表`,
        hit: () => ({
          title: verbatim(table),
          detail: `${name} · ${database}`,
          href: tablePath(id, { database, name: table }),
        }),
      };
}

function* inDeck(access: Access, hosts: Inventory['hosts']): Generator<Candidate> {
  yield* pagesAndActions(access);
  for (const { id, name, address } of hosts)
    yield {
      kind: 'host',
      names: [name, address],
      context: 'host 主机',
      hit: () => ({ title: verbatim(name), detail: name === address ? '' : address, href: `/hosts/${id}` }),
    };
}

/** Returns the best matches of each kind, best first. `current` is the id of the cluster whose page is open. */
export function find(
  query: string,
  { clusters, hosts }: Inventory,
  access: Access,
  current?: string,
): Matches {
  const terms = termsOf(query);
  const found: { candidate: Candidate; points: number; order: number }[] = [];
  const collect = (candidates: Iterable<Candidate>, bonus: number) => {
    for (const candidate of candidates) {
      const points = terms.length > 0 ? score(terms, candidate) : Number(candidate.suggested ?? false);
      if (points > 0)
        found.push({ candidate, points: points + bonus, order: HIT_KINDS.indexOf(candidate.kind) });
    }
  };
  collect(inDeck(access, hosts), 0);
  for (const cluster of clusters.filter(({ id }) => can(access, 'viewer', id)))
    collect(
      inCluster(terms, access, { ...cluster, capabilities: capabilitiesOf(cluster) }),
      cluster.id === current ? CURRENT_CLUSTER_BONUS : 0,
    );
  found.sort((a, b) => b.points - a.points || a.order - b.order);
  const sure = found.filter(({ candidate }) => !candidate.isGuess);
  const listed = sure.length > 0 ? sure : found;
  const counts = new Map<HitKind, number>();
  const hits = listed.flatMap(({ candidate: { kind, hit } }) => {
    const before = counts.get(kind) ?? 0;
    counts.set(kind, before + 1);
    return before < PER_KIND ? [{ kind, ...hit() }] : [];
  });
  return { hits, more: terms.length > 0 ? listed.length - hits.length : 0 };
}
