import type { Draft } from '@/lib/api/requests/drafts';
import { CreateDraftInput } from '@/lib/cluster/records/schemas';
import { withEnvironment } from '@/lib/core/names/cluster-environment';
import { isStandalone } from '@/lib/core/topology/roles';
import { defaultDirectory } from '@/lib/table-backups/restore-points/layout';
import { hostsWithLogins } from '../../cluster-file/logins';
import type { Context } from '../context';
import { ensureHosts, findHosts, type WantedHost } from '../ensure-hosts';
import { pathFrom } from '../secret-source';
import { locate, locateLicence, provide } from './artifacts';
import { lint } from './checks';
import { differenceLines, type Existing } from './compare';
import { findTargets, installationOf, storePolicies } from './policies';
import type { Wanted } from './wanted';

/** A file that passed every check that needs no change. */
export interface Checked extends Wanted {
  hosts: WantedHost[];
}

async function checkedHosts(wanted: Wanted, context: Context): Promise<WantedHost[]> {
  const { source, spec } = wanted;
  if (!CreateDraftInput.shape.hostIds.safeParse(spec.hosts.map(({ address }) => address)).success)
    throw source.error('hosts', {
      en: 'a deployment takes at most 50 hosts. Add the others afterwards',
      zh: '一次部署最多包含 50 台主机，其余主机请在部署后添加',
    });
  const hosts = await hostsWithLogins(wanted);
  for (const [index, host] of (await findHosts(hosts, context)).entries()) {
    const path = `hosts.${index}`;
    if (!host && !hosts[index]?.login)
      throw source.error(path, {
        en: 'this host is not in Deck yet, so the file needs an ssh login',
        zh: '此主机尚未添加到 Deck，文件中须提供 ssh 登录信息',
      });
    const address = hosts[index]?.nodeAddress ?? host?.nodeAddress ?? host?.address;
    if (host && address !== spec.hosts[index]?.address)
      throw source.error(path, {
        en: `in Deck, the nodes of this host have the address ${address}. Use that address`,
        zh: `在 Deck 中，此主机的节点地址为 ${address}，请使用该地址`,
      });
  }
  return hosts;
}

/** New containers mount only their installation and its data, so a policy elsewhere would fail at its first backup. */
function requireMountedPolicies({ spec, policies, source }: Wanted, installDir: string): void {
  for (const { nodeAlias, directory } of policies) {
    const dir = installationOf(spec, installDir, nodeAlias);
    if (`${directory}/`.startsWith(`${dir}/`)) continue;
    throw source.error('backupPolicies', {
      en: `new containers do not mount ${directory}. Use ${defaultDirectory(dir)}. You can mount another directory after the deployment`,
      zh: `新建的容器不会挂载 ${directory}。请改用 ${defaultDirectory(dir)}，部署完成后可再挂载其他目录`,
    });
  }
}

/** Checks the rest of the file against Deck, and changes nothing. Throws `UsageError`. */
export async function checkAgainstDeck(
  wanted: Wanted,
  existing: Existing | undefined,
  context: Context,
): Promise<Checked> {
  const hosts = await checkedHosts(wanted, context);
  // Once a run has started, what the file leaves open stays as it was chosen.
  const begun = existing?.lastRun && existing;
  const pack = await locate(wanted.package, begun?.packageId, wanted, context);
  const licence = await locateLicence(wanted.licence, pack, begun?.licenceId, wanted, context);
  return { ...wanted, hosts, package: pack, licence, installDir: wanted.installDir ?? begun?.installDir };
}

/** Adds the hosts and signs in to them, unless this is a dry run. Returns the ids of those that are ready. */
export async function connectHosts(
  { hosts, file, directory, source, name }: Checked,
  context: Context,
): Promise<string[]> {
  const knownHosts = file.ssh?.knownHosts && pathFrom(directory, file.ssh.knownHosts);
  const ready = await ensureHosts(
    hosts,
    { dryRun: context.flags['dry-run'], knownHosts, loginHint: source.at('ssh'), cluster: name },
    context,
  );
  return ready.flatMap((host) => host?.id ?? []);
}

/** Lints the file and prints what it will build. Returns the same for --json. */
export async function showPlan(
  checked: Checked,
  existing: Existing | undefined,
  context: Context,
): Promise<Record<string, unknown> & { warnings: string[] }> {
  const { out, flags } = context;
  const { name, spec, policies, package: pack, licence } = checked;
  await findTargets(checked, existing?.id, context);
  // The stored facts of a host may be older than the user's last repair.
  const { installDir, warnings } = await lint(checked, { draftId: existing?.id, hostFacts: false }, context);
  if (pack.image && !existing?.lastRun) requireMountedPolicies(checked, installDir);
  const included = pack.image
    ? { en: 'the image’s own', zh: '镜像自带' }
    : { en: 'the package’s own', zh: '安装包自带' };
  const { options, environment = existing?.environment } = checked.file;
  const declined = Object.entries(options ?? {}).flatMap(([option, on]) => (on ? [] : [option]));
  out.table([
    [{ en: 'Name', zh: '名称' }, withEnvironment(name, environment)],
    [{ en: 'Package', zh: '安装包' }, pack.label],
    [{ en: 'Licence', zh: '授权许可' }, licence.label || included],
    [{ en: 'Directory', zh: '安装目录' }, installDir],
    ...spec.hosts.map(({ address }) => [
      address,
      spec.nodes
        .filter(({ host }) => host === address)
        .map(({ alias, port }) => `${alias}:${port}`)
        .join(' '),
    ]),
    ...(declined.length > 0 ? [[{ en: 'Declined options', zh: '不启用的选项' }, declined.join(', ')]] : []),
    ...policies.map((policy) => [
      { en: 'Backup policy', zh: '备份策略' },
      `${policy.name}: ${policy.cron || '-'} (${policy.timeZone}), ${policy.nodeAlias}:${policy.directory}`,
    ]),
  ]);
  if (existing?.differences.length) {
    out.progress({ en: 'The file replaces these values of the draft:', zh: '文件将替换草稿中的以下值：' });
    for (const line of differenceLines(checked, existing, context)) out.progress(`  ${line}`);
  }
  if (flags['dry-run']) for (const line of warnings) out.progress(line);
  return {
    name,
    environment,
    package: pack.label,
    licence: licence.label,
    installDir,
    spec,
    options,
    backupPolicies: policies,
    warnings,
  };
}

/** Stores the hosts, package, licence, draft and policies, and returns the draft's id and the printed warnings. Each step can be repeated. */
export async function storeDraft(
  checked: Checked,
  existing: Existing | undefined,
  context: Context,
): Promise<{ id: string; warnings: string[] }> {
  const { api, out } = context;
  const { name, spec, fit } = checked;
  const hostIds = await connectHosts(checked, context);
  const { installDir, warnings } = await lint(checked, { draftId: existing?.id, hostFacts: true }, context);
  for (const line of warnings) out.progress(line);
  const licenceId = await provide(checked.licence, context);
  const packageId = await provide(checked.package, context);
  const draft: Draft =
    existing ?? (await api.post<Draft>('/clusters', { name, hostIds, standalone: isStandalone(spec) }));
  await api.post(`/clusters/${draft.id}/draft`, {
    revision: draft.revision,
    environment: checked.file.environment,
    spec,
    fit,
    installDir,
    packageId,
    licenceId,
    packageLicence: checked.licence.inPackage,
    hostIds,
  });
  await storePolicies(checked, draft.id, context);
  return { id: draft.id, warnings };
}
