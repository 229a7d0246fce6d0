import 'server-only';
import { z } from 'zod';
import { DayOrMonthEnd } from '@/lib/core/input/dates';
import { expecting } from '@/lib/core/input/rule';
import type { Case, Operation } from '@/lib/operations/operation';
import { configValue } from '@/lib/protocols/dolphindb/dynamic-config';
import { serverWallClock } from '@/lib/protocols/dolphindb/server-log';
import { timeLevels } from '@/lib/protocols/dolphindb/time-levels';
import { to } from '@/lib/runs/result';
import { clusterStep, MINUTE, stage } from '@/lib/runs/steps';
import { DatabasePath, onAnyNode, type Standing, standingFindings, standingOf } from '../database-change';
import { addTimePartitions } from './add-partitions';
import { additionsOf, extensionFindings, lastDay, type Scheme } from './extension';
import { MAX_ADDED } from './keys';
import type { ExtendShown } from './types';

// The last partition may end years later, and must still have a year of four digits.
const LastDay = DayOrMonthEnd.regex(
  /^[12]/,
  expecting({ en: 'a date before the year 3000', zh: '3000 年之前的日期' }, '2030.12.31'),
);

const Input = z.object({
  clusterId: z.string().max(64),
  database: DatabasePath,
  /** The last day that must have partitions. The default is a year from the node's date. */
  until: LastDay.optional(),
});
type Input = z.infer<typeof Input>;

interface Facts {
  standing: Standing;
  scheme: Scheme;
}

const untilOf = ({ input, facts }: Case<Input, Facts>): string => lastDay(input.until, facts.scheme.now);

const adding = { en: 'Add the time partitions', zh: '添加时间分区' };

/** Adds partitions to every time level of a database, up to a date. */
export const extendPartitions: Operation<Input, Facts, ExtendShown> = {
  kind: 'extend-partitions',
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop', 'files'] },
  help: {
    summary: { en: 'Add time partitions to a database', zh: '为数据库添加时间分区' },
    notes:
      '`until` is the last day that must have partitions, by default a year from the node’s date. One run adds at most 10,000 partitions to each time level.',
  },
  example: { database: 'dfs://market', until: '2031-12-31' },
  outcome: {
    changes: {
      en: 'The database’s scheme gets more time partitions. No data moves.',
      zh: '为数据库的分区方案添加时间分区，不会移动任何数据。',
    },
    back: {
      en: 'The new partitions stay in the scheme. They take no space while they are empty.',
      zh: '新分区会一直保留在分区方案中，没有数据时不占用空间。',
    },
  },
  clientEffect: {
    impact: 'some',
    text: {
      en: 'No node stops. Writers and subscriptions must call loadTable again to use the new partitions.',
      zh: '不会停止任何节点。写入程序和订阅须重新执行 loadTable 才能使用新分区。',
    },
  },
  result: { text: { en: 'The partition scheme is extended.', zh: '分区方案已扩展。' }, links: [to.tables] },
  family: 'none',
  actions: [addTimePartitions],
  input: Input,
  title: ({ input: { database } }) => ({
    en: `Extend the time partitions of ${database}`,
    zh: `扩展 ${database} 的时间分区`,
  }),
  gatherFacts: (cluster, { database }) =>
    onAnyNode({ clusterId: cluster.id }, async (session, options) => {
      const standing = await standingOf(session, database, options);
      const scheme = {
        now: await serverWallClock(session, options),
        levels: standing.exists ? (await timeLevels(session, database, options)).levels : [],
        addsValues: /^add$/i.test(await configValue(session, 'newValuePartitionPolicy', options)),
      };
      return { standing, scheme };
    }),
  validate(it) {
    const { database } = it.input;
    const blockers = standingFindings(database, it.facts.standing);
    return blockers.length > 0 ? blockers : extensionFindings(database, it.facts.scheme, untilOf(it));
  },
  plan(it) {
    const { database } = it.input;
    const steps = additionsOf(it.facts.scheme, untilOf(it)).map(
      ({ level, kind, type, width, origin, start, end }) => {
        const args = { database, level, kind, type, width, reviewedState: { origin, start, end } };
        return { ...clusterStep(addTimePartitions, adding, args, 10 * MINUTE), key: `add-level-${level}` };
      },
    );
    return [stage('extend', adding, steps, 1)];
  },
  show: (it) => ({
    database: it.input.database,
    until: untilOf(it),
    additions: additionsOf(it.facts.scheme, untilOf(it)).flatMap(({ origin: _, ...addition }) =>
      addition.count > MAX_ADDED ? [] : addition,
    ),
  }),
};
