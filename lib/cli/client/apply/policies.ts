import { covers } from '@/lib/change-control/weakening';
import type { Change } from '@/lib/operations/apply/schemas';
import type { PolicyInput } from '@/lib/table-backups/policies/policy-input';
import type { Context } from '../context';
import { findTargets, policyDifferences } from '../deploy/policies';
import type { Wanted } from '../deploy/wanted';

type Stored = PolicyInput & { id: string };
type Setting = Change & { path: string };
type Key = keyof PolicyInput;

/** Whether the new value deletes restore points, or ends a protection. */
function takesAway(key: Key, before: PolicyInput, after: PolicyInput): boolean {
  if (key === 'selection') return !covers(after.selection, before.selection);
  return key.startsWith('keep') ? after[key] < before[key] : Boolean(before[key]) && !after[key];
}

/** Returns the changes of backup policies. Those in `first` must precede the removal of the `leaving` nodes. */
export async function policySteps(
  wanted: Wanted,
  clusterId: string,
  leaving: string[],
  context: Context,
): Promise<Record<'first' | 'last', Setting[]>> {
  const steps: Record<'first' | 'last', Setting[]> = { first: [], last: [] };
  const all = await policyDifferences(wanted, clusterId, context);
  if (all.length === 0) return steps;
  if (all.some(({ field }) => /\.(\d+|offsiteTarget)$/.test(field)))
    await findTargets(wanted, clusterId, context);
  const path = `/clusters/${clusterId}/backup-policies`;
  const stored = await context.api.list<Stored>(path);
  const listOf = ({ nodeAlias }: Stored): Setting[] => steps[leaving.includes(nodeAlias) ? 'first' : 'last'];
  for (const [index, policy] of wanted.policies.entries()) {
    const { name } = policy;
    const differences = all.filter(({ field }) => field.split('.')[1] === String(index));
    const before = stored.find((each) => each.name === name);
    if (differences.length === 0) continue;
    if (!before) {
      const title = { en: `Create backup policy ${name}`, zh: `创建备份策略 ${name}` };
      steps.last.push({ operation: 'create-backup-policy', title, path, input: policy, differences });
      continue;
    }
    const fields = differences.map(({ field }) => field.split('.')[2] ?? '');
    const keyOf = (field: string): Key => (field === 'offsiteTarget' ? 'offsiteTargetId' : (field as Key));
    listOf(before).push({
      operation: 'backup-policy',
      title: { en: `Change backup policy ${name}`, zh: `修改备份策略 ${name}` },
      path: `${path}/${before.id}`,
      input: Object.fromEntries(fields.map(keyOf).map((key) => [key, policy[key]])),
      differences,
      removes: fields
        .filter((field) => takesAway(keyOf(field), before, policy))
        .map((field) => `backupPolicies.${name}.${field}`),
    });
  }
  for (const policy of stored.filter(({ name }) => !wanted.policies.some((each) => each.name === name)))
    listOf(policy).push({
      operation: 'delete-backup-policy',
      title: { en: `Delete backup policy ${policy.name}`, zh: `删除备份策略 ${policy.name}` },
      path: `${path}/${policy.id}/delete`,
      input: {},
      differences: [{ field: 'backupPolicies', actual: policy.name }],
      removes: [`backupPolicies.${policy.name}`],
    });
  return steps;
}
