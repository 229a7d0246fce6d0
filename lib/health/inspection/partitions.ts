import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { endOf, wallText } from '@/lib/partitions/extend/keys';
import type { DatabaseScheme, TimeLevel } from '@/lib/protocols/dolphindb/inspection';
import { evaluate, gapsOf, someOf } from './outcome';
import type { InspectedFinding, Outcome, SourceResult } from './types';

const DAY_MS = 86_400_000;
const WARN_MS = 10 * DAY_MS;
/** A scheme that ended this long ago is more likely an archive. */
const ARCHIVE_MS = 90 * DAY_MS;

export interface Scheme extends DatabaseScheme {
  /** The server's wall-clock time. */
  now: number;
}

function levelFinding({ database, now }: Scheme, level: TimeLevel, strict: string[]): InspectedFinding {
  const end = endOf(level);
  const day = wallText(end);
  const name = show(database);
  const policy = level.kind === 'VALUE' ? `; newValuePartitionPolicy≠add: ${someOf(strict)}` : '';
  const seen = `${level.kind}, level=${level.level}: … ${level.previous}, ${level.last}${policy}`;
  if (end > now)
    return finding.warning('INSPECT-PARTITIONS-ENDING', {
      en: `The partitions of ${name} run out on ${day}. Later rows will be discarded or rejected.`,
      zh: `${name} 的分区将在 ${day} 用尽，此后的数据会被丢弃或拒绝写入。`,
      seen,
      remedy: {
        en: 'Extend the database’s time partitions on the Data tab. Writers and subscriptions must then call loadTable again, or they may still lose rows.',
        zh: '请在“数据”页扩展该数据库的时间分区。扩展后，写入程序和订阅须重新执行 loadTable，否则仍可能丢失数据。',
        targets: ['operation extend-partitions database'],
      },
    });
  const found = finding.error('INSPECT-PARTITIONS-ENDED', {
    en: `The partitions of ${name} ran out on ${day}. Later rows are discarded or rejected.`,
    zh: `${name} 的分区已在 ${day} 用尽，此后的数据会被丢弃或拒绝写入。`,
    seen,
    remedy: {
      en: 'If the database is an archive, accept the risk. Otherwise extend its time partitions on the Data tab, have writers and subscriptions call loadTable again, and then write the missing rows again.',
      zh: '如果是归档库，可接受此风险。否则请先在“数据”页扩展其时间分区，让写入程序和订阅重新执行 loadTable，再补写缺失的数据。',
      targets: ['operation extend-partitions database'],
    },
  });
  return now - end > ARCHIVE_MS ? { ...found, severity: 'warning' } : found;
}

const endingLevels = ({ levels, now }: Scheme): TimeLevel[] =>
  levels.filter((level) => endOf(level) - now <= WARN_MS);

/** `policies` has each data node's `newValuePartitionPolicy`. */
export function checkPartitions(schemes: SourceResult<Scheme>[], policies: SourceResult<string>[]): Outcome {
  const strict = policies.flatMap((each) =>
    'value' in each && each.value.toLowerCase() !== 'add' ? [each.source] : [],
  );
  const { findings, gaps } = evaluate(schemes, (scheme) =>
    endingLevels(scheme)
      .filter(({ kind }) => kind === 'RANGE' || strict.length > 0)
      .map((level) => ({ ...levelFinding(scheme, level, strict), subject: scheme.database })),
  );
  const needsPolicy = schemes.some(
    (each) => 'value' in each && endingLevels(each.value).some(({ kind }) => kind === 'VALUE'),
  );
  const unread = needsPolicy && strict.length === 0 ? gapsOf(policies) : [];
  return {
    findings: findings.map((found) => ({ ...found, sources: [...(found.sources ?? []), ...strict] })),
    gaps: [...gaps, ...unread],
  };
}
