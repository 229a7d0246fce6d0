import 'server-only';
import type { BackupItem } from '@/lib/cluster/backup-files/manifest';
import { joiningAccount } from '@/lib/cluster/installations/sessions/confirm-account';
import { asGuest } from '@/lib/cluster/installations/sessions/with-session';
import { controllersOf, nodesIn } from '@/lib/cluster/records/layout';
import { lintContext } from '@/lib/cluster/records/lint-draft';
import { readClaims } from '@/lib/cluster/records/read-claims';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { configView } from '@/lib/cluster/revisions/view';
import { statusAfterElection } from '@/lib/cluster/rollout/status-snapshot';
import { readWorkloads } from '@/lib/cluster/workloads/read';
import { findingOf } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { changedSpec, type NodeChange } from '@/lib/core/topology/change-nodes';
import { changeFindings } from '@/lib/core/topology/change-nodes-findings';
import { losesMajority, majorityLost } from '@/lib/core/topology/change-nodes-gone';
import { completedSites, isInPlace, oppositeSites, siteChanges } from '@/lib/core/topology/change-sites';
import { holdsMetadata } from '@/lib/core/topology/roles';
import { locateParts } from '@/lib/operations/metadata-backup/paths';
import { backupSettings } from '@/lib/operations/metadata-backup/settings';
import { takeBackup } from '@/lib/operations/metadata-backup/take-backup';
import { db } from '@/lib/platform/db/client';
import { licenceBinding } from '@/lib/protocols/dolphindb/licence';
import { after } from '@/lib/runs/order';
import { planSteps } from '@/lib/runs/plan-schema';
import type { ReviewContext } from '@/lib/runs/review-context';
import { storedPlan } from '@/lib/runs/stored-plan';
import { isDone } from '@/lib/runs/transitions';
import { ASK_MS, controllerFindings, lintFindings, listFindings } from './findings';
import type { SetupFacts, SiteFacts } from './gather-facts';
import { lostAddresses, withCopiesOnDisk } from './lost-sites';
import { goneForGood, leftOut, peerFindings } from './presence';
import { returnOf } from './return-record';
import type { SetupInput } from './schemas';
import { checkAddress, openedPorts, reachFindings } from './site-hosts';
import { editsRaftFiles, fileFindings, leftBehind, licenceReview } from './site-review';
import { findUnfinishedChange } from './unfinished-change';

/** Finds how far a change and its reverts have come. Metadata returns only if no data node can have run since. */
async function revertOf(
  { id: clusterId, spec }: ResolvedCluster,
  origin: string,
  { add }: NodeChange,
  isLed: boolean,
): Promise<Pick<SiteFacts, 'group' | 'isUntouched'>> {
  const first = await db().run.findUniqueOrThrow({ where: { id: origin }, include: { steps: true } });
  const later = await db().run.findMany({
    where: { clusterId, ...after(first) },
    include: { steps: true },
  });
  const stepsIn = ({ steps }: typeof first, ...stages: string[]) =>
    steps.filter(({ stageKey }) => stages.includes(stageKey));
  const hasBegun = (run: typeof first, ...stages: string[]): boolean =>
    stepsIn(run, ...stages).some(({ attempt }) => attempt > 0);
  const isReturned = ((await returnOf(origin))?.phase ?? 'begun') !== 'begun';
  if (isReturned || !hasBegun(first, 'save', 'switch', 'stopped')) return { isUntouched: true };
  const isBack = later.some((run) => {
    const steps = run.kind === 'setup' ? stepsIn(run, 'save', 'restore') : [];
    return steps.length > 0 && steps.every(({ status }) => isDone(status));
  });
  if (!spec.ha || isBack) return {};
  const recorded = stepsIn(first, 'record').find(({ status }) => isDone(status))?.endedAt;
  const since = recorded ? [first, ...later.filter(({ createdAt }) => createdAt > recorded)] : [];
  const mayHaveServed = (recorded && isLed) || since.some((run) => hasBegun(run, 'agents', 'nodes'));
  if (mayHaveServed || !add.some(holdsMetadata)) return { group: 'save' };
  return { group: planSteps(storedPlan(first)).filter(({ action }) => action === takeBackup.name) };
}

/** Returns the change in place that a request asks for or reverts, and the layout that it starts from. */
async function requested({ id, spec }: ResolvedCluster, input: SetupInput) {
  const { hosts, add, remove, addresses, settings, ha, undoes, revertOf: revision } = input;
  if (undoes === undefined) {
    const asked = {
      hosts,
      add,
      remove,
      addresses,
      ...(settings && { settings }),
      ...(ha !== undefined && { ha }),
    };
    const isOther = !addresses?.length && (ha !== undefined || revision !== undefined);
    return isOther ? undefined : { from: spec, nodeChange: completedSites(spec, asked) };
  }
  const half = await findUnfinishedChange(id);
  if (half?.origin !== undoes || !isInPlace(half.nodeChange)) return undefined;
  const nodeChange = oppositeSites(half.nodeChange, half.replaced ?? []);
  return { from: changedSpec(spec, half.nodeChange), nodeChange };
}

