import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';
import type { DataLoss } from '@/lib/runs/outline-view';

/** What the upgrade's records say about new data. It shapes the plan; lib/safety/rewind decides what is lost. */
export type Evidence = 'none' | 'written' | 'asked' | 'unknown' | 'never-started' | 'not-replaced' | 'kept';

/** Deck could not rule out a loss, or the older metadata or version may not read what is stored. */
const DOUBTS = [
  'RESTORE-CHUNKS-GONE',
  'RESTORE-SCHEMAS-UNCHECKED',
  'RESTORE-UNCHECKED',
  'ROLLBACK-HA-STREAMS',
  'UPGRADE-CONFIRM',
];

/** `findings` are those of the whole review, which has compared the cluster with its backup. */
export function dataLossOf(evidence: Evidence, findings: Finding[]): DataLoss {
  if (findings.some(({ rule, severity }) => rule === 'ROLLBACK-NEW-DATA' && severity === 'error'))
    return 'certain';
  return evidence === 'written' || findings.some(({ rule }) => DOUBTS.includes(rule)) ? 'possible' : 'none';
}

/** The notes of a rollback that loses no data. */
export const messages: Partial<Record<Evidence, Text>> = {
  none: {
    en: 'DolphinDB reports no new rows since the upgrade started. Schemas and volumes are checked separately. During the rollback, Deck checks for writes again before and after it stops the nodes. Before you roll back, stop all clients that write data.',
    zh: 'DolphinDB 确认自升级开始以来没有新增数据行。表结构和数据卷另行检查。Deck 会在停止节点前后再次检查。回退前，请先停止所有写入数据的客户端。',
  },
  'not-replaced': {
    en: 'No binaries were replaced, so there is nothing to restore and no data is lost. Deck will start any stopped nodes on the old version.',
    zh: '尚未替换任何程序，因此无需恢复，也不会丢失数据。Deck 将以旧版本启动未运行的节点。',
  },
  kept: {
    en: 'The rollback keeps the cluster’s current metadata, so data written since the upgrade is not lost.',
    zh: '元数据保持现状：升级以来写入的数据会保留。',
  },
};

/** Shown with “No data is lost”, which is true only while no client writes. */
export const stopWriters: Text = {
  en: 'First stop all clients that write. If Deck finds new rows, the run halts.',
  zh: '请先停止所有写入数据的客户端。若发现新写入的数据，任务会中止。',
};
