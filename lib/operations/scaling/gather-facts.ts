import type { ServiceState } from '@/lib/cluster/installations/process/systemd-host';
import type { SshMove } from '@/lib/cluster/rollout/node-change-args';
import { statusAfterElection } from '@/lib/cluster/rollout/status-snapshot';
import { losesMajority, majorityLost } from '@/lib/core/topology/change-nodes-gone';
import { inheritedOptions } from '@/lib/operations/deploy/options/deployed';
import type { PreparedHost } from '@/lib/operations/deploy/options/stages';
import type { SurveyedHost } from '@/lib/operations/deploy/options/survey';
import { type BackupDirectories, backupDirectoriesOf } from '@/lib/operations/shared/backup-directories';
import { usedDirectories } from '@/lib/operations/shared/used-directories';
import type { LeaderView } from '@/lib/protocols/dolphindb/leader';
import type { PlanStep } from '@/lib/runs/plan';
import type { ReviewContext } from '@/lib/runs/review-context';
import { knownLinks } from '@/lib/safety/next-start/known-links';
import { requireCapability } from '@/lib/state/refusals/layout';
import { repairLinks } from '../container-repair/links';
import { lostHosts } from './lost-hosts';
import { type Move, movesOf, weigh } from './moves';
import { outdatedServices } from './outdated-services';
import { goneForGood, leftOut, peerFindings, unreachableIn } from './presence';
import { providedHosts, withoutProvided } from './provided-directories';
import type { NewSites } from './site-hosts';
import { changedCluster } from './target-cluster';
import 'server-only';
import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import { type JoiningAccount, joiningAccount } from '@/lib/cluster/installations/sessions/confirm-account';
import { nodesIn, type StoredInstallation, storedOf } from '@/lib/cluster/records/layout';
import { type LintContext, lintContext } from '@/lib/cluster/records/lint-draft';
import { readClaims } from '@/lib/cluster/records/read-claims';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configView } from '@/lib/cluster/revisions/view';
import { readWorkloads } from '@/lib/cluster/workloads/read';
import type { Workload } from '@/lib/cluster/workloads/types';
import type { ConfigDocument, CurrentDocument } from '@/lib/core/config/document';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { changeMethod, movedNodes, type NodeChange } from '@/lib/core/topology/change-nodes';
import { changeFindings } from '@/lib/core/topology/change-nodes-findings';
import type { NodesRestore } from '@/lib/core/topology/change-nodes-restore';
import type { ClusterSpec, Role } from '@/lib/core/topology/spec';
import { type PlannedPackage, plannedPackage } from '@/lib/inventory/packages/to-plan-package';
import type { Survey } from '@/lib/operations/custom-files/survey';
import { locateParts } from '@/lib/operations/metadata-backup/paths';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { tableBackupFindings } from './backup-findings';
import { surveyCustomFiles } from './custom-files';
import { controllerFindings, lintFindings, listFindings, restartFindings } from './findings';
import { type HaFacts, haFacts, offlineFindings } from './high-availability';
import { hostFindings, joiningHosts } from './joining';
import { goneWithRemedies } from './removed-nodes';
import { replicaFindings } from './replicas';
import { backOf } from './restore-revision';
import type { StartedMove } from './revert-move';
import type { JoiningHost, SetupInput } from './schemas';
import { planRevert } from './unfinished-change';

/** The facts gathered for a node change. */
export interface SetupFacts {
  /** The current cluster or, for a revert, the cluster as the interrupted change would have left it. */
  cluster: ResolvedCluster;
  nodeChange: NodeChange;
  /** Its current config files. */
  documents: ConfigDocument[];
  /** Inventory hosts that will join. */
  joining: { id: string; address: string }[];
  /** The hosts of arriving nodes, if they inherit options of the deployment. */
  prepared?: PreparedHost[];
  /** Hosts on which root creates the installation directories. */
  provided?: SurveyedHost[];
  backupDirs?: BackupDirectories[];
  /** The package for joining hosts. */
  package?: PlannedPackage;
  licence?: { id: string; sha256: string };
  /** Alias of the leader. */
  leader?: string;
  /** Aliases of the nodes that the leader reports as running. */
  online?: string[] | undefined;
  /** Addresses of unresponsive hosts that have nodes to remove, or without which an unfinished change ends. */
  silent: string[];
  findings: Finding[];
  /** Where the nodes were before the change that is being reverted. */
  earlier?: StoredInstallation[];
  /** Nodes that move to another host. */
  moves: Move[];
  /** Plugins, modules and scripts for the installations that receive nodes. */
  customFiles?: Survey[];
  /** Set if moved nodes return to their old hosts. */
  home?: StartedMove | undefined;
  /** Where backups go. */
  baseDir?: string;
  /** Where the nodes keep their metadata, if the change backs it up. */
  located?: BackupItem[];
  /** When restoring a revision's nodes: the parts of that revision that are not restored. */
  left?: NodesRestore['left'];
  account?: JoiningAccount;
  /** Set if all controllers are being replaced. */
  ha?: HaFacts;
  /** Set if the Raft group of a halted run stays. */
  finish?: { of: string; isCompared: boolean };
  outdatedServices?: ServiceState[];
  /** What lives on the nodes that leave or move. */
  works?: Workload[];
  /** Set if nodes only get other ports or addresses. */
  inPlace?: SiteFacts;
  /** The SSH addresses that follow those of the nodes. */
  ssh?: SshMove[];
}