/** Gathers the facts of a change in place, or of its revert. Returns undefined for any other change. */
export async function gatherSites(
  cluster: ResolvedCluster,
  input: SetupInput,
  context: ReviewContext,
): Promise<SetupFacts | undefined> {
  const asked = await requested(cluster, input);
  if (!asked || !isInPlace(asked.nodeChange)) return undefined;
  const { from, nodeChange } = asked;
  const { id, spec, installations } = cluster;
  const { undoes } = input;
  const { documents, overrides = [] } = await configView(id, { fresh: true });
  const [live, claims, lint, { baseDir }, silent] = await Promise.all([
    statusAfterElection(cluster, context),
    readClaims(id),
    lintContext(id),
    backupSettings(id),
    undoes ? goneForGood(cluster) : ([] as string[]),
  ]);
  const way = undoes
    ? await revertOf(cluster, undoes, nodeChange, Boolean(live.leader))
    : { group: spec.ha ? ('save' as const) : undefined };
  const online = live.leader ? live.nodes.flatMap((node) => (node.online ? node.alias : [])) : [];
  const findings =
    losesMajority(spec, silent) && spec.ha ? [majorityLost(spec, silent)] : silent.map(leftOut);
  findings.push(...(await peerFindings(cluster, silent)));
  if (!undoes) findings.push(...changeFindings(spec, nodeChange, { claims }));
  const inPlace: SiteFacts = { from, ...way, sites: [] };
  const facts = { cluster, nodeChange, documents, joining: [], moves: [], silent, online, findings, inPlace };
  if (findings.some(forbids)) return facts;
  const hosts = cluster.hosts.filter(({ address }) => !silent.includes(address));
  const lost = nodeChange.addresses?.length ? await lostAddresses(cluster, hosts, nodeChange) : [];
  inPlace.lost = lost;
  if (inPlace.isUntouched) return facts;
  if (inPlace.group === 'save' && controllersOf(cluster).some(({ address }) => lost.includes(address))) {
    inPlace.group = 'files';
    facts.documents = await withCopiesOnDisk(cluster, documents);
    findings.push(editsRaftFiles(lost));
  }
  if (!undoes) findings.push(...leftBehind(lost, nodeChange));

  const all = installations.filter(({ address }) => !silent.includes(address)).flatMap(nodesIn);
  const pairs = siteChanges(from, nodeChange).flatMap((pair) =>
    all.flatMap((node) => (node.alias === pair.to.alias ? [{ ...pair, node }] : [])),
  );
  for (const [hostId, own] of groupBy(pairs, ({ node }) => node.hostId)) {
    const [{ node, to }] = own;
    if (to.host !== node.address)
      findings.push(
        ...(await checkAddress(id, hostId, to.host).then(
          (seen) => seen.findings,
          (error: unknown) => [findingOf(error)],
        )),
      );
    const open = await openedPorts(hostId, to.host);
    const opens = own.flatMap(({ from, to }) => (open.includes(from.port) ? to.port : []));
    inPlace.sites.push({ hostId, address: to.host, ports: own.map(({ to }) => to.port), opens });
  }
  findings.push(...fileFindings(facts, from, overrides, Boolean(undoes)));
  const isSaved = inPlace.group === 'save';
  if (!undoes && !findings.some(forbids))
    findings.push(
      ...(isSaved || (spec.ha && live.leader) ? listFindings(spec, nodeChange, documents) : []),
      ...(isSaved ? controllerFindings(cluster, { ...nodeChange, remove: [] }, live, []) : []),
      ...lintFindings(spec, nodeChange, documents, lint),
    );
  if (findings.some(forbids)) return facts;

  const running = lost.length > 0 ? [] : pairs.filter(({ node }) => online.includes(node.alias));
  const bindings = running.map(
    async ({ node }) =>
      [node.alias, await asGuest(node, ASK_MS, licenceBinding).catch(() => undefined)] as const,
  );
  const backsUp = !undoes || typeof inPlace.group === 'string';
  const [reach, licences, account, works, located] = await Promise.all([
    reachFindings(cluster, inPlace.sites, silent),
    Promise.all(bindings),
    joiningAccount(cluster, nodeChange.add),
    readWorkloads(
      id,
      running.map(({ node }) => node),
    ),
    backsUp
      ? locateParts(cluster, { ha: spec.ha, documents: facts.documents }, { skipped: silent })
      : ([] as BackupItem[]),
  ]);
  findings.push(...reach, ...(undoes ? [] : licenceReview(pairs, new Map(licences))));
  const version = lint.cluster.package?.version;
  return { ...facts, account, works, located, ...(baseDir && { baseDir }), inPlace: { ...inPlace, version } };
}
