import 'server-only';
import { AppError } from '@/lib/core/errors/errors';
import { updateHost } from '@/lib/inventory/hosts/add-hosts';
import { assignCredential, workAs } from '@/lib/inventory/hosts/change-login';
import { forgetRoutes } from '@/lib/inventory/hosts/node-ports';
import { workingRoute } from '@/lib/inventory/hosts/node-route';
import type { Actor } from '@/lib/platform/audit/write';
import { db } from '@/lib/platform/db/client';
import type { Repair } from './repairs';

const hostOf = (id: string) => db().host.findUniqueOrThrow({ where: { id } });

/** Stores a route by which Deck reaches the host's nodes; returns false if there is none. */
async function chooseRoute(id: string, ports: number[], actor: Actor): Promise<boolean> {
  const host = await hostOf(id);
  const nodePorts = await workingRoute(host, ports);
  const { name, credentialId, viaId } = host;
  if (nodePorts && nodePorts !== host.nodePorts)
    await updateHost({ id, name, credentialId, way: { viaId, nodePorts } }, actor);
  return nodePorts !== undefined;
}

const noRoute = () =>
  new AppError('TAKE-UNREACHABLE', {
    en: 'Deck tried to reach the nodes in three ways: at their configured addresses, at their host’s SSH address and through an SSH tunnel. All three attempts failed.',
    zh: 'Deck 尝试了三种方式，均无法连接节点：使用节点配置的地址、使用主机的 SSH 地址、经 SSH 转发。',
    remedy: {
      en: 'Open the nodes’ ports to Deck in the firewall. Alternatively, allow SSH tunnels by setting “AllowTcpForwarding yes” in sshd_config.',
      zh: '请在防火墙中对 Deck 开放节点端口，或在 sshd_config 中设置 AllowTcpForwarding yes。',
    },
  });

async function apply(repair: Repair, actor: Actor): Promise<void> {
  const ids = repair.hosts.map(({ id }) => id);
  if (repair.kind === 'work-as') return workAs(ids, repair.user, actor);
  if (repair.kind === 'login') return assignCredential(ids, repair.credentialId ?? '', actor);
  if (repair.kind === 'node-address') {
    for (const { id, address } of repair.hosts) {
      const { name, credentialId } = await hostOf(id);
      await updateHost({ id, name, credentialId, nodeAddress: address }, actor);
    }
    // Routes are for administrators. The next scan reports the hosts that need one.
    if (actor.role !== 'administrator') return;
  }
  const routed = await Promise.all(repair.hosts.map(({ id, ports }) => chooseRoute(id, ports, actor)));
  if (repair.kind === 'route' && routed.includes(false)) throw noRoute();
}

/**
 * Changes the inventory as a take-over finding proposes, with the permissions of the Hosts page. Throws
 * TAKE-UNREACHABLE and the errors of `updateHost` and `workAs`.
 */
export async function applyRepair(repair: Repair, actor: Actor): Promise<void> {
  await apply(repair, actor).finally(forgetRoutes);
}
