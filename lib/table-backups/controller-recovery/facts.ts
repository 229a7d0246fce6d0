import { CHECK_MS } from '@/lib/cluster/installations/remote';
import { joiningAccount } from '@/lib/cluster/installations/sessions/confirm-account';
import { controllersOf, dataHoldersOf, nodesIn } from '@/lib/cluster/records/layout';
import type { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { lastApplied } from '@/lib/cluster/revisions/store';
import { closeAfter } from '@/lib/core/async/closing';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import type { Finding } from '@/lib/core/findings/finding';
import { forbids } from '@/lib/core/findings/finding';
import { losesMajority } from '@/lib/core/topology/change-nodes-gone';
import { isWorker } from '@/lib/core/topology/nodes';
import { holdsData } from '@/lib/core/topology/roles';
import { targetFor } from '@/lib/inventory/hosts/target';
import { plannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { inheritedOptions } from '@/lib/operations/deploy/options/deployed';
import { installedVersion } from '@/lib/operations/metadata-backup/paths';
import { findHost, gatherReinstall } from '@/lib/operations/rebuild/reinstall-facts';
import { isKeyDir } from '@/lib/operations/rebuild/remains';
import { hostFindings, joiningHosts } from '@/lib/operations/scaling/joining';
import { peerFindings, unreachableIn } from '@/lib/operations/scaling/presence';
import type { JoiningHost } from '@/lib/operations/scaling/schemas';
import { db } from '@/lib/platform/db/client';
import { connectHost } from '@/lib/protocols/ssh/connect';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { stepsOf } from '@/lib/runs/find-steps';
import { MINUTE } from '@/lib/runs/steps';
import { olderPasswordFindings } from '@/lib/safety/rewind/older-password';
import type { ClusterState } from '@/lib/state/types';
import type { Connector } from '@/lib/table-backups/offsite-storage/open-store';
import { restoreBeside } from '@/lib/table-backups/restore/load-tables';
import {
  directoryProblems,
  hasSeveral,
  hostSilent,
  metadataThere,
  movedEarlier,
  noMajority,
  notSpare,
  othersSilent,
} from './findings';
import { mayReturn, stillRunning } from './former-nodes';
import { emptyNodes, mayHoldAll } from './losses';
import { findCopy, isCurrent, reasonOf } from './metadata-copy';
import { unfinishedRecovery } from './reader';
import { changeFor, recovered } from './record';
import { directoriesByAlias, hasFiles, lastSeen, savedIn } from './remains';
import { fromTableBackups } from './table-sources';
import type { Recovery, RecoveryFacts, RecoveryInput } from './types';

const REVIEW_MS = 5 * MINUTE;

/** Tries each host once, so that a lost one costs one timeout, however many backups it held. */
class Hosts implements Connector {
  readonly signal = AbortSignal.timeout(REVIEW_MS);
  private withoutUser = '';
  private readonly tried = new Map<string, Promise<HostConnection>>();

  readonly connect = (hostId: string): Promise<HostConnection> => {
    const attempt = this.tried.get(hostId) ?? this.open(hostId);
    this.tried.set(hostId, attempt);
    return attempt;
  };

  private async open(hostId: string): Promise<HostConnection> {
    const target = {
      ...(await targetFor(hostId)),
      ...(hostId === this.withoutUser && { workAs: undefined }),
    };
    return connectHost(target, { timeoutMs: CHECK_MS, signal: this.signal });
  }

  /** A new system lacks the dedicated user, so Deck reads as its login there. */
  async readAsLogin(hostId: string): Promise<void> {
    (await this.tried.get(hostId)?.catch(() => undefined))?.close();
    this.tried.delete(hostId);
    this.withoutUser = hostId;
  }

  close(): void {
    for (const attempt of this.tried.values())
      attempt.then(
        (conn) => conn.close(),
        () => undefined,
      );
  }
}

async function spareFindings(cluster: ResolvedCluster, spare: JoiningHost): Promise<Finding[]> {
  const { package: pkg } = await db().cluster.findUniqueOrThrow({
    where: { id: cluster.id },
    select: { package: true },
  });
  return hostFindings(cluster, changeFor(cluster, spare), [spare], pkg ? plannedPackage(pkg) : undefined);
}

async function inspect(
  connector: Hosts,
  cluster: ResolvedCluster,
  input: RecoveryInput,
  old: NodeArgs,
  spare: JoiningHost | undefined,
): Promise<RecoveryFacts> {
  const { id } = cluster;
  const own = cluster.installations.flatMap(nodesIn).filter(({ hostId }) => hostId === old.hostId);
  const earlier = await unfinishedRecovery(id);
  const [running, failure] = await Promise.all([
    stillRunning(spare ? own : earlier ? [] : [old]),
    connector
      .connect(old.hostId)
      .then((conn) => conn.exec('true', { timeoutMs: CHECK_MS }))
      .then(() => '', reasonOf),
  ]);
  if (running.length > 0) return { findings: running };
  const peers = spare || failure ? await peerFindings(cluster, [old.address]) : [];
  if (peers.some(forbids)) return { findings: peers };
  if (!spare && isNoResponse(failure)) return { findings: [hostSilent(old.address)] };

  const stored = (await lastApplied(id)).documents;
  const moved = recovered(cluster, stored, { spare, rebuilds: false });
  const { controller } = moved;
  const reinstall = await gatherReinstall(moved.after, controller.hostId);
  const findings = [...reinstall.findings, ...(spare ? await spareFindings(cluster, spare) : [])];
  if (findings.some(forbids)) return { findings };

  if (reinstall.host?.addsUser) await connector.readAsLogin(controller.hostId);
  const directories = await directoriesByAlias(moved);
  const holders: NodeArgs[] = [];
  // A standalone server's chunks are of no use without its own metadata.
  for (const node of dataHoldersOf(moved.after).filter(isWorker)) {
    const isLost =
      reinstall.lost.some(
        (each) =>
          each.alias === node.alias && each.directories.some((dir) => dir.essential && !isKeyDir(dir)),
      ) ||
      (spare && node.hostId === spare.id);
    if (!isLost && (await hasFiles(connector, node, directories, 'volumes'))) holders.push(node);
  }
  const survivors = holders.map(({ alias }) => alias);
  const unusable: string[] = [];
  const copy = await findCopy(connector, input, controller, unusable);
  const keepsRows = input.from === 'metadata';
  const fits =
    keepsRows &&
    !earlier &&
    copy?.items.some(
      ({ kind, path, entries }) =>
        kind === 'dfsMeta' &&
        entries.length > 0 &&
        directories[controller.alias]?.some((dir) => dir.path === path),
    ) &&
    !mayHoldAll(cluster.spec, emptyNodes({ ...moved, survivors })) &&
    (await isCurrent(connector, copy, holders));
  const rebuilds = keepsRows && !fits && !holdsData(controller);
  const result = recovered(cluster, stored, { spare, rebuilds });
  const hasKeys =
    reinstall.installations.some((each) => each.hasKeys) ||
    !!copy?.items.some(
      ({ kind, alias = old.alias, entries }) => kind === 'keys' && alias === old.alias && entries.length > 0,
    );
  const withJobs = (hasKeys ? own : cluster.spec.nodes).map(({ alias }) => alias);
  const known = await lastSeen(id, withJobs);
  const version = /^[\d.]*/.exec(await installedVersion(id))?.[0] ?? '';
  const recovery: Recovery = {
    ...result,
    directories,
    survivors,
    copy,
    rebuilds,
    hasKeys,
    unusable,
    reinstall: { ...reinstall, documents: result.documents },
    prepared: await inheritedOptions(cluster, moved.after, spare ? own : []),
    former: spare ? own : [],
    formerResponds: !failure,
    account: await joiningAccount(cluster, changeFor(cluster, spare).add),
    ...(await fromTableBackups(connector, input, { known, version, unusable })),
    known,
    saved: await savedIn(id, copy),
    version,
    repeats: earlier !== undefined,
  };
  if (spare) findings.push(...(failure ? peers : []), mayReturn(own));
  if (!(spare && failure) && !earlier && (await hasFiles(connector, old, directories, 'dfsMetaDir')))
    findings.push(metadataThere(old));
  if (keepsRows && earlier && stepsOf(earlier, restoreBeside).length > 0) findings.push(movedEarlier);
  if (copy) findings.push(...(await olderPasswordFindings(id, new Date(copy.backup.createdAt))));
  return { recovery, findings: [...findings, ...(await directoryProblems(recovery, input.directory))] };
}

export async function gatherRecovery(
  cluster: ResolvedCluster,
  input: RecoveryInput,
  state: ClusterState,
): Promise<RecoveryFacts> {
  const away = unreachableIn(state);
  const [old] = controllersOf(cluster);
  if (!old || cluster.spec.ha)
    return { findings: [losesMajority(cluster.spec, away) ? noMajority(away) : hasSeveral] };
  const others = away.filter((address) => address !== old.address);
  if (others.length > 0) return { findings: [othersSilent(others)] };
  const { host } = input;
  const isSame = !host || (await findHost(cluster, host))?.id === old.hostId;
  const spare = isSame
    ? undefined
    : (await joiningHosts(cluster)).find(({ id, name, address }) => [id, name, address].includes(host));
  if (!isSame && !spare) return { findings: [notSpare(host)] };
  return closeAfter(new Hosts(), (hosts) => inspect(hosts, cluster, input, old, spare));
}
