import { inspectProcess, launcherOf } from '@/lib/cluster/installations/launch/inspect';
import { inspectionContext } from '@/lib/cluster/installations/launch/inspection-context';
import { programOf } from '@/lib/cluster/installations/launch/programs';
import { unknownLaunchers } from '@/lib/cluster/installations/launch/unknown-launchers';
import { isNoRoot } from '@/lib/cluster/installations/remote';
import { isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { HostConnection } from '@/lib/protocols/ssh/types';
import { type Member, membersOf, type SeenHost, type SeenLauncher } from './clusters';
import { locationsOf } from './paths';

async function inspectLauncher(
  conn: HostConnection,
  { host, at, started, site }: Member,
): Promise<SeenLauncher> {
  const process = host.processes.find(({ pid }) => pid === started.pid);
  if (!process) return { by: 'unknown', unknown: [] };
  const { own: dir, ...places } = locationsOf(at);
  const { alias, port, host: address } = site;
  const node = { dir, places, alias, port, address, role: started.role, hostId: host.id };
  const found = await inspectProcess(inspectionContext('', conn), node, process);
  if (!found) return { by: 'unknown', unknown: [] };
  const all = unknownLaunchers(found);
  const launcher = launcherOf(found);
  const unknown = all.map(({ text }) => text);
  const [nearest] = all;
  if (launcher.kind === 'supervisor') return { by: 'supervisord', unknown };
  if (launcher.kind === 'unit') return { by: { unit: launcher.unit }, unknown };
  if (!nearest) return { unknown };
  const script = found.shells.find(({ pid }) => pid === nearest.row.pid)?.file;
  return { by: { parent: script ?? programOf(nearest.row) }, unknown };
}

/** Inspects a host's controllers and agents the way a restart would. Read-only. */
export async function launchersOn(
  conn: HostConnection,
  host: SeenHost,
): Promise<Record<number, SeenLauncher>> {
  const launchers: Record<number, SeenLauncher> = {};
  for (const member of membersOf([host]).filter(({ at }) => !at.containerized))
    launchers[member.started.pid] = await inspectLauncher(conn, member).catch((error: unknown) => {
      // Other findings report that Deck cannot become root.
      if (isNoRoot(error)) return { by: 'unknown', unknown: [] };
      if (isAppError(error)) return { by: 'unknown', unknown: [error.text] };
      throw error;
    });
  return launchers;
}

/** Reports a controller or agent that Deck will not stop until an administrator has decided how. Pure. */
export function launcherNotices({ host, started, site }: Member): Finding[] {
  const unknown = host.launchers?.[started.pid]?.unknown ?? [];
  if (unknown.length === 0) return [];
  return [
    finding.warning('TAKE-LAUNCHER', {
      en: `Deck does not know how to stop and start ${site.alias} safely. ${unknown.map(({ en }) => en).join(' ')}`,
      zh: `Deck 不清楚如何安全地启停 ${site.alias}。${unknown.map(({ zh }) => zh).join('')}`,
      host: host.name,
      alias: site.alias,
      remedy: {
        en: 'You can take over the cluster now. Before Deck stops, restarts or upgrades this node, an administrator must decide how on the cluster’s Maintenance → Services page.',
        zh: '现在即可接管该集群。在 Deck 停止、重启或升级该节点之前，管理员须在集群的“运维 → 系统服务”页确定其启停方式。',
        targets: ['page services'],
      },
    }),
  ];
}
