// What nodes need from their hosts.
import { joinTexts, type Text } from '@/lib/core/text';
import type { NodeState } from '@/lib/state/types';
import { type Checks, standard } from './check';
import { isItsHost } from './excuses';
import { follows, overlaps } from './links';
import { probedBy } from './results';

export const readinessChecks = {
  'start-at-risk': {
    name: { en: 'Node may not start again', zh: '节点可能无法再次启动' },
    explanation: {
      en: 'After a crash, reboot or restart, a node would not start, or would start without its data.',
      zh: '节点在崩溃、主机重启或手动重启后将无法启动，或启动后找不到数据。',
    },
    remedy: {
      en: 'Correct the listed files or settings. Until then, do not stop a node that still runs.',
      zh: '请修正所列文件或设置。在此之前，请勿停止仍在运行的节点。',
    },
    standard: standard('critical', 0, 0),
    nature: 'risk',
    ...probedBy('readiness'),
    // The line names the host if its whole installation is gone.
    fixPage: ({ subject, seen }) =>
      seen.includes(`START-INSTALLATION: ${subject}`) ? `health#rebuild=${subject}` : '/hosts',
    causes: [follows(['incident host-emptied'], overlaps)],
    includes: ['CONTAINER-COMPOSE', 'V-FIL-01'],
    isProbeExcused: isItsHost,
    remedyFor(address: string, nodes: NodeState[]): Text | undefined {
      const own = nodes.flatMap(({ host, startProblem }) => (host === address && startProblem?.remedy) || []);
      return [...new Map(own.map((each) => [each.en, each])).values()].reduce<Text | undefined>(
        joinTexts,
        undefined,
      );
    },
  },
  'directory-unwritable': {
    name: { en: 'Node cannot write to its directories', zh: '节点无法写入其目录' },
    explanation: {
      en: 'A directory for data, metadata or logs is full, has no free inodes, is read-only or is closed to the node’s user.',
      zh: '数据、元数据或日志目录已满、inode 耗尽、只读，或节点的运行用户无权写入。',
    },
    remedy: {
      en: 'On the host, check the listed paths with “df -h”, “df -i”, “findmnt -T” and “ls -ld”. Free some space, mount the disk for writing, or give the paths back to the node’s user with “chown -R”. Create any that do not exist. If the disk has turned read-only, check “dmesg -T” for disk errors before you remount it. If table data fills the disk, make a little room first, then delete old data under Data → Free up space, or add a volume.',
      zh: '请在主机上用“df -h”、“df -i”、“findmnt -T”和“ls -ld”检查所列路径，然后清理空间、以可写方式挂载磁盘，或用“chown -R”将属主改回节点的运行用户。不存在的路径请先创建。若磁盘变为只读，重新挂载前请先用“dmesg -T”检查磁盘错误。若磁盘被表数据占满，请先腾出少量空间，再到“数据 → 释放空间”删除旧数据，或添加数据卷。',
      targets: ['page data', 'operation drop-partitions', 'operation add-volume'],
    },
    standard: standard('critical', 0, 0),
    nature: 'broken',
    ...probedBy('readiness'),
    fixPage: '/hosts',
    isMildWhileServed: true,
    explainsLogs: true,
    causes: [follows(['incident host-unwritable'], overlaps)],
    includes: ['H-DSK-02'],
    isProbeExcused: isItsHost,
  },
  'peer-unreachable': {
    name: { en: 'Nodes cannot reach each other', zh: '节点之间无法互通' },
    explanation: {
      en: 'A host cannot connect to a node that is running on another host. Queries and writes that involve both fail.',
      zh: '某台主机无法连接另一台主机上正在运行的节点，涉及两者的查询和写入会失败。',
    },
    remedy: {
      en: 'Open the listed ports between these hosts. Check their firewalls, routes and name resolution.',
      zh: '请在这些主机之间放通所列端口，并检查防火墙、路由和域名解析。',
    },
    standard: standard('critical', 0, 0),
    nature: 'broken',
    ...probedBy('readiness'),
    fixPage: '/hosts',
    causes: [follows(['incident host-cut-off'])],
    isProbeExcused: isItsHost,
  },
  'removed-node-running': {
    name: { en: 'Removed node is running', zh: '已移除的节点仍在运行' },
    explanation: {
      en: 'A node that was removed or moved runs at its old address. Its files still point to this cluster, and clients can still connect to it.',
      zh: '已移除或迁走的节点在原地址上运行。其配置仍指向本集群，客户端也仍能连接它。',
    },
    remedy: {
      en: 'On that host, stop the listed nodes and disable whatever starts them.',
      zh: '请在该主机上停止所列节点，并禁用其自动启动。',
    },
    standard: standard('warning', 0, 0),
    nature: 'risk',
    ...probedBy('readiness'),
    fixPage: '/hosts',
  },
} satisfies Checks;
