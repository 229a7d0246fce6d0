// Describes a plan in the terms of the operation table.
import { restoreBackupType, takeBackupType } from '@/lib/cluster/backup-files/args';
import { metadataKinds } from '@/lib/cluster/backup-files/kinds';
import { recordSetupType } from '@/lib/cluster/rollout/node-change-args';
import { nodesOfSteps } from '@/lib/cluster/rollout/plan-position';
import { stepsOf } from '@/lib/runs/find-steps';
import type { Plan, PlanStep } from '@/lib/runs/plan';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import type { Request } from '@/lib/state/scope';
import type { HostState, Scope } from '@/lib/state/types';

type Hosts = Pick<HostState, 'id' | 'address'>[];

/** Hosts are matched by id, because an address may have changed since the plan was made. */
export function scopeOfSteps(hosts: Hosts, steps: PlanStep[]): Scope {
  const addresses = new Map(hosts.map(({ id, address }) => [id, address]));
  const starts = steps.flatMap((step) => {
    const aliases = effectsOf(step).starts;
    return (aliases.length > 0 ? nodesOfSteps([step]) : [])
      .filter(({ alias }) => aliases.includes(alias))
      .map(({ alias, role, hostId, address }) => ({ alias, role, host: addresses.get(hostId) ?? address }));
  });
  // A stop by itself needs no host: the leader can remove the nodes of a lost one.
  const used = steps.flatMap(({ hostId, host }) => (hostId ? (addresses.get(hostId) ?? host ?? []) : []));
  return {
    hosts: [...new Set([...used, ...starts.map(({ host }) => host)])],
    starts,
    stops: steps.flatMap((step) => effectsOf(step).stops),
    backsUp: steps.some(({ action }) => action === takeBackupType.name),
  };
}

/** A run does not store its input. This recovers the fields that the table reads. */
function inputOf(plan: Plan): Request['input'] {
  const lenient = { skipInvalid: true };
  const [change] = stepsOf(plan, recordSetupType, lenient);
  if (change) return { undoes: change.args.undoes, finishes: change.args.finishes, ha: change.args.wish.ha };
  const restores = plan.kind === 'restore' ? stepsOf(plan, restoreBackupType, lenient) : [];
  const parts = restores.flatMap(({ args }) =>
    args.items.map(({ kind }) => (metadataKinds.includes(kind) ? 'metadata' : 'configuration')),
  );
  return restores[0] ? { id: restores[0].args.id, what: [...new Set(parts)] } : {};
}

export function requestOf(hosts: Hosts, plan: Plan): Required<Request> {
  return { operation: plan.kind, input: inputOf(plan), planned: scopeOfSteps(hosts, planSteps(plan)) };
}
