import type { Page } from '@/lib/api/paging';
import type { Draft } from '@/lib/api/requests/drafts';
import type { DryRun, Review } from '@/lib/api/requests/operation-schemas';
import type { RequestSummary } from '@/lib/change-control/schemas';
import type { Environment } from '@/lib/core/names/cluster-environment';
import type { Change, Changes } from '@/lib/operations/apply/schemas';
import { wantedHosts } from '../../cluster-file/logins';
import type { Context } from '../context';
import { type Artifact, locate, type Stored } from '../deploy/artifacts';
import { environmentDifferences } from '../deploy/compare';
import type { Wanted } from '../deploy/wanted';
import { findHosts } from '../ensure-hosts';
import { policySteps } from './policies';

export interface Step extends Change {
  /** For a setting, which has no run: where its input is posted. */
  path?: string;
  review?: Review | undefined;
  dryRun?: DryRun | undefined;
}

export interface Plan extends Omit<Changes, 'changes'> {
  steps: Step[];
  role: string;
  /** The stored one, or else the file's. */
  environment: Environment | undefined;
}

/** A file and its deployed cluster. */
export interface Job {
  wanted: Wanted;
  id: string;
  context: Context;
}

/** Finds the file's package and licence in Deck, preferring those that the cluster has. Changes nothing. */
export async function locateArtifacts({ wanted, id, context }: Job): Promise<void> {
  const draft = await context.api.get<Draft>(`/clusters/${id}/draft`);
  for (const kind of ['package', 'licence'] as const) {
    const artifact = wanted[kind];
    if (artifact.omitted) continue;
    const isNew = artifact.path && !(await context.api.list<Stored>(`/${kind}s`)).some(artifact.matches);
    if (!isNew)
      wanted[kind] = await locate({ ...artifact, path: undefined }, draft[`${kind}Id`], wanted, context);
  }
}

const named = ({ omitted, id, label }: Artifact, more: object): object | undefined =>
  omitted ? undefined : { id, label, ...more };

/** Works out what is left to do from the cluster as it is now. */
export async function planOf({ wanted, id, context }: Job): Promise<Plan> {
  const { spec, fit, numbered, file, package: pack, licence, password } = wanted;
  const { restart, online, method, finalize } = context.flags;
  const hosts = await findHosts(wantedHosts(wanted), context);
  // The SSH address identifies a host, so another address for its nodes is no move.
  const addresses = spec.hosts.flatMap(({ address }, index) => {
    const known = hosts[index];
    const member = known?.clusters.find((cluster) => cluster.id === id);
    const host = known && member ? (member.nodeAddress ?? known.nodeAddress ?? known.address) : address;
    return host.toLowerCase() === address.toLowerCase() ? [] : [{ host, address }];
  });
  const { changes, ...plan } = await context.api.query<Changes & Pick<Plan, 'role'>>(
    `/clusters/${id}/changes`,
    {
      spec,
      fit,
      numbered,
      ...(addresses.length > 0 && { addresses }),
      restart,
      online,
      method,
      finalize,
      options: file.options,
      package: named(pack, { version: pack.version }),
      licence: named(licence, { base64: licence.base64 }),
    },
  );
  const nodes = changes.findLast(({ operation }) => operation === 'setup');
  const { first, last } = await policySteps(wanted, id, nodes?.removes ?? [], context);
  const steps = changes.flatMap((change): Step[] => {
    if (change.operation === 'backup-schedule')
      return [{ ...change, path: `/clusters/${id}/backup-schedule` }];
    if (change !== nodes) return [change];
    // Only an administrator may send Deck's stored password to a new host without knowing it.
    const input =
      change.input && plan.role !== 'administrator' ? { ...change.input, password } : change.input;
    return [...first, { ...change, input, dependent: change.dependent || first.length > 0 }];
  });
  const path = `/clusters/${id}/environment`;
  const stored = (await context.api.get<{ environment: Environment | null }>(path)).environment ?? undefined;
  const labelling = environmentDifferences(wanted, stored).map((difference) => ({
    operation: 'environment',
    title: { en: 'Set the environment', zh: '设置环境' },
    path,
    input: { environment: file.environment },
    differences: [difference],
  }));
  return { ...plan, environment: stored ?? file.environment, steps: [...steps, ...last, ...labelling] };
}

/** Returns the request that an earlier command may have made for this step, so that a repeat makes no second one. */
export async function openRequest(
  { operation }: Step,
  { id, context }: Job,
): Promise<RequestSummary | undefined> {
  for (const state of ['pending', 'scheduled']) {
    const { items } = await context.api.get<Page<RequestSummary>>(`/requests?clusterId=${id}&state=${state}`);
    const request = items.find((each) => each.operation === operation);
    if (request) return request;
  }
  return undefined;
}
