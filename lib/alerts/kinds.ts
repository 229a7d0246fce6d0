import type { Text } from '@/lib/core/text';
import { replicaAlertKind } from '@/lib/operations/replicas/health/alert';
import { connectionKinds } from './kinds-connections';
import { deckKinds } from './kinds-deck';
import { offsiteKinds } from './kinds-offsite';
import { protectionKinds } from './kinds-protection';
import { readinessKinds } from './kinds-readiness';
import { serviceKinds } from './kinds-service';
import { streamKinds } from './kinds-streams';
import type { AlertKind, Rule } from './types';

export interface Limit {
  unit: Text;
  min: number;
  max: number;
  step: number;
}

export interface KindInfo {
  name: Text;
  /** Explains when it is raised. */
  explanation: Text;
  remedy: Text;
  limit?: Limit;
  /** Each of its alerts has its own severity. */
  hasOwnSeverity?: boolean;
  standard: Omit<Rule, 'kind'>;
}

const percent: Text = { en: '%', zh: '%' };
const days: Text = { en: 'days', zh: '天' };
const seconds: Text = { en: 's', zh: '秒' };
const hours: Text = { en: 'h', zh: '小时' };
const intervals: Text = { en: 'intervals', zh: '个周期' };

/** What helps depends on the cluster's state. An open alert names the step itself. */
export const seeNextStep: Text = {
  en: 'Follow the next step that Deck shows for the cluster.',
  zh: '请按 Deck 为该集群给出的下一步操作。',
};

const standard = (
  severity: Rule['severity'],
  forS: number,
  clearS: number,
  threshold: number | null = null,
): Omit<Rule, 'kind'> => ({ enabled: true, severity, threshold, forS, clearS });

