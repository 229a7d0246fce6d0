import { moreAlerts } from '@/lib/alerts/delivery/compose';
import { cutText } from '@/lib/alerts/transports/chat-text';
import { type Locale, pick, type Text } from '@/lib/core/text';
import type { Announcement } from '@/lib/platform/announcements/announce';
import { countWords, levelWords, verdictWords } from '../words';
import { headline } from './headline';
import type { Known, Report } from './types';
import { changeCounts, changeWords, reportsPath, reportTitle } from './words';

const LISTED = 20;
const LINE_BYTES = 240;
const open: Text = { en: 'Open', zh: '未解决' };

/** The verdict and the totals come first, because a chat service may get only the start. */
function summary(report: Report, locale: Locale): string {
  const { health, changes, previous } = report;
  const colon = locale === 'zh' ? '：' : ': ';
  const line = (word: Text, entry: Known): string =>
    cutText(
      `${word[locale]}${colon}[${levelWords[entry.level][locale]}] ${pick(headline(entry), locale)}`,
      LINE_BYTES,
    );
  const unchanged = health.entries.filter(
    ({ key, level, accepted }) => !accepted && level !== 'info' && !changes.some((each) => each.key === key),
  );
  const lines = [
    ...changes.map((each) => line(changeWords[each.kind], each)),
    ...unchanged.map((each) => line(open, each)),
  ];
  const since = previous ? { en: 'Since the last report: ', zh: '与上一份报告相比：' }[locale] : '';
  return [
    `${verdictWords[health.verdict][locale]}${colon}${countWords(health)[locale]}`,
    since + changeCounts(report)[locale],
    ...lines.slice(0, LISTED),
    ...moreAlerts(lines.length - LISTED, locale),
  ].join('\n');
}

/** Returns the message about a report. It is in the report's language, whatever the channel's is. */
export function reportMessage(id: string, report: Report): Announcement {
  const { health, clusterName, environment, language = 'en' } = report;
  const fixed = (text: string): Text => ({ en: text, zh: text });
  return {
    event: 'health.report',
    severity: 'info',
    cluster: { id: health.clusterId, name: clusterName, environment },
    title: fixed(reportTitle[language]),
    message: fixed(summary(report, language)),
    path: `${reportsPath(health.clusterId)}/${id}`,
  };
}
