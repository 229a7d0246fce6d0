import { dequal } from 'dequal';
import type { Draft } from '@/lib/api/requests/drafts';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { installationDir } from '@/lib/core/topology/nodes';
import { installationsOf } from '@/lib/core/topology/render';
import { holdsData } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { Difference } from '@/lib/operations/deploy/file/fields';
import type { ClusterFile, FilePolicy } from '@/lib/operations/deploy/file/schema';
import { PolicyInput, policyProblems } from '@/lib/table-backups/policies/policy-input';
import { defaultDirectory } from '@/lib/table-backups/restore-points/layout';
import type { ReadFile } from '../../cluster-file/read';
import type { Context } from '../context';

type WithPolicies = ReadFile & { policies: PolicyInput[] };
type Stored = Record<keyof PolicyInput, unknown> & { id: string; name: string };

const DEFAULTS = {
  enabled: true,
  selection: [],
  includeSettings: true,
  keepDaily: 7,
  keepWeekly: 4,
  keepMonthly: 12,
  offsiteTargetId: '',
};

function withDefaults({ cron = '0 2 * * *', drillCron, ...policy }: FilePolicy, nodeAlias = ''): object {
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  return { ...DEFAULTS, nodeAlias, timeZone, ...policy, cron: cron ?? '', drillCron: drillCron ?? '' };
}

/** Returns the file's backup policies, checked as Deck will check them. Throws `UsageError`. */
export function policiesOf({ file, source }: ReadFile, spec: ClusterSpec): PolicyInput[] {
  const aliases = spec.nodes.filter(holdsData).map(({ alias }) => alias);
  const names = new Set<string>();
  return (file.backupPolicies ?? []).map((given, index) => {
    const path = `backupPolicies.${index}`;
    const { data: policy } = PolicyInput.safeParse(withDefaults(given, aliases[0]));
    if (!policy)
      throw source.error(`${path}.selection`, { en: 'a name or a list is too long', zh: '名称或列表过长' });
    const problems = policyProblems(policy, aliases);
    if (names.has(policy.name)) problems.name = { en: 'another policy has this name', zh: '已有同名策略' };
    names.add(policy.name);
    source.reject(Object.entries(problems).map(([field, text]) => ({ path: `${path}.${field}`, text })));
    return policy;
  });
}

/** Fills in the ids of the off-site targets. Throws `UsageError` for one that this cluster cannot use. */
export async function findTargets(
  { file, source, policies }: WithPolicies,
  clusterId: string | undefined,
  { api }: Context,
): Promise<void> {
  for (const [index, policy] of policies.entries()) {
    const name = file.backupPolicies?.[index]?.offsiteTarget;
    if (name === undefined) continue;
    const targets = await api.list<{ id: string; name: string; clusterIds: string[] | null }>(
      '/offsite-targets',
    );
    const target = targets.find(
      (each) => each.name === name && (each.clusterIds?.includes(clusterId ?? '') ?? true),
    );
    if (!target)
      throw source.error(`backupPolicies.${index}.offsiteTarget`, {
        en: 'Deck has no off-site target with this name that this cluster may use. An administrator adds targets in the web console',
        zh: 'Deck 中没有此集群可用的同名异地存储目标。管理员可在 Web 控制台中添加',
      });
    policy.offsiteTargetId = target.id;
  }
}

const shown = (value: unknown): string | undefined =>
  value === '' || value === null ? undefined : typeof value === 'string' ? value : JSON.stringify(value);

/** Defaults that depend on the machine or on the order of nodes are not compared. */
function changedKeys(
  policy: PolicyInput,
  stored: Stored,
  given: FilePolicy | undefined,
): (keyof PolicyInput)[] {
  return (Object.keys(policy) as (keyof PolicyInput)[]).filter((key) => {
    const omitted = (key === 'timeZone' || key === 'nodeAlias') && given?.[key] === undefined;
    return !omitted && !dequal(policy[key], stored[key] ?? '');
  });
}

/** Compares the policies, if the file has the key `backupPolicies`. */
export async function policyDifferences(
  { file, policies }: WithPolicies,
  clusterId: string,
  { api }: Context,
): Promise<Difference[]> {
  if (!file.backupPolicies) return [];
  const all = await api.list<Stored>(`/clusters/${clusterId}/backup-policies`);
  // Only administrators of all clusters can list the targets, but the export names them.
  const exported = all.some(({ offsiteTargetId }) => offsiteTargetId)
    ? await api.get<{ file: ClusterFile }>(`/clusters/${clusterId}/export`)
    : undefined;
  const changed = policies.flatMap((policy, index): Difference[] => {
    const field = `backupPolicies.${index}`;
    const given = file.backupPolicies?.[index];
    const stored = all.find(({ name }) => name === policy.name);
    if (!stored) return [{ field, wanted: policy.name }];
    const target = exported?.file.backupPolicies?.find(({ name }) => name === policy.name)?.offsiteTarget;
    return [
      ...changedKeys(policy, stored, given)
        .filter((key) => key !== 'offsiteTargetId')
        .map((key) => ({ field: `${field}.${key}`, wanted: shown(policy[key]), actual: shown(stored[key]) })),
      ...(target === given?.offsiteTarget
        ? []
        : [{ field: `${field}.offsiteTarget`, wanted: given?.offsiteTarget, actual: target }]),
    ];
  });
  const others = all.filter(({ name }) => !policies.some((each) => each.name === name));
  return [...changed, ...others.map(({ name }) => ({ field: 'backupPolicies', actual: name }))];
}

/** Returns the directory of the installation that runs a data node or standalone server. */
export function installationOf(spec: ClusterSpec, installDir: string, nodeAlias: string): string {
  const address = spec.nodes.find(({ alias }) => alias === nodeAlias)?.host;
  const all = installationsOf(spec).find(({ host }) => host.address === address)?.installations ?? [];
  return installationDir(installDir, all.find(({ agent }) => agent)?.number ?? 1, all.length);
}

/** Prints the command that schedules table backups, unless the cluster has a policy. */
export async function proposePolicy(
  { id, name, spec, installDir }: Draft,
  { api, out }: Context,
): Promise<void> {
  const alias = spec.nodes.find(holdsData)?.alias;
  if (!alias || (await api.list(`/clusters/${id}/backup-policies`)).length > 0) return;
  const command = deckCommand.firstBackup(
    name,
    defaultDirectory(installationOf(spec, installDir, alias)),
    alias,
  );
  out.progress({
    en: `Tables are not backed up yet. An administrator can schedule a daily backup with this command. A directory on another disk is safer.\n  ${command}`,
    zh: `库表尚未备份。管理员可用以下命令设置每日备份，改用另一块磁盘上的目录更安全。\n  ${command}`,
  });
}

/** Stores the file's policies on a draft. This comes before the run, which can finish without the command. */
export async function storePolicies(
  { file, policies }: WithPolicies,
  clusterId: string,
  { api }: Context,
): Promise<void> {
  if (!file.backupPolicies) return;
  const path = `/clusters/${clusterId}/backup-policies`;
  const all = await api.list<Stored>(path);
  for (const { id, name } of all)
    if (!policies.some((each) => each.name === name)) await api.post(`${path}/${id}/delete`);
  for (const policy of policies) {
    const stored = all.find(({ name }) => name === policy.name);
    if (!stored) await api.post(path, policy);
    else if (changedKeys(policy, stored, policy).length > 0) await api.post(`${path}/${stored.id}`, policy);
  }
}