/** The further facts of a change in place. */
export interface SiteFacts {
  /** The layout that the change starts from. In a revert, Deck may not have recorded it. */
  from: ClusterSpec;
  /** The Raft group gets the new list from its leader or its files, or the old one from the backup of these steps. */
  group?: 'save' | 'files' | PlanStep[] | undefined;
  /** The reverted run changed no file and no list. */
  isUntouched?: boolean;
  /** The addresses that their hosts no longer have. With any, the contents cannot be counted first. */
  lost?: string[];
  sites: NewSites[];
  /** Of the servers, for the backup. */
  version?: string | undefined;
}

const RANK: Record<Role, number> = { single: 0, controller: 0, agent: 1, datanode: 2, computenode: 2 };

/** Orders new rows as the leader receives them: agents before their nodes. */
const inOrder = ({ hosts, add, remove, settings, ha }: NodeChange): NodeChange => ({
  hosts,
  add: [...add].sort((a, b) => RANK[a.role] - RANK[b.role]),
  remove,
  ...(settings && { settings }),
  ...(ha !== undefined && { ha }),
});

/**
 * Gathers the facts for a node change. Hosts are checked only if nothing else blocks it. Throws like `configView`,
 * `backOf`, `planRevert` and `joiningAccount`.
 */
export async function gatherFacts(
  known: ResolvedCluster,
  input: SetupInput,
  context: ReviewContext,
): Promise<SetupFacts> {
  requireCapability(known.spec, 'scaling');
  const undoing = input.undoes === undefined ? undefined : await planRevert(known, input.undoes);
  const cluster = undoing?.cluster ?? known;
  const { id, spec } = cluster;
  // First, to give an election time: the host that was lost may have had the leader.
  const { documents } = await configView(id, { fresh: true });
  const [live, candidates, claims, lint] = await Promise.all([
    statusAfterElection(cluster, context),
    joiningHosts(cluster),
    readClaims(id),
    lintContext(id),
  ]);
  const back = await backOf(input, { cluster, documents, candidates });
  const nodeChange = inOrder(undoing?.nodeChange ?? back?.nodeChange ?? input);
  // Nodes of a reverted change were never in service.
  const inService = live.nodes.filter(
    ({ online, alias }) => online && !(undoing && nodeChange.remove.includes(alias)),
  );
  const online = live.leader ? inService.map(({ alias }) => alias) : undefined;
  const { package: stored, licence } = lint.cluster;
  const pkg = stored ? plannedPackage(stored) : undefined;
  const facts = {
    cluster,
    nodeChange,
    documents,
    joining: candidates.filter(({ address }) => nodeChange.hosts.some((host) => host.address === address)),
    package: pkg,
    // An image includes its own licence.
    licence: licence ? { id: licence.id, sha256: licence.sha256 } : pkg?.image && { id: '', sha256: '' },
    leader: live.leader?.alias,
    online,
    silent: [],
    findings: changeFindings(spec, nodeChange, { maxNodes: licence?.maxNodes, claims }),
    moves: [],
    earlier: undoing && known.installations.map(storedOf),
    left: back?.left,
    ha: await haFacts(cluster, nodeChange, input.undoes),
  };
  const home = undoing?.home;
  if (home?.untouched) return { ...facts, home };
  const declared = undoing ? await goneForGood(known) : [];
  const away = undoing ? declared : unreachableIn(context.state);
  if ((undoing || !live.leader) && losesMajority(known.spec, away))
    return { ...facts, findings: [majorityLost(known.spec, away)] };
  if (facts.findings.some(forbids)) return facts;
  return checkHosts({ ...facts, home }, { known, input, live, candidates, lint, declared });
}

