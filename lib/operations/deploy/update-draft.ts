import 'server-only';
import { dequal } from 'dequal/lite';
import { addressesAfter, typedPassword } from '@/lib/cluster/records/console-account';
import { clusterDestroyed, destroyedOf } from '@/lib/cluster/records/destroyed';
import { installDirectory } from '@/lib/cluster/records/layout';
import { readClaims } from '@/lib/cluster/records/read-claims';
import { storeLayout } from '@/lib/cluster/records/resolve-cluster';
import { UpdateDraftInput } from '@/lib/cluster/records/schemas';
import { AppError } from '@/lib/core/errors/errors';
import { atField } from '@/lib/core/input/at-field';
import { refreshSpecHosts } from '@/lib/core/topology/change-hosts';
import { asCluster } from '@/lib/core/topology/layouts';
import { isStandalone } from '@/lib/core/topology/roles';
import { ClusterSpec } from '@/lib/core/topology/spec';
import { clusterAccessChanged } from '@/lib/inventory/hosts/access-changes';
import { withAddresses } from '@/lib/inventory/hosts/address-range';
import { forNodes } from '@/lib/inventory/hosts/node-address';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Cluster } from '@/lib/platform/db/generated/client';
import { activeStatuses } from '@/lib/runs/transitions';
import { outdateRuns } from './attempts/outdated-run';
import { auditedDraft } from './audited-draft';
import { nameTaken } from './create-draft';
import { fitDraft, readFitting } from './fit-draft';
import { addPackageLicence, defaultLicence } from './package-licence';
import { noStandaloneImage, standaloneOn } from './standalone-draft';
import { testNewAccount } from './test-account';

const stale = () =>
  new AppError('CLUSTER-CHANGED', {
    en: 'Another user changed this cluster while you were editing.',
    zh: '在您编辑期间，其他用户修改了该集群。',
    remedy: {
      en: 'Reload the page to see the other user’s change, then make your change again.',
      zh: '请刷新页面查看对方的修改，再重新提交。',
      targets: ['GET /clusters/{clusterId}/draft'],
    },
  });

const busy = () =>
  new AppError('CLUSTER-BUSY', {
    en: 'A run is in progress on this cluster. You can change the cluster’s settings when the run has finished.',
    zh: '该集群有正在执行的任务，任务结束后才能修改集群设置。',
  });

const deployed = () =>
  new AppError('CLUSTER-DEPLOYED', {
    en: 'This cluster is deployed. You can no longer change its topology, config files or package in the draft.',
    zh: '该集群已部署，不能再通过草稿修改其拓扑、配置文件和安装包。',
    remedy: {
      en: 'Open the cluster. To change parameters, go to Config. To change hosts and nodes, go to Maintenance → Scaling. To change the DolphinDB version, go to Maintenance → Upgrade.',
      zh: '请打开该集群：在“配置”中修改参数，在“运维 → 扩缩容”中增减主机和节点，在“运维 → 升级”中更换安装包。',
      targets: ['page scaling', 'page upgrade'],
    },
  });

/** What may still change after the deployment: the name and the account Deck uses. */
const alwaysOpen = ['id', 'revision', 'name', 'consoleUser', 'consolePassword'];

function refuseWhenDeployed({ deployedAt, progress }: Cluster, input: UpdateDraftInput): void {
  if (destroyedOf({ progress })) throw clusterDestroyed();
  if (deployedAt && !Object.keys(input).every((key) => alwaysOpen.includes(key))) throw deployed();
}

async function replaceHosts(
  tx: Tx,
  clusterId: string,
  hostIds: string[],
  spec: ClusterSpec,
): Promise<ClusterSpec> {
  const found = await tx.host.findMany({ where: { id: { in: hostIds } } });
  const hosts = hostIds.map((id) => found.find((h) => h.id === id)).filter((h) => h !== undefined);
  await tx.clusterHost.deleteMany({ where: { clusterId } });
  await tx.clusterHost.createMany({
    data: hosts.map((h, position) => ({ clusterId, hostId: h.id, position })),
  });
  return (isStandalone(spec) ? standaloneOn : refreshSpecHosts)(
    spec,
    hosts.map((h) => forNodes(h).address),
    await readClaims(clusterId, tx),
  );
}

/** Returns whether a spec has exactly these hosts, in any order. */
export const hasHosts = (spec: ClusterSpec, hosts: { address: string }[]): boolean =>
  dequal(spec.hosts.map(({ address }) => address).sort(), hosts.map(({ address }) => address).sort());

function scalarChanges(input: UpdateDraftInput) {
  const { name, environment, installDir, packageId, licenceId, consoleUser } = input;
  return Object.fromEntries(
    Object.entries({ name, environment, installDir, packageId, licenceId, consoleUser }).filter(
      ([, value]) => value !== undefined,
    ),
  );
}

