import type { Locale } from '@/lib/core/text';
import { counted, type Text } from '@/lib/core/text';
import { isSource } from './diagnose';
import { problemCount } from './summary';
import { problemTexts } from './texts';
import { problemKinds, type ReplicaReport } from './types';

interface Observed {
  state: 'bad' | 'between' | 'good';
  severity?: 'critical';
  message: Text;
  seen: string;
}

/** The name, texts and default rule of the alert. */
export const replicaAlertKind = {
  name: { en: 'Damaged replicas', zh: '副本异常' },
  explanation: {
    en: 'Some chunks (table partitions) have missing, stale or corrupted replicas, or are stuck in a transaction or recovery. DolphinDB is not repairing them. The alert is critical if a chunk has no good replica.',
    zh: '部分 chunk 的副本缺失、版本落后、损坏或状态停滞，且 DolphinDB 未在自动修复。若某个 chunk 已无完好副本，则为严重告警。',
  },
  remedy: {
    en: 'On the cluster’s Data tab, open Replicas to see the damaged replicas and their repair options. Try the first option listed.',
    zh: '请在集群的“数据”页打开“副本”，查看异常副本及其修复方式，并先尝试列出的第一种方式。',
  },
  // Long enough for the next check to overrule one that ran while a node was starting.
  standard: { enabled: true, severity: 'warning', threshold: null, forS: 120, clearS: 0 },
} as const;

/** Returns what the last check means for the alert. A check that failed, or could not query every node, never clears it. */
export function observeReplicas(report: ReplicaReport | undefined): Observed[] {
  if (!report || report.failure) return [];
  const count = problemCount(report);
  if (count <= report.recovering) {
    const message = { en: 'All replicas are healthy.', zh: '所有副本均正常。' };
    return [
      {
        state: count > 0 || report.offline.length > 0 || report.unknown?.length ? 'between' : 'good',
        message,
        seen: '',
      },
    ];
  }
  const kinds = problemKinds.filter((kind) => report.counts[kind]);
  const list = (locale: Locale, colon: string, between: string) =>
    kinds.map((kind) => `${problemTexts[kind].name[locale]}${colon}${report.counts[kind]}`).join(between);
  const message = {
    en: `${counted(count, 'chunk')} ${count === 1 ? 'has' : 'have'} replica problems. ${list('en', ': ', '. ')}.`,
    zh: `${count} 个 chunk 的副本异常。${list('zh', '：', '；')}。`,
  };
  const isUnreadable = report.problems.some(
    ({ replicas }) => !replicas.some((each) => isSource(each) || each.state === 'unregistered'),
  );
  const seen = report.problems.slice(0, 3).map(({ path }) => path);
  return [{ state: 'bad', ...(isUnreadable && { severity: 'critical' }), message, seen: seen.join(', ') }];
}
