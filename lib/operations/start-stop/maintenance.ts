import type { NodeArgs } from '@/lib/cluster/records/node';
import type { OperateFacts, OperateVerb } from '@/lib/cluster/rollout/operate-facts';
import type { Finding } from '@/lib/core/finding';
import { finding } from '@/lib/core/make-finding';
import { canElect } from '@/lib/safety/skipped-hosts/skip';
import { inMaintenanceRefusal } from '@/lib/state/refusals/messages';
import type { Case } from '../operation';

/** An operation on the whole cluster leaves out hosts in maintenance, if the other `nodes` can work without them. */
export function maintenanceFindings(
  verb: OperateVerb,
  {
    state,
    input: { aliases },
    facts: { maintained = [] },
  }: Case<{ aliases?: string[] | undefined }, OperateFacts>,
  nodes: NodeArgs[],
): Finding[] {
  if (aliases)
    return maintained
      .filter((host) => verb !== 'stop' && host.aliases.some((alias) => aliases.includes(alias)))
      .map(inMaintenanceRefusal);
  const works =
    verb === 'stop'
      ? nodes.length > 0
      : canElect(
          state,
          nodes.map(({ alias }) => alias),
        );
  if (!works || verb === 'rolling-restart') return maintained.map(inMaintenanceRefusal);
  return maintained.map(({ name }) =>
    finding.info('MAINTENANCE-SKIPPED', {
      en: `${name} is in maintenance, so its nodes are left out.`,
      zh: `${name} 正在维护，此操作不包含其节点。`,
      remedy: { en: 'They start when the host leaves maintenance.', zh: '这些节点将在主机退出维护时启动。' },
    }),
  );
}