/** Typing the password confirms it for this draft's addresses. */
function accountChanges(
  cluster: Cluster,
  spec: ClusterSpec,
  { consolePassword }: UpdateDraftInput,
  actor: Actor,
) {
  if (!consolePassword) return { consoleAddresses: addressesAfter(cluster, spec, actor) };
  const addresses = spec.nodes.map(({ host }) => host);
  return typedPassword(cluster.id, consolePassword, withAddresses('', addresses));
}

/** Adds the package's licence to a change that asks for it, or that chooses a package in the draft. */
async function withLicence(
  input: UpdateDraftInput,
  actor: Actor,
  wizard: boolean,
): Promise<UpdateDraftInput> {
  if (input.licenceId || !(input.packageLicence || (wizard && input.packageId))) return input;
  const cluster = await db().cluster.findUniqueOrThrow({ where: { id: input.id } });
  refuseWhenDeployed(cluster, input);
  const { packageId = cluster.packageId } = input;
  if (input.packageLicence) return { ...input, licenceId: await addPackageLicence(packageId, actor) };
  if (cluster.licenceId && packageId === cluster.packageId) return input;
  return { ...input, licenceId: await defaultLicence(packageId, cluster.licenceId, actor) };
}

/** Stores a change of hosts, package or licence, and returns the spec that results. */
async function changedSpec(tx: Tx, cluster: Cluster, input: UpdateDraftInput): Promise<ClusterSpec> {
  const { id } = cluster;
  const { hostIds, packageId, licenceId } = input;
  const spec = input.spec ?? ClusterSpec.parse(cluster.spec);
  const refits = !input.spec && [hostIds, packageId, licenceId].some((each) => each !== undefined);
  const fitting = refits ? await readFitting(tx, id, spec) : undefined;
  const { count } = await tx.cluster.updateMany({
    where: { id, revision: input.revision },
    data: { ...scalarChanges(input), revision: { increment: 1 } },
  });
  if (count === 0) throw stale();
  // A standalone server that Deck proposed for one small host becomes a cluster on more.
  const grows = fitting?.isLayoutOpen && hostIds && hostIds.length > 1;
  const moved = hostIds ? await replaceHosts(tx, id, hostIds, grows ? asCluster(spec) : spec) : spec;
  if (fitting) return fitDraft(tx, id, moved, fitting);
  // A spec that was written for the new hosts is not laid out again.
  return hasHosts(spec, moved.hosts) ? spec : moved;
}

/** The choices that a deployment's plan follows from. */
const deployedBy = (tx: Tx, id: string): Promise<unknown> =>
  tx.cluster.findUnique({
    where: { id },
    select: {
      spec: true,
      packageId: true,
      licenceId: true,
      installations: { orderBy: [{ hostId: 'asc' }, { number: 'asc' }] },
    },
  });

/** Updates a draft and returns its new revision. Throws CLUSTER-CHANGED if it changed since `revision`, and CLUSTER-BUSY. */
export async function updateDraft(
  raw: UpdateDraftInput,
  actor: Actor,
  { wizard = false } = {},
): Promise<number> {
  const input = await withLicence(UpdateDraftInput.parse(raw), actor, wizard);
  const { installDir } = input;
  if (installDir) atField('installDir', () => installDirectory(installDir));
  await testNewAccount(input, actor);
  const revision = await db().$transaction(async (tx) => {
    const cluster = await tx.cluster.findUniqueOrThrow({ where: { id: input.id } });
    const active = await tx.run.count({ where: { clusterId: cluster.id, status: { in: activeStatuses } } });
    if (active > 0) throw busy();
    refuseWhenDeployed(cluster, input);
    if (input.name && (await tx.cluster.count({ where: { name: input.name, id: { not: cluster.id } } })))
      throw nameTaken(input.name);
    const shown = await auditedDraft(tx, cluster.id);
    const before = await deployedBy(tx, cluster.id);
    const spec = await changedSpec(tx, cluster, input);
    const account = accountChanges(cluster, spec, input, actor);
    await tx.cluster.update({ where: { id: cluster.id }, data: { ...account, spec } });
    if (
      isStandalone(spec) &&
      (await tx.cluster.count({ where: { id: cluster.id, package: { image: true } } }))
    )
      throw noStandaloneImage();
    await storeLayout(tx, cluster.id);
    if (!dequal(before, await deployedBy(tx, cluster.id))) await outdateRuns(tx, cluster.id);
    const isTied = Boolean(input.consolePassword) || account.consoleAddresses !== cluster.consoleAddresses;
    const tie = { account: input.consoleUser ?? cluster.consoleUser, passwordFor: account.consoleAddresses };
    await writeAudit(tx, actor, {
      action: 'cluster.update-draft',
      ...about('cluster', cluster.id, input.name ?? cluster.name),
      details: { ...(input.consolePassword && { changed: ['consolePassword'] }), ...(isTied && tie) },
      change: { before: shown, after: await auditedDraft(tx, cluster.id) },
    });
    return input.revision + 1;
  });
  if (input.consolePassword) await clusterAccessChanged({ id: input.id });
  return revision;
}
