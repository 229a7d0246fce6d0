// Two controllers must never lead the same data nodes.

import { z } from 'zod';
import { askIdentity } from '@/lib/cluster/installations/sessions/open-node';
import { NodeArgs } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import { asCannotTell, refusalOf } from '@/lib/core/errors/errors';
import { type CannotTell, isCannotTell } from '@/lib/core/findings/cannot-tell';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { namesOf } from '@/lib/core/topology/nodes';
import { peerFindings } from '@/lib/operations/scaling/presence';
import { howToDisable } from '@/lib/operations/scaling/removed-nodes';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import type { Action } from '@/lib/runs/action';

const ASK_MS = 3000;

/** A lost host is unreachable. Any other failure means that something there accepted the connection. */
async function isRunning({ alias, address, port }: NodeArgs): Promise<boolean | CannotTell> {
  try {
    return (await askIdentity({ host: address, port }, ASK_MS)).alias === alias;
  } catch (error) {
    return isDdbError(error, 'DDB-UNREACHABLE') ? false : asCannotTell(error);
  }
}

const mayBeRunning = ({ alias, address, port }: NodeArgs, { because, seen }: CannotTell): Finding =>
  finding.error('RECOVERY-STILL-RUNNING', {
    en: `Deck could not tell whether ${alias} is still running. ${because.en}`,
    zh: `Deck 无法确定 ${alias} 是否仍在运行。${because.zh}`,
    host: address,
    seen,
    remedy: {
      en: `Stop the process that listens on ${address}:${port}. If the host is lost, turn it off or disconnect it from the network. Then try again.`,
      zh: `请停止监听 ${address}:${port} 的进程；如果该主机已损坏，请将其关机或断开网络。然后重试。`,
    },
  });

/** Returns blockers if one of these nodes answers on its port, or may be hanging there. */
export async function stillRunning(nodes: NodeArgs[]): Promise<Finding[]> {
  const answers = await Promise.all(nodes.map(async (node) => ({ node, runs: await isRunning(node) })));
  const running = answers.flatMap(({ node, runs }) => (runs === true ? node : []));
  if (running.length === 0)
    return answers.flatMap(({ node, runs }) => (isCannotTell(runs) ? mayBeRunning(node, runs) : []));
  return [
    finding.error('RECOVERY-STILL-RUNNING', {
      en: `These nodes are running, so their host is not lost: ${namesOf(running)}.`,
      zh: `以下节点仍在运行，其主机并未丢失：${namesOf(running, 'zh')}。`,
      remedy: {
        en: 'If their data is lost all the same, stop them first: on the Overview tab, or on their host.',
        zh: '如果其数据确已丢失，请先在“概览”页或其主机上停止这些节点。',
        targets: ['page overview'],
      },
    }),
  ];
}

export function mayReturn(nodes: NodeArgs[]): Finding {
  const host = nodes[0]?.address ?? '';
  const how = howToDisable(nodes);
  return finding.error('RECOVERY-HOST-GONE', {
    en: `I confirm that DolphinDB will not start again on ${host}. Two controllers for the same data nodes can corrupt data.`,
    zh: `我确认 ${host} 上的 DolphinDB 不会再次启动。两个控制节点同时管理相同的数据节点可能损坏数据。`,
    host,
    accept: 'answer',
    remedy: {
      en: `If the host returns, keep it off the network until its nodes are disabled. ${how.en}`,
      zh: `如果该主机恢复，请先禁用其节点，再接入网络。${how.zh}`,
    },
  });
}

/** Once the spare is recorded, the cluster's layout no longer has the former nodes. */
async function askOthers(clusterId: string, nodes: NodeArgs[]): Promise<Finding[]> {
  const { address = '', dir = '' } = nodes[0] ?? {};
  const others = (await resolveCluster(clusterId)).installations.filter((at) => at.address !== address);
  const former = { hostId: '', address, dir, number: 1, files: {}, nodes };
  return peerFindings({ installations: [...others, former] }, [address]);
}

/** Without host ids, because the run must not connect to the lost host. */
const Args = z.object({ nodes: z.array(NodeArgs.omit({ hostId: true })) });

export const requireGone: Action<z.infer<typeof Args>> = {
  name: 'recovery-require-gone',
  impact: 'disruptive',
  args: Args,
  describe: ({ nodes }) => ({
    commands: nodes.map(
      ({ alias, address, port }) => shell`# fail if ${alias} answers at ${address}:${port}`,
    ),
  }),
  async apply(ctx, args) {
    const nodes = args.nodes.map((node) => ({ ...node, hostId: '' }));
    const found = await stillRunning(nodes);
    if (found.length > 0) throw refusalOf(found);
    const seen = (await askOthers(ctx.clusterId, nodes)).filter(forbids);
    if (seen.length > 0) throw refusalOf(seen);
  },
};
