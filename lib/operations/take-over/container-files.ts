import { posix as path } from 'node:path';
import type { GroupKey } from '@/lib/cluster/revisions/documents';
import { entriesIn, removeEntry, setEntry } from '@/lib/core/config/edit';
import { parseOwnSite, siteOf } from '@/lib/core/config/site';
import type { Finding } from '@/lib/core/findings/finding';
import { lintCluster } from '@/lib/core/lint/lint';
import { withSites } from '@/lib/core/topology/change-sites-files';
import { seatOf } from '@/lib/core/topology/roles';
import type { FoundCluster, SeenHost } from './clusters';
import { configFilesOf } from './installations';

/** The files that Docker Compose reads in a project's directory. */
const PROJECT = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml', '.env'];

/** Returns the files of the projects whose containers use different paths from the host. */
export function projectFilesOf({ installations, services }: Pick<SeenHost, 'installations' | 'services'>) {
  const pids = installations.flatMap(({ apart, started }) => (apart ? started.map(({ pid }) => pid) : []));
  const projects = new Set(pids.flatMap((pid) => services[pid]?.project ?? []));
  return [...projects].flatMap((project) => PROJECT.map((name) => `${project}/${name}`));
}

type Texts = Pick<SeenHost, 'address' | 'processes' | 'installations' | 'files'>;

/** Returns a site with a container-only address replaced by the host's address. */
function siteAtHost({ address, processes }: Texts, site: string): string {
  const [own = '', ...rest] = site.split(':');
  const isOwn = processes.some(({ apart }) => apart?.addresses.includes(own));
  return isOwn ? [address, ...rest].join(':') : site;
}

export const ownSite = (text: string | undefined) =>
  parseOwnSite(entriesIn('agent.cfg', text ?? '').findLast(({ key }) => key === 'localSite')?.value ?? '');

/** Returns the sites of the agents to be removed, because a single agent starts all nodes of an address. */
export const spareSites = ({ installations, files, original = files }: Texts & Pick<SeenHost, 'original'>) =>
  installations.flatMap(({ spare = [] }) =>
    spare.flatMap(({ config }) => ownSite(original[config ?? '']) ?? []),
  );

function nodesAtHost(host: Texts & Pick<SeenHost, 'original'>, text: string): string {
  const without = spareSites(host).reduce(
    (now, site) => removeEntry('cluster.nodes', now, siteOf(site)),
    text,
  );
  return withSites('cluster.nodes', without, (site) => siteAtHost(host, site));
}

/**
 * With a single address, all replicas of a partition are on one server, which level 1 of this setting does not
 * allow.
 */
const LEVEL = 'dfsReplicaReliabilityLevel';

function ownFileAtHost(host: Texts, kind: 'controller.cfg' | 'agent.cfg', text: string): string {
  const moved = withSites(kind, text, (site) => siteAtHost(host, site));
  const hasSpare = host.installations.some(({ spare = [] }) => spare.length > 0);
  const level = entriesIn(kind, text).findLast(({ key }) => key === LEVEL)?.value;
  return hasSpare && level === '1' ? setEntry(kind, moved, LEVEL, '0') : moved;
}

/** Returns the host with the config files that it will have once its containers are recreated and all its nodes share one address. */
export function atHost<T extends Texts>(host: T): T & Pick<SeenHost, 'original'> {
  const { files, installations } = host;
  const started = installations.flatMap((at) => (at.apart ? at.started : []));
  if (started.length === 0) return host;
  const changed = started.flatMap(({ role, config = '', nodesFile = '' }) => {
    const own = files[config];
    const nodes = files[nodesFile];
    return [
      ...(own === undefined ? [] : [[config, ownFileAtHost(host, `${seatOf({ role })}.cfg`, own)]]),
      ...(nodes === undefined ? [] : [[nodesFile, nodesAtHost(host, nodes)]]),
    ];
  });
  return { ...host, files: { ...files, ...Object.fromEntries(changed) }, original: files };
}

/** Like `atHost`, for the Raft group's config files. */
export function groupAtHost(
  { installations }: FoundCluster,
  group: Record<GroupKey, string>,
): Record<GroupKey, string> {
  const hosts = new Set(installations.flatMap(({ host, at }) => (at.apart ? [host] : [])));
  const nodes = [...hosts].reduce((text, host) => nodesAtHost(host, text), group['cluster.nodes']);
  return { ...group, 'cluster.nodes': nodes };
}

/** Returns lint findings for the Compose projects that Deck will recreate. None of them blocks the take-over. */
export function projectFindings({ installations }: Pick<FoundCluster, 'installations'>): Finding[] {
  const files = installations.flatMap(({ at, host }) => {
    if (!at.apart) return [];
    const { original = {} } = host;
    return [...configFilesOf([at]), ...projectFilesOf(host)].flatMap((file) => {
      const text = original[file];
      return text !== undefined ? [[`${host.name}/${path.basename(file)}`, text] as const] : [];
    });
  });
  if (files.length === 0) return [];
  return lintCluster({ files: Object.fromEntries(files), now: new Date() }).flatMap((finding) =>
    finding.severity === 'info' ? [] : [{ ...finding, severity: 'warning' as const }],
  );
}
