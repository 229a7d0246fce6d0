// Visits the hosts for a review.
import 'server-only';
import pMap from 'p-map';
import { z } from 'zod';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import type { Destroyed } from '@/lib/cluster/records/destroyed';
import { isContainerized } from '@/lib/cluster/records/layout';
import { shell } from '@/lib/core/commands/quote';
import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { db } from '@/lib/platform/db/client';
import type { HostContext } from '@/lib/runs/action';
import { HOSTS_AT_ONCE, MINUTE } from '@/lib/runs/steps';
import { distinct } from '../deploy/attempts/record';
import { unreachable } from './findings';
import type { Listed, ListedPath } from './listed';
import { asideIn, records, sizesOf } from './on-host';

export const DestroyInput = z.object({
  clusterId: z.string().max(64),
  skipHosts: z
    .array(z.string().max(255))
    .max(5000)
    .optional()
    .describe('Hosts to leave as they are, such as lost ones, by id, name or address.'),
});
export type DestroyInput = z.infer<typeof DestroyInput>;

interface Host {
  hostId: string;
  address: string;
}

/** What a review found. `hosts` are those with work to do. */
export interface Inspected<H> {
  hosts: H[];
  paths: ListedPath[];
  findings: Finding[];
}

/** A host that is skipped or no longer in the inventory gets `skipped`, and one that does not respond a blocker. */
export async function inspectHosts<H extends Host, R>(
  { clusterId, skipHosts = [] }: DestroyInput,
  hosts: H[],
  skipped: (host: H) => Finding[],
  inspect: (ctx: HostContext, host: H) => Promise<Inspected<R>>,
): Promise<Inspected<R>> {
  const visit = async (host: H): Promise<Inspected<R>> => {
    const row = await db().host.findUnique({ where: { id: host.hostId } });
    if (!row || [row.id, row.name, row.address, host.address].some((name) => skipHosts.includes(name)))
      return { hosts: [], paths: [], findings: skipped(host) };
    try {
      return await withHost(row.id, (conn) =>
        inspect({ ...inspectionContext(clusterId, conn), signal: AbortSignal.timeout(5 * MINUTE) }, host),
      );
    } catch (error) {
      if (!isAppError(error)) throw error;
      const { code, text, detail } = error;
      const blocker =
        code === 'DESTROY-UNCHECKED'
          ? { ...findingOf(error), host: host.address }
          : unreachable(host.address, [`${code}: ${text.en}`, detail.seen].filter(Boolean).join('\n'));
      return { hosts: [], paths: [], findings: [blocker] };
    }
  };
  const all = await pMap(hosts, visit, { concurrency: HOSTS_AT_ONCE });
  return {
    hosts: all.flatMap((each) => each.hosts),
    paths: all.flatMap((each) => each.paths),
    findings: distinct(all.flatMap((each) => each.findings)),
  };
}

export const listedOf = ({ paths, findings }: Inspected<unknown>): Listed => ({
  paths,
  unreachable: findings.flatMap(({ rule, host }) =>
    ['DESTROY-HOST-SILENT', 'DESTROY-UNCHECKED'].includes(rule) && host ? host : [],
  ),
});

/** The directories of one host in which a cluster's files are set aside. */
export const AsideArgs = z.object({
  clusterId: z.string().min(1),
  hostId: z.string(),
  address: z.string(),
  roots: z.array(z.string().startsWith('/')),
  asRoot: z.boolean(),
  /** For the files of an earlier attempt to deploy the cluster. */
  asideId: z.string().optional(),
});
export type AsideArgs = z.infer<typeof AsideArgs>;

export const asidePaths = ({ roots, clusterId, asideId = clusterId }: AsideArgs): string[] =>
  roots.map((root) => asideIn(root, asideId));

/** Returns whether a review saw the files that were set aside in a directory. */
export const isSeen = (paths: ListedPath[], clusterId: string, address: string, root: string): boolean =>
  paths.some(({ host, path }) => host === address && path === asideIn(root, clusterId));

/** Measures what is set aside, and adds the findings of `check`. The files of `attempts` may be gone already. */
export function inspectAside(
  input: DestroyInput,
  was: Destroyed,
  check: (ctx: HostContext, args: AsideArgs) => Promise<Finding[]>,
  left: (host: string, paths: string[]) => Finding,
  attempts: AsideArgs[] = [],
): Promise<Inspected<AsideArgs>> {
  const hosts: AsideArgs[] = [...groupBy(was.roots, ({ hostId }) => hostId)].map(([hostId, here]) => ({
    clusterId: input.clusterId,
    hostId,
    address: here[0]?.address ?? '',
    roots: here.map(({ root }) => root),
    asRoot: was.installations.some(isContainerized),
  }));
  const skipped = (args: AsideArgs): Finding[] => [left(args.address, asidePaths(args))];
  return inspectHosts(input, [...hosts, ...attempts], skipped, async (ctx, args) => {
    const { address: host, asRoot } = args;
    const present = await records(ctx, asRoot, [
      shell`checked find ${asidePaths(args)} -maxdepth 0 -type d -print0`,
    ]);
    const missing =
      was.state === 'partial' || args.asideId
        ? []
        : asidePaths(args).filter((path) => !present.includes(path));
    const sizes = await sizesOf(ctx, asRoot, present);
    return {
      hosts: [args],
      paths: present.map((path) => ({ host, path, bytes: sizes.get(path) ?? null })),
      findings: [...(missing.length > 0 ? [left(host, missing)] : []), ...(await check(ctx, args))],
    };
  });
}
