import { formatDuration, formatTime } from '@/lib/core/format/units';
import { singleLine } from '@/lib/core/show';
import { counted, type Text } from '@/lib/core/text';
import type { GroupBy, QueryGroup, QueryTotals, Workload } from '@/lib/workspace/workload/types';
import { NO_FAILURE_LOGGED } from '@/lib/workspace/workload/view/headline';
import type { Output } from './output';

const HEADINGS: Text[] = [
  { en: 'COUNT', zh: '次数' },
  { en: 'TOTAL', zh: '总耗时' },
  { en: 'MEAN', zh: '平均' },
  { en: 'LONGEST', zh: '最长' },
  { en: 'FAILED', zh: '失败' },
  { en: 'CHANGE', zh: '变化' },
];
const KEYS: Record<GroupBy, Text> = {
  shape: { en: 'SHAPE', zh: '查询模式' },
  user: { en: 'USER', zh: '用户' },
};

const figures = ({ count, totalMs, meanMs, longestMs, failures }: QueryTotals): string[] => [
  String(count),
  ...[totalMs, meanMs, longestMs].map(formatDuration),
  failures > 0 ? String(failures) : '–',
];

function changeOf({ change, before }: QueryGroup): Text | string {
  if (change === 'new') return { en: 'new', zh: '新增' };
  if (!change) return '';
  const mean = formatDuration(before?.meanMs ?? 0);
  return { en: `slower (was ${mean})`, zh: `变慢（之前 ${mean}）` };
}

function inAll({ count, totalMs, failures }: QueryTotals): Text {
  const took = formatDuration(totalMs);
  return {
    en: `${counted(count, 'query', 'queries')}, ${took} in total${failures > 0 ? `, ${failures} failed` : ''}`,
    zh: `${count} 次查询，共耗时 ${took}${failures > 0 ? `，${failures} 次失败` : ''}`,
  };
}

function printExamples(groups: QueryGroup[], time: (at: number) => string, out: Output): void {
  if (groups.some(({ example }) => example)) {
    out.line('');
    out.line({ en: 'Slowest examples:', zh: '最慢的示例：' });
  }
  for (const [at, { example }] of groups.entries()) {
    if (!example) continue;
    const { tookMs, startedAt, user, node, text, error } = example;
    out.line(singleLine(`${at + 1}. ${[formatDuration(tookMs), time(startedAt), user, node].join(' · ')}`));
    out.line(`   ${singleLine(text)}`);
    if (error) out.line(`   ${out.t({ en: 'Error: ', zh: '错误：' })}${singleLine(error)}`);
  }
}

function printGaps({ nodes, hidden, totals }: Workload, time: (at: number) => string, out: Output): void {
  const notes = nodes.flatMap(({ node, why, since, unreadableLines: lines }) => {
    const found: (Text | false | undefined)[] = [
      why,
      since !== undefined && {
        en: `Its records start at ${time(since)}.`,
        zh: `记录从 ${time(since)} 开始。`,
      },
      lines > 0 && {
        en: `Deck could not read ${counted(lines, 'line')} of its job log.`,
        zh: `作业日志中有 ${lines} 行无法解析。`,
      },
    ];
    return found.flatMap((text) => (text ? singleLine(`${node}: ${out.t(text)}`) : []));
  });
  if (hidden > 0)
    notes.push(
      out.t({
        en: `Deck’s own queries are not shown (${hidden}).`,
        zh: `未显示 Deck 自身的 ${hidden} 次查询。`,
      }),
    );
  if (totals.failures === 0) notes.push(out.t(NO_FAILURE_LOGGED));
  if (notes.length > 0) for (const line of ['', ...notes]) out.line(line);
}

/** Prints a workload as the page shows it. Users' text stays on one line, so that it cannot imitate a row. */
export function printQueries(
  workload: Workload,
  { by, limit }: { by: GroupBy; limit: number },
  out: Output,
): void {
  const { period, totals, before, nodes } = workload;
  const time = (at: number) => formatTime(new Date(at), out.locale);
  out.line(`${time(period.from)} – ${time(period.to)}: ${out.t(inAll(totals))}`);
  out.line(
    before
      ? { en: `The period before: ${inAll(before).en}`, zh: `上一时间段：${inAll(before).zh}` }
      : {
          en: 'No comparison, because the records do not cover the period before.',
          zh: '记录未覆盖上一时间段，无法对比。',
        },
  );
  const partial = nodes.flatMap(({ node, why }) => (why ? node : []));
  if (partial.length > 0)
    out.line({
      en: `Incomplete: queries of ${partial.join(', ')} may be missing.`,
      zh: `结果不完整：可能缺少 ${partial.join('、')} 的查询。`,
    });
  const groups = workload[by === 'shape' ? 'shapes' : 'users'].groups.slice(0, limit);
  if (groups.length > 0) {
    out.line('');
    out.table([
      ['#', ...HEADINGS, KEYS[by]],
      ...groups.map((group, at) => [
        String(at + 1),
        ...figures(group),
        changeOf(group),
        singleLine(group.key),
      ]),
    ]);
  }
  const others = groups.reduce((left, { count }) => left - count, totals.count);
  if (others > 0)
    out.line({
      en: `Other groups have ${counted(others, 'more query', 'more queries')}.`,
      zh: `其他分组另有 ${others} 次查询。`,
    });
  printExamples(groups, time, out);
  printGaps(workload, time, out);
}
