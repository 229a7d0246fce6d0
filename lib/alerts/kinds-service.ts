const standard = { enabled: true, severity: 'critical', threshold: null, forS: 0, clearS: 0 } as const;

/** Alerts about nodes that run, but may fail their clients. */
export const serviceKinds = {
  'service-unknown': {
    name: { en: 'Cannot tell whether clients are served', zh: '无法确定业务是否正常' },
    explanation: {
      en: 'Deck has no evidence that reads and writes work, and none that they fail.',
      zh: 'Deck 既无法确认读写正常，也没有读写失败的证据。',
    },
    remedy: {
      en: 'Try a query from a client. Check the load of the hosts, and the network between Deck and the cluster.',
      zh: '请从客户端执行一次查询，并检查主机负载以及 Deck 与集群之间的网络。',
    },
    standard: { ...standard, severity: 'warning', forS: 60, clearS: 15 },
  },
  'read-failed': {
    name: { en: 'Tables cannot be read', zh: '表无法读取' },
    explanation: {
      en: 'Deck’s regular query of a table failed twice, although all data nodes are running.',
      zh: '所有数据节点均在运行，但 Deck 对某张表的定期查询连续两次失败。',
    },
    remedy: {
      en: 'Read the logs of the listed nodes, and check that their disks are mounted. If files are lost, repair the replicas or restore a table backup.',
      zh: '请查看所列节点的日志，并确认数据盘已挂载。若文件已丢失，请修复副本或从库表备份恢复。',
    },
    standard,
  },
  'write-failed': {
    name: { en: 'Writes fail', zh: '写入失败' },
    explanation: {
      en: 'The write probe failed twice. An administrator turns it on for each cluster, on the Health page.',
      zh: '写入探测连续两次失败。该探测由管理员在各集群的健康状况页开启。',
    },
    remedy: {
      en: 'Read the logs of the data nodes and the controller. Check that their disks have free space and can be written to.',
      zh: '请查看数据节点和控制节点的日志，并确认磁盘有剩余空间且可写。',
    },
    standard,
  },
  'databases-missing': {
    name: { en: 'Node returned without its databases', zh: '节点重启后数据库缺失' },
    explanation: {
      en: 'A node has started without the data that it had. Dropping a database does not raise this alert.',
      zh: '节点启动后缺少原有数据。正常删除数据库不会触发此告警。',
    },
    remedy: {
      en: 'Stop all writers and the listed nodes. Mount their disks or move the files back, then start them. If the files are lost, restore a backup. To give up the data, restart these nodes in Deck.',
      zh: '请停止所有写入和所列节点，挂载数据盘或将文件移回原处后再启动。若文件已丢失，请从备份恢复。如确定放弃这些数据，请在 Deck 中重启这些节点。',
    },
    standard,
  },
  'node-restarted': {
    name: { en: 'Node restarted unexpectedly', zh: '节点意外重启' },
    explanation: {
      en: 'A node has restarted, and Deck did not cause it. The alert clears after 15 minutes without another restart.',
      zh: '节点发生了并非由 Deck 发起的重启。15 分钟内未再重启则自动解除。',
    },
    remedy: {
      en: 'Read the node’s log from just before the restart. On its host, check “dmesg -T” for a lack of memory.',
      zh: '请查看该节点重启前的日志，并在主机上用“dmesg -T”检查是否内存不足。',
    },
    standard: { ...standard, severity: 'warning' },
  },
  'certificate-expiring': {
    name: { en: 'Certificate expiring', zh: '证书即将到期' },
    explanation: {
      en: 'A node’s HTTPS certificate has expired, or expires within the number of days set in this rule.',
      zh: '节点的 HTTPS 证书已过期，或将在本规则设定的天数内到期。',
    },
    remedy: {
      en: 'Replace the certificate on the hosts and restart the nodes. If the Connections page then asks, accept the new certificate.',
      zh: '请在主机上更换证书并重启节点。如“连接”页随后要求确认，请接受新证书。',
    },
    limit: { unit: { en: 'days', zh: '天' }, min: 1, max: 365, step: 1 },
    standard: { ...standard, severity: 'warning', threshold: 30, forS: 60 },
  },
} as const;
