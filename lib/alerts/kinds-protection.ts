import { GRACE_HOURS } from '@/lib/table-backups/policies/assess';

const hours = { unit: { en: 'h', zh: '小时' }, min: 1, max: 720, step: 1 };
const warning = { enabled: true, severity: 'warning', threshold: null, forS: 0, clearS: 0 } as const;

/** The alerts about table backups. All are silent for a cluster that has never had a backup policy. */
export const protectionKinds = {
  'table-backup-failed': {
    name: { en: 'Table backup failed', zh: '库表备份失败' },
    explanation: {
      en: 'A backup policy’s most recent backup failed or could not start. The alert clears when a backup succeeds.',
      zh: '某个备份策略的最近一次备份失败或未能开始。备份成功后，告警解除。',
    },
    remedy: {
      en: 'Open the failed backup run from the cluster’s Backups tab. Fix the cause, then resume the run or back up again.',
      zh: '请在集群的“备份”页打开该任务，排除原因后继续执行或重新备份。',
    },
    standard: warning,
  },
  'table-backup-overdue': {
    name: { en: 'Table backup overdue', zh: '库表备份逾期' },
    explanation: {
      en: 'A database’s scheduled backup is late by at least the number of hours set in this rule.',
      zh: '某个数据库的定时备份逾期未完成，且逾期时长已达到本规则设定的小时数。',
    },
    remedy: {
      en: 'Check the backup policy on the cluster’s Backups tab, then choose “Back up now”.',
      zh: '请在集群的“备份”页检查该策略，然后选择“立即备份”。',
    },
    limit: hours,
    standard: { ...warning, severity: 'critical', threshold: GRACE_HOURS.backup },
  },
  'restore-drill-failed': {
    name: { en: 'Restore drill failed', zh: '恢复演练失败' },
    explanation: {
      en: 'A backup policy’s last restore drill (test restore) failed, so the policy’s backups may not be restorable. The alert clears when a drill passes.',
      zh: '某个备份策略的最近一次恢复演练失败，其备份可能无法恢复。演练通过后，告警解除。',
    },
    remedy: {
      en: 'Read the restore drill’s report on the cluster’s Backups tab. Then take a new backup and test that backup with another drill.',
      zh: '请在集群的“备份”页查看演练报告，重新备份后再次演练。',
    },
    standard: { ...warning, severity: 'critical' },
  },
  'restore-drill-overdue': {
    name: { en: 'Restore drill overdue', zh: '恢复演练逾期' },
    explanation: {
      en: 'A database’s scheduled restore drill (test restore) is late by at least the number of hours set in this rule.',
      zh: '某个数据库的定时恢复演练逾期未通过，且逾期时长已达到本规则设定的小时数。',
    },
    remedy: {
      en: 'Run a restore drill (test restore) from the cluster’s Backups tab.',
      zh: '请在集群的“备份”页发起演练。',
    },
    limit: hours,
    standard: { ...warning, threshold: GRACE_HOURS.drill },
  },
  'database-unprotected': {
    name: { en: 'Database without a backup policy', zh: '数据库没有备份策略' },
    explanation: {
      en: 'Some tables are not covered by any enabled backup policy. Deck raises one alert per cluster, and only for clusters that already have a backup policy or a restore point.',
      zh: '部分表未被任何已启用的备份策略覆盖。每个集群只产生一条告警，且仅针对已有策略或恢复点的集群。',
    },
    remedy: {
      en: 'Open the cluster’s Backups tab and add the affected databases to a backup policy.',
      zh: '请在集群的“备份”页将这些数据库加入备份策略。',
    },
    standard: warning,
  },
  'backup-rehearsal-failed': {
    name: { en: 'Backup rehearsal failed', zh: '备份预演未通过' },
    explanation: {
      en: 'Deck’s backup and restore procedure gave a wrong result on scratch databases of this server, or could not run there. Backups continue, but they may not restore correctly.',
      zh: 'Deck 在此服务器的临时库上预演备份与恢复时结果有误，或未能执行。备份仍会继续，但可能无法正确恢复。',
    },
    remedy: {
      en: 'Open Compatibility on the cluster’s Maintenance → Upgrade page. Fix the cause or upgrade DolphinDB, then choose “Rehearse…”.',
      zh: '请打开集群的“运维 → 兼容性”，排除原因或升级 DolphinDB 后点击“预演…”。',
    },
    standard: { ...warning, severity: 'critical' },
  },
  'backup-damaged': {
    name: { en: 'Table backup damaged', zh: '库表备份已损坏' },
    explanation: {
      en: 'A restore point or an off-site copy has a bad or missing file. The alert clears when it is repaired or deleted.',
      zh: '某个恢复点或异地副本的文件已损坏或缺失。修复或删除后，告警解除。',
    },
    remedy: {
      en: 'Check the disk or bucket that holds the backups, and back up again. Then choose “Verify” on the cluster’s Backups tab, which repairs what it can.',
      zh: '请检查存放备份的磁盘或存储桶并重新备份，然后在集群的“备份”页选择“校验”，Deck 会尽量修复。',
    },
    standard: { ...warning, severity: 'critical' },
  },
  'backup-unreachable': {
    name: { en: 'Table backup unreachable', zh: '库表备份无法访问' },
    explanation: {
      en: 'Deck cannot reach the host or disk that holds a database’s newest restore point or off-site copy.',
      zh: 'Deck 无法访问存放某个数据库最新恢复点或异地副本的主机或磁盘。',
    },
    remedy: {
      en: 'Check the host, its SSH login and its disk. If it is lost, choose another node or off-site target in the backup policy, and back up now. If Deck itself was restored, “Find on a host…” lists newer restore points.',
      zh: '请检查该主机及其 SSH 登录和磁盘。若已无法恢复，请在备份策略中改用其他节点或异地存储目标，并立即备份。若 Deck 自身刚从备份恢复，可用“在主机上查找…”列出更新的恢复点。',
    },
    // Longer than a reboot, or one failed round.
    standard: { ...warning, forS: 300 },
  },
  'backup-unverified': {
    name: { en: 'Table backup not verified', zh: '库表备份未校验' },
    explanation: {
      en: 'Some files of a database’s newest restore point have not been read for 30 days, or a restore point is dated in the future.',
      zh: '某个数据库的最新恢复点中有文件已 30 天未被读取，或某个恢复点的日期在未来。',
    },
    remedy: {
      en: 'Choose “Verify” beside the restore point on the cluster’s Backups tab. If Deck cannot read it, the run says why. For a future date, check Deck’s clock. If that is right, back up again and delete the misdated restore point.',
      zh: '请在集群的“备份”页选择该恢复点旁的“校验”。若无法读取，任务会说明原因。若日期在未来，请检查 Deck 的时钟；时钟无误时，请重新备份并删除日期有误的恢复点。',
    },
    standard: warning,
  },
  'table-rows-lost': {
    name: { en: 'Table lost most of its rows', zh: '表的行数骤减' },
    explanation: {
      en: 'A backup in the last 7 days had fewer than half of the rows that a table had in the backup before.',
      zh: '最近 7 天内的某次备份中，某张表的行数不足上一次备份的一半。',
    },
    remedy: {
      en: 'If the rows were not deleted on purpose, pin the restore point that the alert names and restore the table from it. Deck keeps that restore point for at least 30 days.',
      zh: '若并非有意删除，请锁定告警中指明的恢复点，并从中恢复该表。Deck 至少保留该恢复点 30 天。',
    },
    standard: warning,
  },
} as const;