/** What the check of the hosts needs beside the first facts. */
interface Situation {
  /** The cluster as Deck has recorded it. */
  known: ResolvedCluster;
  input: SetupInput;
  live: LeaderView;
  candidates: JoiningHost[];
  lint: LintContext;
  /** The lost hosts that a revert does without. */
  declared: string[];
}

async function checkHosts(
  facts: Omit<SetupFacts, 'documents'> & { documents: CurrentDocument[] },
  { known, input, live, candidates, lint, declared }: Situation,
): Promise<SetupFacts> {
  const { cluster, nodeChange, documents, home, online, package: pkg, findings: quick } = facts;
  const { id, spec } = cluster;
  const undoing = input.undoes !== undefined;
  const isMove = !home && movedNodes(cluster.spec, nodeChange).length > 0;
  const { baseDir = '' } = await backupSettings(id);
  const links = isMove ? [...(await knownLinks(id)), ...(await repairLinks(id))] : [];
  const after = () =>
    changedCluster(cluster, nodeChange, [...cluster.hosts, ...facts.joining], facts.earlier);
  const leaving = cluster.installations
    .flatMap(nodesIn)
    .filter(({ alias }) => nodeChange.remove.includes(alias));
  const canJoin = !undoing && facts.joining.length === nodeChange.hosts.length;
  const provided = canJoin ? await providedHosts(facts.joining, after) : [];
  const [{ silent: lost, missing }, account, weighed, found, works] = await Promise.all([
    lostHosts(cluster, nodeChange),
    joiningAccount(cluster, nodeChange.add, input.password),
    weigh(isMove ? movesOf(facts, after(), links) : []),
    hostFindings(cluster, nodeChange, candidates, pkg),
    readWorkloads(id, undoing && nodeChange.ha === undefined ? [] : leaving),
  ]);
  if (missing.length > 0 && !undoing) return { ...facts, findings: missing };
  const silent = [...new Set([...lost, ...declared])];
  // Returning nodes have their own files and metadata, so no other node needs to be queried.
  const returns = home !== undefined || nodeChange.ha === false;
  const peers = await peerFindings(cluster, silent);
  const gone = peers.some(forbids)
    ? peers
    : [
        ...peers,
        ...declared.map(leftOut),
        ...goneWithRemedies(cluster, nodeChange, {
          silent: lost.filter((host) => !declared.includes(host)),
          online: returns ? [] : online,
          returns: home !== undefined,
        }),
      ];
  if (returns) {
    const outdated = await outdatedServices(known, after(), silent);
    return {
      ...facts,
      home,
      silent,
      account,
      works,
      outdatedServices: outdated,
      findings: [...quick, ...gone],
    };
  }
  const findings = [
    ...quick,
    ...(nodeChange.ha ? offlineFindings(cluster, online) : []),
    ...gone,
    ...listFindings(spec, nodeChange, documents),
    ...controllerFindings(cluster, nodeChange, live, silent),
    ...(input.restart === 'rolling' ? await restartFindings(cluster, nodeChange, live, silent) : []),
    ...found,
    ...(await replicaFindings(cluster, nodeChange, silent)),
    ...(await tableBackupFindings(cluster, nodeChange)),
    ...lintFindings(spec, nodeChange, documents, lint),
  ];
  const seen = { silent, account, works, provided, moves: weighed.moves, ...(baseDir && { baseDir }) };
  const checked = {
    ...facts,
    ...seen,
    findings: withoutProvided([...findings, ...weighed.findings], provided, after),
  };
  if (undoing || checked.findings.some(forbids)) return checked;
  const backsUp = nodeChange.ha || changeMethod(spec, nodeChange).way === 'full-stop';
  const located = backsUp && (await locateParts(cluster, { ha: spec.ha, documents }, { skipped: silent }));
  return withArrivals({ ...checked, ...(located && { located }) }, after());
}

/** Adds what the arriving nodes need on their hosts. */
async function withArrivals(checked: SetupFacts, after: ResolvedCluster): Promise<SetupFacts> {
  const { cluster, nodeChange } = checked;
  const files = await surveyCustomFiles(checked, after);
  const added = after.installations
    .flatMap(nodesIn)
    .filter(({ alias }) => !cluster.spec.nodes.some((node) => node.alias === alias));
  const used = await usedDirectories(after, added);
  const prepared = await inheritedOptions(cluster, after, nodeChange.add);
  const backupDirs = await backupDirectoriesOf(
    after,
    nodeChange.add.map(({ alias }) => alias),
  );
  return {
    ...checked,
    ...files,
    prepared,
    outdatedServices: await outdatedServices(cluster, after, checked.silent),
    backupDirs,
    findings: [...checked.findings, ...files.findings, ...used],
  };
}
