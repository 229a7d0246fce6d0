// Where a user has asked Deck to open a draft's ports, clients get them only once the password is set.
import 'server-only';
import { z } from 'zod';
import { hostOf } from '@/lib/cluster/installations/remote';
import { nodesIn } from '@/lib/cluster/records/layout';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import { AppError, toAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { draftRules, openToClients, openToCluster } from '@/lib/inventory/hosts/draft-ports';
import { openPorts } from '@/lib/inventory/hosts/probe/fix-commands';
import { db } from '@/lib/platform/db/client';
import type { Action } from '@/lib/runs/action';
import type { PlanStage } from '@/lib/runs/plan';
import { MINUTE, stageOf, stepOn } from '@/lib/runs/steps';

const Args = z.object({ hostId: z.string(), address: z.string(), ports: z.array(z.number().int()) });
type Args = z.infer<typeof Args>;

/** A host whose firewall has rules for the draft. */
export type FirewallHost = Pick<Args, 'hostId' | 'address'>;

export async function firewallHosts(clusterId: string): Promise<FirewallHost[]> {
  const rules = await draftRules(clusterId);
  const known = await db().host.findMany({ where: { id: { in: rules.map(({ hostId }) => hostId) } } });
  return rules.flatMap(({ hostId, address }) =>
    known.some(({ id }) => id === hostId) ? { hostId, address } : [],
  );
}

/** The ports are no more open than before, so the run continues and ends with a warning. */
function unchanged({ address, ports }: Args, error: unknown): AppError {
  const { text, detail } = toAppError(error);
  return new AppError('DEPLOY-FIREWALL', {
    en: `Deck could not update the firewall rules on ${address}. ${text.en}`,
    zh: `Deck 未能更新 ${address} 上的防火墙规则。${text.zh}`,
    seen: [`TCP ${ports.join(', ')}`, detail.seen].filter(Boolean).join('\n'),
    remedy: {
      en: 'If clients cannot connect, open the listed ports in that host’s firewall.',
      zh: '如果客户端无法连接，请在该主机的防火墙中放行所列端口。',
    },
    cause: error,
  });
}

const firewallAction = (
  name: string,
  change: typeof openToCluster,
  describe: Action<Args>['describe'],
): Action<Args> => ({
  name,
  impact: 'change',
  args: Args,
  describe,
  async apply(ctx, args) {
    try {
      await change((await hostOf(ctx)).conn, { ...args, clusterId: ctx.clusterId });
    } catch (error) {
      ctx.signal.throwIfAborted();
      throw unchanged(args, error);
    }
  },
});

export const limitPorts = firewallAction('limit-ports', openToCluster, ({ ports }) => ({
  commands: [
    shell`# in firewalld or ufw: allow only Deck and the cluster's hosts on these ports: ${ports.join(' ')}`,
  ],
}));

export const admitClients = firewallAction('admit-clients', openToClients, ({ ports, address }) => ({
  commands: [openPorts(ports, address), '# remove the rules that allow only Deck and the cluster’s hosts'],
}));

/** The first stage follows the draft's edits. The last comes after everything that can fail the deployment. */
export function withFirewallStages(
  stages: PlanStage[],
  { installations }: ResolvedCluster,
  hosts: FirewallHost[],
): PlanStage[] {
  const all = hosts.map((host) => {
    const nodes = installations.filter(({ hostId }) => hostId === host.hostId).flatMap(nodesIn);
    return { ...host, ports: nodes.map(({ port }) => port) };
  });
  const stageWith = (action: Action<Args>, title: Text, on: Args[]): PlanStage[] =>
    stageOf(
      action.name,
      title,
      on.map((args) => stepOn(args, action, title, args, 15 * MINUTE)),
    ).map((stage) => ({ ...stage, leaveOutOn: ['DEPLOY-FIREWALL'] }));
  const start = stages.findIndex(({ key }) => key === 'configure') + 1;
  return [
    ...stages.slice(0, start),
    ...stageWith(limitPorts, { en: 'Open the ports within the cluster', zh: '在集群内部放行端口' }, all),
    ...stages.slice(start),
    ...stageWith(
      admitClients,
      { en: 'Open the ports to clients', zh: '向客户端放行端口' },
      all.filter(({ ports }) => ports.length > 0),
    ),
  ];
}
