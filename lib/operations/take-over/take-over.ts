import 'server-only';
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { oldVersionFindings } from '@/lib/cluster/compatibility/findings';
import { inventoryChanged } from '@/lib/cluster/records/changes';
import { typedPassword } from '@/lib/cluster/records/console-account';
import { contextOf, resolveCluster, storeInstallations } from '@/lib/cluster/records/resolve-cluster';
import { ClusterEnvironment, ClusterName } from '@/lib/cluster/records/schemas';
import { withFoundCluster } from '@/lib/cluster/records/session-policies';
import { storeRevision } from '@/lib/cluster/revisions/store';
import { AppError } from '@/lib/core/errors/errors';
import type { Consent } from '@/lib/core/findings/consent';
import { tokensOf } from '@/lib/core/findings/consent';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { withAddresses } from '@/lib/inventory/hosts/address-range';
import { addLicence } from '@/lib/inventory/licences/licences';
import { versionName } from '@/lib/inventory/packages/name';
import { plannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { auditedRefusal, refusalFor } from '@/lib/operations/review/refusal';
import { whyRefused } from '@/lib/platform/audit/denied';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import { type CreateRunInput, createRun } from '@/lib/runs/create';
import type { PlanSummary } from '@/lib/runs/outline-view';
import { json } from '@/lib/runs/store';
import { nameTaken } from '../deploy/create-draft';
import { type FoundCluster, withGroup } from './clusters';
import { groupAtHost } from './container-files';
import { discoverClusters } from './discover';
import { askWatched } from './monitor-only-hosts';
import { ownerOf } from './owner';
import { packageOf, readLicence, unknownPackage } from './package-and-licence';
import { takeOverPlan } from './plan';
import { askFound, mixedVersions, unansweredVersions, versionIn } from './query-cluster';
import { recreationOf } from './recreation-spec';
import type { TakeOverFinding } from './repairs';
import { takeOverSummary } from './summary';
import { storedFrom } from './to-installations';
import { validate } from './view';

export const TakeOverInput = z.object({
  hostIds: z.array(z.string().max(100)).min(1).max(500),
  /** The id of the cluster to take over, among those found on these hosts. */
  found: z.string().max(100_000),
  name: ClusterName,
  environment: ClusterEnvironment.optional(),
  user: z.string().min(1).max(30),
  password: z.string().min(1).max(100),
  /** Administrators run scripts with their own DolphinDB accounts too. Operators always do at first. */
  ownAccounts: z.boolean().optional(),
});
export type TakeOverInput = z.infer<typeof TakeOverInput>;

interface Examined {
  cluster: FoundCluster;
  findings: Finding[];
  /** The result of `version()`; absent while a blocker prevents the query. */
  version?: string;
  licence?: Buffer | undefined;
  /** The id under which the cluster is stored. */
  id: string;
}

function gone(): AppError {
  return new AppError('TAKE-GONE', {
    en: 'This cluster has changed or stopped since Deck scanned its hosts.',
    zh: '上次扫描之后，该集群已发生变化或已停止。',
    remedy: { en: 'Scan again.', zh: '请重新扫描。' },
  });
}

const taken = ({ id, name }: { id: string; name: string }) =>
  new AppError('TAKE-HERE', {
    en: `This cluster is already in Deck as ${name}.`,
    zh: `该集群已在 Deck 中，名称为 ${name}。`,
    seen: `/clusters/${id}`,
  });

async function examine({ hostIds, found, name, user, password }: TakeOverInput): Promise<Examined> {
  const account = { user, password };
  const seen = await discoverClusters(hostIds);
  const first = seen.clusters.find(({ id }) => id === found);
  if (!first) throw gone();
  const { here, id = randomUUID() } = ownerOf(first, seen.known);
  if (here) throw taken(here);
  if (await db().cluster.findUnique({ where: { name } })) throw nameTaken(name);
  const before = validate(first, seen);
  if (before.some(forbids)) return { cluster: first, findings: before, id };
  const { watched, mute } = await askWatched(first, seen.silent);
  if (mute.length > 0) return { cluster: first, findings: [...before, ...mute], id };
  const whole = { ...first, watched };
  const told = await withFoundCluster(whole.spec, () => askFound(whole, account));
  const { versions } = told;
  const group = told.group && groupAtHost(first, told.group);
  const cluster = group ? withGroup(whole, group) : whole;
  const [version = ''] = versions.values();
  const licence = await readLicence(cluster);
  const findings = [
    ...validate(cluster, {
      ...seen,
      ...(group && { group }),
      ...(version && { version: versionIn(version).version }),
    }),
    ...mixedVersions(told),
    ...oldVersionFindings(versions.values()),
    ...unansweredVersions(cluster, told),
    ...licence.findings,
    ...(version ? unknownPackage(cluster, versionIn(version)) : []),
  ];
  return { cluster, findings, id, version, licence: licence.bytes };
}

export interface TakeOverReview {
  summary?: PlanSummary;
  findings: TakeOverFinding[];
  version?: string;
}

/** Signs in to a discovered cluster and returns its findings. Changes nothing. Throws TAKE-GONE, TAKE-HERE, CLUSTER-NAME and login errors. */
export async function reviewTakeOver(input: TakeOverInput): Promise<TakeOverReview> {
  const { cluster, findings, version } = await examine(input);
  const opening = !findings.some(forbids) && { summary: takeOverSummary(cluster, findings) };
  return { ...opening, findings, ...(version && { version }) };
}

async function store(
  { id, cluster }: Examined,
  { name, environment, user, password, ownAccounts = false }: TakeOverInput,
  goods: { packageId: string | null; licenceId: string | null },
  actor: Actor,
): Promise<void> {
  const { spec, documents, installations, watched = [] } = cluster;
  const stored = storedFrom(cluster);
  const hosts = spec.hosts.flatMap(({ address }) => {
    const found = [...installations, ...watched].find(({ host }) => host.address === address);
    return found ? [found.host.id] : [];
  });
  const addresses = spec.nodes.map(({ host }) => host);
  const now = new Date();
  await db().$transaction(async (tx) => {
    const locations = stored.map(({ hostId, dir }) => ({ hostId, dir }));
    const other = await tx.installation.findFirst({
      where: { OR: locations, cluster: { deployedAt: { not: null } } },
      select: { cluster: { select: { id: true, name: true } } },
    });
    if (other) throw taken(other.cluster);
    await tx.cluster.create({
      data: {
        id,
        name,
        environment,
        spec: json(spec),
        installDir: stored[0]?.dir ?? '',
        deployedAt: now,
        ...goods,
        ...typedPassword(id, password, withAddresses('', addresses)),
        // The password is new only to Deck.
        consolePasswordAt: null,
        consoleUser: user,
        ownAccounts,
        operatorAccounts: true,
        createdBy: actor.userName,
        hosts: { create: hosts.map((hostId, position) => ({ hostId, position })) },
      },
    });
    await storeInstallations(tx, id, stored);
    const revision = { clusterId: id, number: 1, kind: 'first' as const, note: '', appliedAt: now };
    await storeRevision(tx, { ...revision, documents, changes: [], restart: [] }, actor);
    const details = { environment, account: user, hosts: spec.hosts.map(({ address }) => address) };
    await writeAudit(tx, actor, { action: 'cluster.take-over', ...about('cluster', id, name), details });
  });
}

/** Adds a running cluster to the inventory and starts the run that writes Deck's record. Returns the run's id. Throws like `reviewTakeOver`, or with the rule of a blocking or unaccepted finding. */
export async function takeOver(
  input: TakeOverInput & Consent,
  actor: Actor,
  also?: CreateRunInput['also'],
): Promise<string> {
  const it = await examine(input);
  const refused = refusalFor(it.findings, input, input.name);
  if (refused) {
    const details = whyRefused(auditedRefusal(refused, it.findings));
    const what = { objectType: 'cluster', objectName: input.name, details };
    await writeAudit(db(), actor, { action: 'cluster.take-over', ...what, outcome: 'refused' });
    throw refused;
  }
  const found = versionIn(it.version ?? '');
  const [pkg, licenceId] = await Promise.all([
    packageOf(it.cluster, found, actor),
    it.licence ? addLicence({ fileName: 'dolphindb.lic', bytes: it.licence }, actor) : null,
  ]);
  await store(it, input, { packageId: pkg?.id ?? null, licenceId }, actor);
  try {
    const { id: clusterId } = it;
    const named = pkg ? plannedPackage(pkg) : { id: '', fileName: versionName(found), ...found };
    const plan = takeOverPlan(
      contextOf(await resolveCluster(clusterId)),
      named,
      recreationOf(it.cluster, named),
    );
    return await createRun({
      clusterId,
      kind: 'take-over',
      plan,
      accepted: tokensOf(it.findings),
      actor,
      also,
    });
  } catch (error) {
    await db().cluster.delete({ where: { id: it.id } });
    throw error;
  } finally {
    await inventoryChanged();
  }
}
