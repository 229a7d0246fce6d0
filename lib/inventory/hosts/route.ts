import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import type { Actor } from '@/lib/platform/audit/write';
import type { Tx } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import type { HostRoute } from './schemas';

const direct: HostRoute = { viaId: null, nodePorts: 'direct' };

/** Returns the host followed by its jump hosts. The last one is reached directly. */
export async function routeTo(tx: Pick<Tx, 'host'>, id: string): Promise<Host[]> {
  const way = [];
  for (let next: string | null = id; next; ) {
    const host: Host = await tx.host.findUniqueOrThrow({ where: { id: next } });
    way.push(host);
    next = host.viaId;
  }
  return way;
}

/**
 * Throws HOST-WAY for non-administrators: a user who controls the route of logins and cluster passwords could
 * intercept them.
 */
export function requireAdministrator({ role }: Pick<Actor, 'role'>): void {
  if (role === 'administrator') return;
  throw new AppError('HOST-WAY', {
    en: 'Only administrators can change how Deck connects to a host and to the nodes on that host.',
    zh: '只有管理员可以设置 Deck 连接主机及其节点端口的方式。',
  });
}

/** Returns the change to a host's route for the audit log, if any. Throws HOST-WAY for a loop or a non-administrator. */
export async function changedRoute(
  tx: Tx,
  requested: HostRoute,
  actor: Pick<Actor, 'role'>,
  host: Pick<Host, 'viaId' | 'nodePorts'> & Partial<Host> = direct,
): Promise<Record<string, string | boolean | null> | undefined> {
  const { viaId, nodePorts, allowPlain } = requested;
  const plain = allowPlain !== undefined && allowPlain !== (host.allowPlain ?? false) && { allowPlain };
  if (viaId === host.viaId && nodePorts === host.nodePorts && !plain) return undefined;
  requireAdministrator(actor);
  const way = viaId ? await routeTo(tx, viaId) : [];
  const circle = way.findIndex(({ id }) => id === host.id);
  if (circle !== -1) {
    const names = way.slice(0, circle).map(({ name }) => name);
    throw new AppError('HOST-WAY', {
      en: `This jump host would create a loop: Deck already connects to ${names.join(', ')} through ${host.name}.`,
      zh: `使用该跳板机会形成循环：Deck 本就须经 ${host.name} 才能连接 ${names.join('、')}。`,
      remedy: { en: 'Choose another host.', zh: '请选择其他主机。' },
    });
  }
  return { via: way[0]?.name ?? null, nodePorts, ...plain };
}
