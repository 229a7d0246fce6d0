import 'server-only';
import { z } from 'zod';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import { retentionLimit } from '@/lib/cluster/time-partitions/expiry';
import { datedDatabase } from '@/lib/cluster/time-partitions/read';
import type { DatedDatabase } from '@/lib/cluster/time-partitions/types';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Operation } from '@/lib/operations/operation';
import { to } from '@/lib/runs/result';
import { clusterStage, MINUTE } from '@/lib/runs/steps';
import { DatabasePath, onAnyNode, standingFindings, standingOf } from '../database-change';
import { amountOf } from '../loss/amounts';
import { lossFacts } from '../loss/facts';
import { readingMs } from '../loss/intact';
import { pinHolder } from '../loss/pin';
import type { Loss } from '../loss/types';
import { periodText, retentionBlockers } from './blockers';
import { changeOf, type RetentionChange } from './change';
import { retentionFindings } from './findings';
import { notHeldKeys, setRetentionPolicy } from './set-policy';
import type { RetentionShown } from './types';

const Period = z.number().int().positive().optional();
const Input = z.object({
  clusterId: z.string().max(64),
  database: DatabasePath,
  days: Period,
  hours: Period,
});
type Input = z.infer<typeof Input>;

interface Facts {
  blockers: Finding[];
  /** Absent while there is a blocker. */
  found?: { db: DatedDatabase; change: RetentionChange; loss: Loss };
}

const noPeriod = finding.error('RETENTION-NO-PERIOD', {
  en: 'The retention must be given either in days or in hours.',
  zh: '保留时间必须以天或小时为单位填写，且只能填写其中一项。',
  remedy: { en: 'Give one of the two.', zh: '请填写其中一项。', targets: ['field days', 'field hours'] },
});

const hoursOf = ({ days, hours }: Input): number | undefined =>
  days && hours ? undefined : (hours ?? (days && days * 24));

async function gatherFacts(cluster: ResolvedCluster, input: Input): Promise<Facts> {
  const { clusterId, database } = input;
  const hours = hoursOf(input);
  if (!hours) return { blockers: [noPeriod] };
  const standing = await onAnyNode({ clusterId }, (session, options) =>
    standingOf(session, database, options),
  );
  const unfit = standingFindings(database, standing);
  if (unfit.length > 0) return { blockers: unfit };
  const db = await datedDatabase(cluster, database);
  const change = changeOf(db, hours);
  const blockers = retentionBlockers(db, change, standing.version);
  if (blockers.length > 0) return { blockers };
  return { blockers, found: { db, change, loss: await lossFacts(cluster, db, change.doomed) } };
}

const setting = { en: 'Set the retention and read it back', zh: '设置保留时间并读回核对' };

/** Sets how long a database keeps its data. The cold age and the dimension stay. */
export const setRetention: Operation<Input, Facts, RetentionShown | undefined> = {
  kind: 'set-retention',
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: { en: 'Set how long a database keeps its data', zh: '设置数据库的数据保留时间' },
    notes:
      'Give `days` or `hours`. The cold age and the dimension stay as they are. A first or shorter retention deletes data, and so does a longer one that reaches old partitions which DolphinDB has overlooked. These need the administrator role, and the path of `database` as the word.',
  },
  example: { database: 'dfs://market', days: 365 },
  outcome: {
    changes: {
      en: 'The database gets a new retention. DolphinDB deletes its partitions as they pass it.',
      zh: '修改数据库的保留时间，DolphinDB 会删除到期的分区。',
    },
    back: {
      en: 'You can set another retention, but not remove it. Deleted partitions come back only from a backup.',
      zh: '保留时间可以再次修改，但不能取消。已删除的分区只能从备份恢复。',
    },
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The retention policy is set.', zh: '数据保留策略已设置。' }, links: [to.tables] },
  family: 'none',
  actions: [setRetentionPolicy],
  input: Input,
  title({ input }) {
    const hours = hoursOf(input);
    const { en, zh } = hours ? periodText(hours) : { en: '', zh: '' };
    return {
      en: `Set the retention of ${input.database}${en && ` to ${en}`}`,
      zh: `设置 ${input.database} 的保留时间${zh && `为 ${zh}`}`,
    };
  },
  gatherFacts,
  validate: ({ facts: { blockers, found } }) =>
    found ? retentionFindings(found.db, found.change, found.loss) : blockers,
  plan({ input: { database }, facts: { found } }) {
    if (!found) return [];
    const { before, after, deletes } = found.change;
    const reviewedState = { notHeld: notHeldKeys(found.loss.notHeld) };
    const args = { database, ...(before && { before }), after, deletes, reviewedState };
    return [clusterStage(setRetentionPolicy, setting, args, 30 * MINUTE + readingMs(found.loss))];
  },
  summary: ({ facts: { found } }) => ({ deletesData: found?.change.deletes }),
  show({ facts: { found } }) {
    if (!found) return undefined;
    const { db, change, loss } = found;
    const { before, after, deletes, overlooked } = change;
    return {
      database: db.database,
      ...(before && { before }),
      after,
      limit: retentionLimit(after, db.now),
      deletes,
      loss,
      overlooked: amountOf(overlooked),
    };
  },
  async record(tx, { facts: { found } }, { id, actor }) {
    if (found) await pinHolder(tx, found.loss, { runId: id }, actor);
  },
};
