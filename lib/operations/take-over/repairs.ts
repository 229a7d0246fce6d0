import { z } from 'zod';
import { type Finding, isQuestion } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';
import { UnixUser } from '@/lib/inventory/hosts/credential-schemas';

const Id = z.string().max(100);
const many = <T extends z.ZodType>(item: T) => z.array(item).min(1).max(500);
const Ports = z.array(z.number().int().min(1).max(65_535)).max(20);

/** A change to the inventory that removes the cause of a finding. None changes anything on a host. */
export const Repair = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('node-address'),
    hosts: many(z.object({ id: Id, address: z.string().max(253), ports: Ports })),
  }),
  z.object({ kind: z.literal('route'), hosts: many(z.object({ id: Id, ports: Ports })) }),
  z.object({ kind: z.literal('work-as'), hosts: many(z.object({ id: Id })), user: UnixUser }),
  z.object({ kind: z.literal('login'), hosts: many(z.object({ id: Id })), credentialId: Id.optional() }),
]);
export type Repair = z.infer<typeof Repair>;

/** A finding of take-over, with what the page can do about it. */
export interface TakeOverFinding extends Finding {
  repair?: Repair;
  /** Node addresses of inventory hosts that must be selected too. */
  select?: string[];
}

function merge(first: TakeOverFinding, all: TakeOverFinding[]): TakeOverFinding {
  if (all.length === 1) return first;
  const { host, alias, repair, select, ...common } = first;
  const lines = all.flatMap(({ seen }) => seen?.split('\n') ?? []);
  const hosts = all.flatMap((each): { id: string }[] => each.repair?.hosts ?? []);
  return {
    ...common,
    ...(host && all.every((each) => each.host === host) && { host }),
    ...(alias && all.every((each) => each.alias === alias) && { alias }),
    ...(lines.length > 0 && { seen: [...new Set(lines)].join('\n') }),
    ...(repair && {
      repair: { ...repair, hosts: [...new Map(hosts.map((h) => [h.id, h])).values()] } as Repair,
    }),
    ...(select && { select: all.flatMap((each) => each.select ?? []) }),
  };
}

/** Merges findings that differ only in their location into one, whose `seen` lists every location. Findings that must be accepted are not merged. */
export function groupByCause(findings: TakeOverFinding[]): TakeOverFinding[] {
  const causeOf = (finding: TakeOverFinding) => {
    const { host, alias, seen, repair, select: _, ...rest } = finding;
    const own = isQuestion(finding) || !seen ? [host, alias, seen] : [];
    return JSON.stringify([rest, repair?.kind, ...own]);
  };
  return [...groupBy(findings, causeOf).values()].flatMap((all) => (all[0] ? [merge(all[0], all)] : []));
}
