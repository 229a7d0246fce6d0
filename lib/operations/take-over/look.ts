import 'server-only';
import { db } from '@/lib/db/client';
import { AppError, findingOf } from '@/lib/errors';
import type { Finding } from '@/lib/finding';
import { withHost } from '@/lib/hosts/check-hosts';
import { forNodes } from '@/lib/hosts/node-address';
import { gatherFacts } from '@/lib/hosts/probe/gather';
import { holdPath } from '@/lib/installations/systemd-unit';
import { textOf } from '@/lib/revisions/read-files';
import type { HostConnection } from '@/lib/ssh/types';
import { apartCommand, withApart } from './apart';
import { atHost, projectFilesOf } from './apart-files';
import { clustersIn, type FoundCluster, type HostAt, type SeenHost } from './clusters';
import { configFilesOf, installationsIn } from './installations';
import { noticesOf } from './notices';
import type { Known } from './owner';
import { ownDirectory } from './places';
import { parseSight, sightCommand } from './sight';
import { markerOf, scriptsOf } from './stored';

const READ_MS = 10_000;
/** A configuration file above this is not one. */
const MOST_BYTES = 2 ** 20;

export interface Seen {
  hosts: SeenHost[];
  clusters: FoundCluster[];
  /** About hosts and processes that belong to none of the clusters. */
  findings: Finding[];
  /** Those that Deck could not look at. */
  silent: HostAt[];
  /** Further hosts of the inventory, as nodes call them. */
  others: string[];
  known: Known[];
}

async function readTexts(conn: HostConnection, paths: string[]): Promise<Record<string, string>> {
  const read = async (path: string): Promise<[string, string][]> => {
    try {
      const bytes = await conn.readFile(path, { timeoutMs: READ_MS, maxBytes: MOST_BYTES });
      return bytes ? [[path, textOf(bytes, path)]] : [];
    } catch (error) {
      if (!conn.alive) throw error;
      return [];
    }
  };
  return Object.fromEntries((await Promise.all(paths.map(read))).flat());
}

/** Gives what a host shows of clusters; changes nothing. */
export async function seeHost(conn: HostConnection, { id, name, address }: HostAt): Promise<SeenHost> {
  const { dolphindb, user, arch } = await gatherFacts(conn);
  const look = async (command: string, label: string) =>
    (await conn.exec(command, { timeoutMs: READ_MS, label })).stdout;
  const processes = withApart(dolphindb, await look(apartCommand(dolphindb), 'look at containers'));
  const installations = installationsIn(processes);
  const own = installations.flatMap((at) => [markerOf(at), holdPath(ownDirectory(at)), ...scriptsOf(at)]);
  const [files, sight] = await Promise.all([
    readTexts(conn, [...configFilesOf(installations), ...own]),
    look(sightCommand(installations), 'look at units'),
  ]);
  const seen = { id, name, address, user: user.name, processes, installations, arch, ...parseSight(sight) };
  const projects = await readTexts(conn, projectFilesOf(seen));
  return atHost({ ...seen, files: { ...files, ...projects } });
}

function silent({ name }: HostAt, error: unknown): Finding {
  return { ...findingOf(error), rule: 'TAKE-SILENT', host: name };
}

/** Looks for clusters on hosts of the inventory by their running processes, and changes nothing; a host that cannot be reached is a finding. Throws NOT-FOUND. */
export async function lookForClusters(hostIds: readonly string[]): Promise<Seen> {
  const installations = { select: { hostId: true, dir: true } };
  const [rows, known] = await Promise.all([
    db().host.findMany({ orderBy: { name: 'asc' } }),
    db().cluster.findMany({ select: { id: true, name: true, deployedAt: true, installations } }),
  ]);
  const all = rows.map((row) => ({ ...forNodes(row), name: row.name }));
  const chosen = all.filter(({ id }) => hostIds.includes(id));
  if (chosen.length < new Set(hostIds).size) {
    throw new AppError('NOT-FOUND', {
      en: 'A chosen host is no longer in the inventory.',
      zh: '所选主机已不在清单中。',
    });
  }
  const looks = await Promise.all(
    chosen.map((host) =>
      withHost(host.id, (conn) => seeHost(conn, host)).catch((error: unknown) => silent(host, error)),
    ),
  );
  const hosts = looks.filter((each): each is SeenHost => 'processes' in each);
  const clusters = clustersIn(hosts);
  const unreached = looks.filter((each): each is Finding => 'rule' in each);
  return {
    hosts,
    silent: chosen
      .filter(({ id }) => hosts.every((host) => host.id !== id))
      .map(({ id, name, address }) => ({ id, name, address })),
    clusters,
    findings: [...unreached, ...noticesOf(hosts, clusters)],
    known,
    others: all.filter((host) => !chosen.includes(host)).map(({ address }) => address),
  };
}
