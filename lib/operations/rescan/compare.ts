import 'server-only';
import type { Marker } from '@/lib/cluster/installations/marker';
import { readMarker } from '@/lib/cluster/installations/marker';
import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { runsPackage } from '@/lib/cluster/installations/sessions/version';
import { unconfirmed } from '@/lib/cluster/records/console-account';
import { type ResolvedInstallation, storedOf } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { groupLines, isGroupKey } from '@/lib/cluster/revisions/documents';
import { diffOf } from '@/lib/cluster/revisions/file-locations';
import { onHost } from '@/lib/cluster/revisions/read-files';
import { lastApplied } from '@/lib/cluster/revisions/store';
import type { DocumentDiff } from '@/lib/cluster/revisions/types';
import type { ConfigDocument } from '@/lib/core/config/document';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { sha256 } from '@/lib/core/hashes/sha256';
import { db } from '@/lib/platform/db/client';
import { type Change, layoutAfter, layoutChanges } from './layout';
import { type Scan, scanAgain } from './scan';

const READ_MS = 10_000;

/** What a scan would change in Deck's records. */
export interface Update extends NonNullable<Scan['result']> {
  after: ResolvedCluster;
  stored: ConfigDocument[];
  documents: ConfigDocument[];
  diffs: DocumentDiff[];
  changes: Change[];
  /** The installations whose marker is missing or wrong. */
  unmarked: { at: ResolvedInstallation; marker: Marker | undefined }[];
  /** The other clusters and drafts on the hosts whose address changes. */
  neighbours: { id: string; name: string }[];
  /** Equal for two scans that would store the same. */
  digest: string;
}

export interface Comparison {
  findings: Finding[];
  update?: Update;
}

async function unmarkedIn(
  { id, installations }: ResolvedCluster,
  version: string,
): Promise<Update['unmarked']> {
  const read = async (at: ResolvedInstallation) => {
    const bytes = await onHost(at.hostId, (conn) =>
      conn.readFile(ownPathsOf(at.dir).marker, { timeoutMs: READ_MS }),
    );
    return { at, marker: readMarker(String(bytes)) };
  };
  const all = await Promise.all(installations.filter((at) => !at.watchedOnly).map(read));
  return all.filter(({ marker }) => marker?.cluster.id !== id || marker.package?.version !== version);
}

async function updateOf(
  cluster: ResolvedCluster,
  stored: ConfigDocument[],
  result: NonNullable<Scan['result']>,
): Promise<Update> {
  const { found } = result;
  const after = layoutAfter(cluster, found);
  const textOf = (key: string): string => stored.find((each) => each.key === key)?.text ?? '';
  // The Raft group keeps no comments.
  const isSame = ({ key, text }: ConfigDocument): boolean =>
    after.spec.ha && isGroupKey(key)
      ? groupLines(key, text).join('\n') === groupLines(key, textOf(key)).join('\n')
      : text === textOf(key);
  const documents = found.documents.map((each) =>
    isSame(each) ? { ...each, text: textOf(each.key) } : each,
  );
  const diffs = documents
    .filter((each) => !isSame(each))
    .map(({ key, text }) => diffOf(after, key, textOf(key), text));
  const row = await db().cluster.findUniqueOrThrow({ where: { id: cluster.id }, include: { package: true } });
  const named = row.package?.version;
  const version = named && (await runsPackage(cluster.id, named, result.version)) ? named : result.version;
  const unmarked = await unmarkedIn(after, version);
  const changes: Change[] = [
    ...layoutChanges(cluster, after),
    ...(row.package?.version === version
      ? []
      : [{ what: 'version' as const, subject: 'DolphinDB', before: row.package?.version, after: version }]),
    ...unmarked.map(({ at }): Change => ({ what: 'marker', subject: `${at.address}:${at.dir}` })),
    ...[...new Set(unconfirmed(row, after.spec.nodes))].map(
      (subject): Change => ({ what: 'password', subject }),
    ),
  ];
  const moved = after.hosts.filter(({ id, address }) =>
    cluster.hosts.some((host) => host.id === id && host.address !== address),
  );
  const neighbours = await db().cluster.findMany({
    where: { id: { not: cluster.id }, hosts: { some: { hostId: { in: moved.map(({ id }) => id) } } } },
    select: { id: true, name: true },
    orderBy: { name: 'asc' },
  });
  const digest = sha256(JSON.stringify([after.hosts, after.installations.map(storedOf), documents, changes]));
  return { ...result, version, after, stored, documents, diffs, changes, unmarked, neighbours, digest };
}

/** Scans a cluster and compares it with Deck's records. Read-only. */
export async function compareWithHosts(cluster: ResolvedCluster): Promise<Comparison> {
  try {
    const { documents } = await lastApplied(cluster.id);
    const { findings, result } = await scanAgain(cluster, documents);
    return { findings, ...(result && { update: await updateOf(cluster, documents, result) }) };
  } catch (error) {
    if (!isAppError(error)) throw error;
    return { findings: [findingOf(error)] };
  }
}
