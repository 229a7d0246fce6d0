const minutes = { en: 'min', zh: '分钟' };

/** Alerts about streams, scheduled jobs and asynchronous replication. */
export const streamKinds = {
  'work-missing': {
    name: { en: 'Work missing after a restart', zh: '重启后业务未恢复' },
    explanation: {
      en: 'A run restarted a node, and some of its tables, subscriptions, engines, jobs or plugins did not come back or could not be checked, or a start-up script failed.',
      zh: '任务重启节点后，该节点原有的部分表、订阅、引擎、作业或插件没有恢复或无法确认，或启动脚本出错。',
    },
    remedy: {
      en: 'Create them again, and add them to the node’s start-up script. If you do not need them, select “No longer needed” on the Data → Streams page.',
      zh: '请重新创建，并写入节点的启动脚本。如已不再使用，请在“数据 → 流数据”页点击“不再需要”。',
    },
    standard: { enabled: true, severity: 'critical', threshold: null, forS: 0, clearS: 0 },
  },
  'stream-backlog': {
    name: { en: 'Stream backlog', zh: '流数据积压' },
    explanation: {
      en: 'A subscription, publishing or persistence queue holds at least the number of rows set in this rule. Rows that only wait for a full batch do not count. The alert clears below half of that number.',
      zh: '订阅、发布或持久化队列的深度达到本规则设定的行数。仅因未凑满 batchSize 而等待的不算积压。深度降到该值的一半以下后告警解除。',
    },
    remedy: {
      en: 'Find the queue on the Data → Streams page. Make the handler faster, raise its batchSize, or spread subscriptions over more threads with subExecutors.',
      zh: '请在“数据 → 流数据”页找到该队列，优化 handler、调大 batchSize，或调大 subExecutors 将订阅分散到更多线程。',
    },
    limit: { unit: { en: 'rows', zh: '行' }, min: 1, max: 1_000_000_000, step: 1 },
    standard: { enabled: true, severity: 'warning', threshold: 10_000, forS: 300, clearS: 60 },
  },
  'stream-queue-full': {
    name: { en: 'Stream queue nearly full', zh: '流数据队列将满' },
    explanation: {
      en: 'A queue has reached the share of its limit set in this rule. Full queues block writes to the stream table.',
      zh: '队列深度占上限的比例达到本规则设定的百分比。队列写满后，流数据表的写入会被阻塞。',
    },
    remedy: {
      en: 'Find the queue on the Data → Streams page. Fix or unsubscribe the slow subscriber. For a persistence queue, check the disk.',
      zh: '请在“数据 → 流数据”页找到该队列，修复或取消消费过慢的订阅。如果是持久化队列，请检查磁盘。',
    },
    limit: { unit: { en: '%', zh: '%' }, min: 10, max: 100, step: 1 },
    standard: { enabled: true, severity: 'critical', threshold: 80, forS: 0, clearS: 60 },
  },
  'stream-failing': {
    name: { en: 'Handler failing', zh: '订阅处理失败' },
    explanation: {
      en: 'A subscription’s handler has failed on new messages. The alert clears once it processes messages without an error.',
      zh: '订阅的 handler 处理新消息时出错。handler 重新正常处理消息后告警解除。',
    },
    remedy: {
      en: 'Read the last error on the Data → Streams page and fix the handler or the data. Check whether the failed messages must be replayed.',
      zh: '请在“数据 → 流数据”页查看最近的错误，修复 handler 或数据，并确认失败的消息是否需要重放。',
    },
    standard: { enabled: true, severity: 'warning', threshold: null, forS: 0, clearS: 300 },
  },
  'stream-stuck': {
    name: { en: 'Subscription stuck', zh: '订阅卡住' },
    explanation: {
      en: 'Messages are waiting, but the subscription has processed none for a minute plus twice its throttle.',
      zh: '队列中有消息，但订阅持续未处理任何消息，时长超过一分钟加两倍 throttle。',
    },
    remedy: {
      en: 'Check what the handler is waiting for, such as a database write. One blocked handler holds up every subscription on its thread.',
      zh: '请检查 handler 在等待什么（如写库）。一个 handler 阻塞，同一线程上的所有订阅都会停顿。',
    },
    standard: { enabled: true, severity: 'critical', threshold: null, forS: 120, clearS: 60 },
  },
  'stream-lost': {
    name: { en: 'Subscription lost', zh: '订阅丢失' },
    explanation: {
      en: 'A subscription has disappeared from its node, or its publisher no longer lists it.',
      zh: '订阅已从节点上消失，或发布节点上已没有该订阅。',
    },
    remedy: {
      en: 'Subscribe again. If it was removed on purpose, select “No longer needed” on the Data → Streams page.',
      zh: '请重新订阅。如果是主动取消的，请在“数据 → 流数据”页点击“不再需要”。',
    },
    standard: { enabled: true, severity: 'warning', threshold: null, forS: 120, clearS: 0 },
  },
  'stream-engine-failed': {
    name: { en: 'Engine or graph failed', zh: '引擎或流图故障' },
    explanation: {
      en: 'A streaming engine has the status FATAL, or an Orca graph has the status failed or error.',
      zh: '流计算引擎的状态为 FATAL，或 Orca 流图的状态为 failed 或 error。',
    },
    remedy: {
      en: 'Read the error on the Data → Streams page and fix its cause. Then recreate the engine or resubmit the graph.',
      zh: '请在“数据 → 流数据”页查看错误并排除原因，然后重建引擎或重新提交流图。',
    },
    standard: { enabled: true, severity: 'critical', threshold: null, forS: 60, clearS: 60 },
  },
  'job-missed': {
    name: { en: 'Scheduled job missed', zh: '定时作业未执行' },
    explanation: {
      en: 'A node has no record of a run that was due. The alert clears when the job next runs or is deleted, or after the number of hours set in this rule.',
      zh: '定时作业已到执行时间，但节点上没有执行记录。作业再次执行、被删除，或经过本规则设定的小时数后，告警解除。',
    },
    remedy: {
      en: 'Check batchJob.log on the node, because a restart empties its job list. If the job did not run, run it by hand.',
      zh: '节点重启会清空作业列表，请先查看节点的 batchJob.log。如果确实未执行，请手动补跑。',
    },
    limit: { unit: { en: 'h', zh: '小时' }, min: 1, max: 168, step: 1 },
    standard: { enabled: true, severity: 'warning', threshold: 24, forS: 0, clearS: 0 },
  },
  'replication-stopped': {
    name: { en: 'Replication stopped', zh: '异步复制中断' },
    explanation: {
      en: 'A slave cluster’s replication has failed or was stopped. On a master, tasks are waiting and a slave has not asked for them for the time set in this rule.',
      zh: '从集群的异步复制失败或已停止；或主集群有待复制的任务，而从集群超过本规则设定的时长未来拉取。',
    },
    remedy: {
      en: 'Check that the slave runs and can reach the master. Fix the cause of any failed task, then call startClusterReplication() on the slave’s controller.',
      zh: '请确认从集群正在运行且能连接主集群。排除任务失败的原因后，在从集群的控制节点上执行 startClusterReplication()。',
    },
    limit: { unit: minutes, min: 1, max: 1440, step: 1 },
    standard: { enabled: true, severity: 'critical', threshold: 5, forS: 60, clearS: 60 },
  },
  'replication-behind': {
    name: { en: 'Replication behind', zh: '异步复制延迟' },
    explanation: {
      en: 'The oldest task that a slave cluster has not finished is older than the time set in this rule.',
      zh: '从集群尚未完成的最早任务，其等待时间已超过本规则设定的时长。',
    },
    remedy: {
      en: 'Check the network between the clusters and the load on the slave. The master’s data nodes must be running.',
      zh: '请检查主从集群之间的网络和从集群的负载，并确认主集群的数据节点都在运行。',
    },
    limit: { unit: minutes, min: 1, max: 10_080, step: 1 },
    standard: { enabled: true, severity: 'warning', threshold: 10, forS: 60, clearS: 60 },
  },
} as const;
