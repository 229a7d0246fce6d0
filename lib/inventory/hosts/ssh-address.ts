import 'server-only';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import { atField } from '@/lib/core/input/at-field';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import { type Endpoint, locationOf, requireAddress } from './address-range';
import { changedRoute, requireAdministrator } from './route';
import { proveSameMachine } from './same-machine';
import type { UpdateHostInput } from './schemas';

export type ProvenEndpoint = Endpoint & Partial<Pick<Host, 'hostKey' | 'hostKeyType'>>;

/** Throws HOST-EXISTS if another host has the address, and HOST-BUSY while another run may still connect to the old one. */
export async function requireMovable(tx: Tx, host: Host, to: Endpoint, ownRun?: string): Promise<void> {
  const others = await tx.host.findMany({ where: { id: { not: host.id } } });
  const other = others.find((each) => locationOf(each).toLowerCase() === locationOf(to).toLowerCase());
  if (other)
    throw new AppError('HOST-EXISTS', {
      en: `The host ${other.name} already has the SSH address ${locationOf(to)}.`,
      zh: `主机 ${other.name} 已使用 SSH 地址 ${locationOf(to)}。`,
      remedy: {
        en: `If ${other.name} is a second entry for this machine, remove it from the Hosts page. If it has moved too, edit it first.`,
        zh: `若 ${other.name} 是同一台机器的重复条目，请在“主机”页将其移除；若它的地址也已变更，请先修改它。`,
        targets: ['page hosts'],
      },
    });
  const reached = new Set([host.id]);
  for (const id of reached) for (const each of others) if (each.viaId === id) reached.add(each.id);
  const cluster = await tx.cluster.findFirst({
    where: {
      hosts: { some: { hostId: { in: [...reached] } } },
      runs: { some: { id: { not: ownRun ?? '' }, status: { in: ['queued', 'running', 'cancelling'] } } },
    },
  });
  if (cluster)
    throw new AppError('HOST-BUSY', {
      en: `A run of ${cluster.name} is using ${host.name}.`,
      zh: `集群 ${cluster.name} 的任务正在使用 ${host.name}。`,
      remedy: {
        en: 'Wait for the run or cancel it, then try again. A resumed run uses the new address.',
        zh: '请等待任务结束或将其取消，然后重试。继续执行的任务会使用新地址。',
      },
    });
}

/** Returns a host's new SSH address once it is proved, or undefined if the input keeps the old one. Audits a refusal. */
export async function provenEndpoint(
  input: UpdateHostInput,
  actor: Actor,
): Promise<ProvenEndpoint | undefined> {
  const host = await db().host.findUniqueOrThrow({ where: { id: input.id } });
  const { address = host.address, port = host.port, credentialId, way, verifiedKey } = input;
  if (address === host.address && port === host.port) return undefined;
  const to = { address: atField('address', () => requireAddress(address)), port };
  try {
    requireAdministrator(actor);
    if (way) await changedRoute(db(), way, actor, host);
    await requireMovable(db(), host, to);
    return {
      ...to,
      ...(await proveSameMachine(host, { ...host, ...to, ...way, credentialId }, verifiedKey)),
    };
  } catch (error) {
    await writeAudit(db(), actor, {
      action: 'host.update',
      ...about('host', host.id, host.name),
      outcome: 'refused',
      details: { address: locationOf(to), code: toAppError(error).code },
    });
    throw error;
  }
}

/** A host that is named after its SSH address follows it, if that name is free. */
export async function nameAfterMove(tx: Tx, host: Host, name: string, to?: Endpoint): Promise<string> {
  if (!to || name !== host.name || (name === host.address && name === to.address)) return name;
  const follows = [host.address, locationOf(host)].includes(name) && locationOf(to).length <= 60;
  return follows && (await tx.host.count({ where: { name: locationOf(to) } })) === 0 ? locationOf(to) : name;
}
