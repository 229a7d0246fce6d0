// A removed node keeps its files, so a reboot or a script can start it again.
import 'server-only';
import { z } from 'zod';
import { serviceOf } from '@/lib/cluster/installations/process/compose';
import { unitName } from '@/lib/cluster/installations/process/systemd-unit';
import { nodesIn } from '@/lib/cluster/records/layout';
import { NodeArgs } from '@/lib/cluster/records/node';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import type { NodeChange } from '@/lib/core/topology/change-nodes';
import { goneFindings } from '@/lib/core/topology/change-nodes-gone';
import { isLaunched } from '@/lib/core/topology/roles';
import { db, type Tx } from '@/lib/platform/db/client';
import { type SettingKey, writeSetting } from '@/lib/platform/db/write-setting';
import { json } from '@/lib/runs/store';

const MOST_NODES = 50;

const RemovedNode = NodeArgs.extend({ removedAt: z.number() });
export type RemovedNode = z.infer<typeof RemovedNode>;

export const removedNodesKey = (clusterId: string): SettingKey => `removed-nodes:${clusterId}`;

/** Returns the nodes that were removed, or moved to another address, newest first. */
export async function removedNodesOf(clusterId: string, client: Tx = db()): Promise<RemovedNode[]> {
  const row = await client.setting.findUnique({ where: { key: removedNodesKey(clusterId) } });
  return z.array(RemovedNode).catch([]).parse(row?.value);
}

export async function noteRemovedNodes(
  tx: Tx,
  before: ResolvedCluster,
  after: ResolvedCluster,
): Promise<void> {
  const staying = after.installations.flatMap(nodesIn);
  const nodes = [
    ...before.installations.flatMap(nodesIn).map((node) => ({ ...node, removedAt: Date.now() })),
    ...(await removedNodesOf(before.id, tx)),
  ].filter((node) => !staying.some(({ address, port }) => address === node.address && port === node.port));
  const key = removedNodesKey(before.id);
  const value = json(nodes.slice(0, MOST_NODES));
  await writeSetting(tx, key, value);
}

/** Returns how to stop these nodes of one host permanently. */
export function howToDisable(nodes: NodeArgs[]): Text {
  const launched = nodes.filter(isLaunched);
  const units = launched.flatMap((node) => (serviceOf(node) ? [] : (node.start?.unit ?? unitName(node))));
  const steps: Text[] = launched
    .flatMap((node) => serviceOf(node) ?? [])
    .map(({ project, service }) => {
      const command = shell`cd ${project} && docker compose ps -aq ${service} | xargs docker update --restart=no && docker compose stop ${service}`;
      return { en: `Run “${command}”.`, zh: `请执行“${command}”。` };
    });
  if (units.length > 0) {
    const command = shell`systemctl disable ${units}; systemctl stop ${units}`;
    steps.push({
      en: `If the nodes are systemd services, run “${command}” as root. Otherwise remove the cron entry or script that starts them.`,
      zh: `如果节点是 systemd 服务，请以 root 执行“${command}”；否则请删除启动它们的 cron 任务或脚本。`,
    });
  }
  const ports = nodes.map(({ port }) => port);
  steps.push({
    en: `Use “ss -ltnp” and “kill” to end any process that still listens on: ${ports.join(', ')}.`,
    zh: `请用“ss -ltnp”和“kill”结束仍在监听以下端口的进程：${ports.join('、')}。`,
  });
  return { en: steps.map(({ en }) => en).join(' '), zh: steps.map(({ zh }) => zh).join('') };
}

/** Returns `goneFindings`, with what to do if a lost host returns. */
export function goneWithRemedies(
  cluster: ResolvedCluster,
  change: NodeChange,
  facts: Parameters<typeof goneFindings>[2],
): Finding[] {
  const nodes = cluster.installations.flatMap(nodesIn).filter(({ alias }) => change.remove.includes(alias));
  return goneFindings(cluster.spec, change, facts).map((found) => {
    if (found.rule !== 'SETUP-HOST-GONE' || !found.remedy) return found;
    const how = howToDisable(nodes.filter(({ address }) => address === found.host));
    const remedy = {
      ...found.remedy,
      en: `${found.remedy.en} If it returns after the removal, stop them there yourself. ${how.en}`,
      zh: `${found.remedy.zh}若它在移除之后才恢复，须在该主机上自行停止这些节点。${how.zh}`,
    };
    return { ...found, remedy };
  });
}