/** The alert kinds, with their texts, limit ranges and default rules. */
export const kinds: Record<AlertKind, KindInfo> = {
  'node-down': {
    name: { en: 'Node down', zh: '节点宕机' },
    explanation: {
      en: 'A node’s process has exited or is not responding. Stopping a node in Deck does not raise this alert.',
      zh: '节点进程不存在，或占用端口但无响应。通过 Deck 主动停止的节点在再次启动前不告警。',
    },
    remedy: seeNextStep,
    standard: standard('critical', 15, 15),
  },
  'host-unreachable': {
    name: { en: 'Host unreachable', zh: '主机不可达' },
    explanation: {
      en: 'A host is not responding on any of its DolphinDB ports. When DolphinDB reports no status, Deck first tries to reach the host over SSH. It raises this alert only if that also fails.',
      zh: '主机上所有节点的端口均无响应。无法从 DolphinDB 获取状态时，Deck 会先尝试通过 SSH 连接该主机，连接失败才告警。',
    },
    remedy: {
      en: 'Check the host’s power and network, and any firewall between the host and Deck.',
      zh: '请检查主机电源与网络，以及主机与 Deck 之间的防火墙。',
    },
    standard: standard('critical', 30, 30),
  },
  'no-leader': {
    name: { en: 'No leader', zh: '没有 leader' },
    explanation: {
      en: 'The controllers of a high-availability cluster have not elected a Raft leader. Until they do, you cannot write data or start nodes.',
      zh: '高可用集群的控制节点未选出 leader，此时无法写入数据，也无法启动节点。',
    },
    remedy: seeNextStep,
    standard: standard('critical', 15, 15),
  },
  'quorum-lost': {
    name: { en: 'Quorum lost', zh: '失去多数派' },
    explanation: {
      en: 'Half or more of the controllers are down or cut off, so the rest cannot elect a Raft leader.',
      zh: '存活的控制节点未超过半数，无法选举 leader。',
    },
    remedy: seeNextStep,
    standard: standard('critical', 10, 15),
  },
  'quorum-at-risk': {
    name: { en: 'Quorum at risk', zh: '控制节点冗余不足' },
    explanation: {
      en: 'If one more controller fails, the cluster loses its quorum.',
      zh: '再有一个控制节点停止，集群将失去多数派。',
    },
    remedy: seeNextStep,
    standard: standard('warning', 60, 60),
  },
  'memory-high': {
    name: { en: 'Memory use', zh: '内存占用' },
    explanation: {
      en: 'A node’s memory use has reached the percentage set in this rule. It is measured against maxMemSize, or against the host’s memory if maxMemSize is not set.',
      zh: '节点内存使用率达到本规则设定的百分比。使用率按 maxMemSize 计算；未设置 maxMemSize 时按主机内存计算。',
    },
    remedy: {
      en: 'Check for large queries and unused shared tables. Clear the cache or raise maxMemSize.',
      zh: '请检查大查询和不再使用的共享表，清理缓存或调大 maxMemSize。',
    },
    limit: { unit: percent, min: 10, max: 100, step: 1 },
    standard: standard('warning', 300, 300, 90),
  },
  'disk-low': {
    name: { en: 'Free disk space', zh: '磁盘剩余空间' },
    explanation: {
      en: 'A node’s free disk space is at or below the percentage set in this rule.',
      zh: '节点所在磁盘的剩余空间比例已降至本规则设定的百分比或以下。',
    },
    remedy: {
      en: 'Delete core files and old logs, or add a volume. Writes fail when the disk is full.',
      zh: '请删除 core 文件和旧日志，或增加数据卷；磁盘写满后将无法写入。',
    },
    limit: { unit: percent, min: 1, max: 90, step: 1 },
    standard: standard('warning', 300, 300, 10),
  },
  'replica-damaged': replicaAlertKind,
  'licence-expired': {
    name: { en: 'Licence expired', zh: '授权许可已过期' },
    explanation: {
      en: 'The licence has expired. Stopped nodes cannot start.',
      zh: '授权许可已过有效期，节点将无法再启动。',
    },
    remedy: {
      en: 'Get a new licence from DolphinDB and install it on the cluster’s Maintenance → Licence page. Then start any stopped nodes.',
      zh: '请向 DolphinDB 官方获取新的授权许可文件，在集群的“运维 → 授权许可”页更换，然后启动已退出的节点。',
    },
    standard: standard('critical', 60, 60),
  },
  'licence-expiring': {
    name: { en: 'Licence expiring', zh: '授权许可即将到期' },
    explanation: {
      en: 'The licence expires within the number of days set in this rule.',
      zh: '授权许可将在本规则设定的天数内到期。',
    },
    remedy: {
      en: 'Order a new licence now and install it on the cluster’s Maintenance → Licence page. Replacing a licence usually needs no downtime.',
      zh: '请尽快申请新的授权许可，在集群的“运维 → 授权许可”页更换，通常无需停止节点。',
    },
    limit: { unit: days, min: 1, max: 365, step: 1 },
    standard: standard('warning', 60, 60, 30),
  },
  'clock-skew': {
    name: { en: 'Clock skew', zh: '时钟偏差' },
    explanation: {
      en: 'A host’s clock differs from the other hosts’ clocks by more than the limit set in this rule, or Deck’s own clock is over an hour from theirs. Deck compares clocks every ten minutes.',
      zh: '某台主机与其他主机的时钟偏差超过本规则设定的阈值，或 Deck 自身的时钟与主机相差超过一小时。Deck 每十分钟比较一次时钟。',
    },
    remedy: {
      en: 'Synchronise all hosts and Deck’s own machine with chrony or NTP.',
      zh: '请用 chrony 或 NTP 同步所有主机及 Deck 所在机器的时钟。',
    },
    limit: { unit: seconds, min: 0.1, max: 3600, step: 0.1 },
    standard: standard('warning', 900, 900, 1),
  },
  'status-stale': {
    name: { en: 'Status stale', zh: '状态过期' },
    explanation: {
      en: 'All of the cluster’s nodes and hosts have been unreachable from Deck for as long as this alert rule specifies.',
      zh: 'Deck 无法访问集群的任何节点和主机，且持续时间已达到本规则设定的时长。',
    },
    remedy: {
      en: 'Check the network between Deck and the cluster.',
      zh: '请检查 Deck 与集群之间的网络。',
    },
    limit: { unit: seconds, min: 15, max: 86_400, step: 1 },
    standard: standard('warning', 10, 10, 60),
  },
  'config-drift': {
    name: { en: 'Configuration drift', zh: '配置漂移' },
    explanation: {
      en: 'The configuration was changed outside Deck. Deck’s stored copy no longer matches the config files that DolphinDB uses.',
      zh: '配置在 Deck 之外被修改：Deck 保存的配置与 DolphinDB 使用的配置文件不再一致。',
    },
    remedy: {
      en: 'Open the cluster’s configuration. For each setting that differs, you can save the cluster’s value in Deck, write Deck’s value back to the cluster, or ignore the difference.',
      zh: '请打开集群的“配置”页，对每处差异选择“采纳”（将集群中的值保存到 Deck）、“恢复”（将 Deck 中的值写回集群）或“忽略”。',
    },
    standard: standard('warning', 60, 60),
  },
  'restart-pending': {
    name: { en: 'Restart pending', zh: '待重启' },
    explanation: {
      en: 'A configuration change needs a node restart, and the node has not been restarted within the time set in this rule.',
      zh: '配置修改需重启节点才能生效，但节点超过本规则设定的时长仍未重启。',
    },
    remedy: {
      en: 'Restart the node at a convenient time.',
      zh: '请在合适的时间重启节点。',
    },
    limit: { unit: hours, min: 1, max: 8760, step: 1 },
    standard: standard('info', 60, 60, 24),
  },
  'backup-missing': {
    name: { en: 'Scheduled backup missing', zh: '定时备份缺失' },
    explanation: {
      en: 'A scheduled backup failed, could not start or is overdue. A backup is overdue when none has succeeded for the number of backup intervals set in this rule. The alert clears when a scheduled backup succeeds or you turn off the schedule.',
      zh: '最近一次定时备份失败、到期的备份无法开始，或连续多个备份周期没有成功的定时备份（周期数由本规则设定）。定时备份成功或关闭定时备份后，告警解除。',
    },
    remedy: {
      en: 'On the Runs page, open the last scheduled backup to see what went wrong. Fix the cause, then resume that backup or wait for the next one.',
      zh: '请在“任务”页查看最近一次定时备份，排除原因后继续执行，或等待下一次备份。',
    },
    limit: { unit: intervals, min: 2, max: 30, step: 1 },
    standard: standard('warning', 60, 60, 2),
  },
  'run-failed': {
    name: { en: 'Run failed', zh: '任务失败' },
    explanation: {
      en: 'The latest operation on a cluster, such as a restart, failed, was interrupted or was paused by Deck. It has not been resumed. A separate alert rule covers scheduled backups.',
      zh: '集群最近一次任务（如重启）失败、被中断或被 Deck 暂停，且尚未继续执行。定时备份由单独的告警规则监控。',
    },
    remedy: {
      en: 'Open the run to see why it stopped and how to continue.',
      zh: '请打开该任务，查看失败原因和后续操作。',
    },
    standard: standard('warning', 0, 0),
  },
  'run-ended': {
    name: { en: 'Run finished', zh: '任务完成' },
    explanation: {
      en: 'Turn on this rule to be notified when an operation, such as a restart, finishes successfully. The alert clears after ten minutes.',
      zh: '启用本规则后，任务（如重启）成功完成时会发送通知。告警在十分钟后解除。',
    },
    remedy: { en: 'Nothing to do.', zh: '无需处理。' },
    standard: { ...standard('info', 0, 0), enabled: false },
  },
  'job-failed': {
    name: { en: 'Job failed', zh: '作业失败' },
    explanation: {
      en: 'A background or scheduled job has failed. The alert clears after the number of hours set in this rule, unless the job fails again. Deck checks jobs every five minutes.',
      zh: '后台作业或定时作业执行失败。若在本规则设定的小时数内未再失败，告警解除。Deck 每五分钟检查一次作业。',
    },
    remedy: {
      en: 'Find the error on the cluster’s “Data → Jobs & sessions” page, fix the cause and submit the job again.',
      zh: '请在集群的“数据 → 作业与会话”页查看错误信息，排除原因后重新提交作业。',
    },
    limit: { unit: hours, min: 1, max: 168, step: 1 },
    standard: standard('warning', 0, 0, 24),
  },
  'log-line': {
    name: { en: 'Log pattern matched', zh: '日志内容' },
    explanation: {
      en: 'A line in a node’s log matches one of the log patterns below. The alert clears when you acknowledge it, or when no line has matched for the number of hours set in this rule. Deck reads new log lines every minute.',
      zh: '节点日志中出现下方列出的监控内容。您确认告警后，或这些内容在本规则设定的小时数内未再出现时，告警解除。Deck 每分钟读取一次新增日志。',
    },
    remedy: {
      en: 'Open the node’s log at the matching line. Acknowledge the alert when you have dealt with the cause.',
      zh: '请打开节点日志查看匹配的行，排除原因后确认告警。',
    },
    limit: { unit: hours, min: 1, max: 168, step: 1 },
    hasOwnSeverity: true,
    standard: standard('warning', 0, 0, 24),
  },
  ...streamKinds,
  ...connectionKinds,
  ...readinessKinds,
  ...serviceKinds,
  ...protectionKinds,
  ...offsiteKinds,
  ...deckKinds,
};

/** Returns the default rule for a kind. */
export function standardRule(kind: AlertKind): Rule {
  return { kind, ...kinds[kind].standard };
}
