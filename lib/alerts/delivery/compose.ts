import { formatTime } from '@/lib/core/format/units';
import { type NamedCluster, withEnvironment } from '@/lib/core/names/cluster-environment';
import { singleLine } from '@/lib/core/show';
import { counted, type Locale, pick, type Remedy, type Text } from '@/lib/core/text';
import type { AnnouncedEvent } from '@/lib/platform/announcements/announce';
import type { Effect } from '@/lib/state/answers';
import { type AlertKind, checks } from '../checks/list';
import { addedEvidence } from '../checks/present';
import { gravity, harmsClients } from '../incidents/course';
import { type Affected, affectedTexts, effectText } from '../incidents/effect-text';
import type { Severity } from '../severity';
import { severityNames, subjectLabel } from '../words';

/** One alert in a message, either raised or resolved. Times are ISO 8601 in UTC. */
export interface NoticeItem {
  event: 'raised' | 'cleared';
  /** A reminder of an alert that is still unacknowledged. */
  repeat?: true;
  id: string;
  rule: AlertKind;
  severity: Severity;
  cluster: NamedCluster | null;
  subject: string;
  message: Text;
  /** Replaces the rule's remedy. */
  remedy?: Remedy | undefined;
  seen: string;
  raisedAt: string;
  clearedAt: string | null;
  incidentId?: string | null;
  /** What the cluster's clients experience now. */
  effect?: Effect | undefined;
  /** For people, the alert stands for its whole incident. */
  summary?: {
    /** The incident's own share of the effect. */
    effect: Effect | undefined;
    cause: Text | undefined;
    /** The alert's own message no longer holds. */
    isPast: boolean;
    others: Pick<NoticeItem, 'rule' | 'subject'>[];
    affectedMs?: Affected | undefined;
    /** The nodes that do not run at the time of an all-clear, and the cluster's next step. */
    stopped?: { names: Text; advice: Text | undefined };
    /** It is good news, or somebody is dealing with it. Nobody is mentioned. */
    isCalm?: boolean;
  };
}

/** One message, as text and as JSON (docs/reference/checks.md). */
export interface Notice {
  subject: string;
  text: string;
  body: Record<string, unknown>;
  /** The channel's people are mentioned. */
  isUrgent?: boolean;
  /** The parts of `text`, for services with a size limit. `total` counts alerts without a paragraph too. */
  outline?: { title: string; paragraphs: string[]; total: number; link: string; locale: Locale };
}

/** Every chat message starts with this, so that it can be used as a robot's keyword. */
const KEYWORD = 'DolphinDB Deck';

/** More alerts than this are only counted. */
const listed = 20;
const related = 5;

const over: Text = { en: 'resolved', zh: '已恢复' };
const repeated: Text = { en: ', not acknowledged', zh: '，仍未确认' };
const remains: Text = { en: 'Another problem remains: ', zh: '仍有其他问题：' };
const seenWord: Text = { en: 'Observed', zh: '观测值' };
const remedyWord: Text = { en: 'What to do', zh: '处理建议' };
const sinceWord: Text = { en: 'Since', zh: '发生时间' };
const untilWord: Text = { en: 'Resolved', zh: '恢复时间' };
const wasWord: Text = { en: 'The problem was', zh: '此前的问题' };
const stoppedWord: Text = { en: 'Still not running', zh: '仍未运行' };
const clientsWord: Text = { en: 'Clients', zh: '客户端' };
const alsoWord: Text = { en: 'Related alerts', zh: '相关告警' };

const labelled = (word: Text, value: string, locale: Locale): string =>
  `${pick(word, locale)}${locale === 'zh' ? '：' : ': '}${value}`;

const dotted = (...parts: (string | undefined)[]): string => parts.filter(Boolean).join(' · ');

const clusterOf = ({ cluster }: Pick<NoticeItem, 'cluster'>, locale: Locale): string | undefined =>
  cluster ? withEnvironment(cluster.name, cluster.environment)[locale] : undefined;

/** A problem that has no part in the effect states it without a label. */
function effectOn({ event, summary, effect }: NoticeItem, locale: Locale): string | undefined {
  const known = summary && effect?.kind !== 'unknown' ? effect?.headline : undefined;
  const own = summary?.effect;
  const isOthersOutage = effect && own && harmsClients(effect) && !harmsClients(own);
  const text = own && !isOthersOutage ? effectText(own) : known;
  const lead = event === 'cleared' && effect && harmsClients(effect) ? pick(remains, locale) : '';
  return text && lead + pick(text, locale).replace(/[.。]$/, '');
}

const nameOf = ({ rule, subject }: Pick<NoticeItem, 'rule' | 'subject'>, locale: Locale): string =>
  dotted(pick(checks[rule].name, locale), pick(subjectLabel(subject), locale));

/** "Reads and writes work" must not be the first thing that a critical message says. */
function isEffectAside({ event, severity, summary, effect }: NoticeItem): boolean {
  const isUnlabelled = (summary?.effect?.kind ?? 'none') === 'none';
  const isServed = effect?.reads === 'yes' && effect.writes === 'yes';
  return event === 'raised' && severity === 'critical' && isUnlabelled && isServed;
}

const openingOf = (item: NoticeItem, locale: Locale): string | undefined =>
  isEffectAside(item) ? undefined : effectOn(item, locale);

function headline(item: NoticeItem, locale: Locale): string {
  const open = pick(severityNames[item.severity], locale) + (item.repeat ? pick(repeated, locale) : '');
  const mark = item.event === 'cleared' ? pick(over, locale) : open;
  return `[${mark}] ${dotted(openingOf(item, locale), clusterOf(item, locale), nameOf(item, locale))}`;
}

function paragraph(item: NoticeItem, earlier: NoticeItem[], locale: Locale): string {
  // Alerts about one cluster's state share its next step.
  const isAdvised =
    item.remedy &&
    earlier.some(({ cluster, remedy }) => cluster?.id === item.cluster?.id && remedy?.en === item.remedy?.en);
  const line = (word: Text, value: string) => labelled(word, value, locale);
  const raised = line(sinceWord, formatTime(item.raisedAt, locale));
  const seen = addedEvidence(item);
  const more =
    item.event === 'cleared'
      ? [raised, ...(item.clearedAt ? [line(untilWord, formatTime(item.clearedAt, locale))] : [])]
      : [
          ...(seen ? [line(seenWord, seen)] : []),
          ...(isAdvised ? [] : [line(remedyWord, pick(item.remedy ?? checks[item.rule].remedy, locale))]),
          raised,
        ];
  const { cause, isPast = item.event === 'cleared', others = [], affectedMs, stopped } = item.summary ?? {};
  const names = [
    ...others.slice(0, related).map((each) => nameOf(each, locale)),
    ...moreAlerts(others.length - related, locale),
  ];
  if (names.length > 0) more.push(line(alsoWord, names.join(locale === 'zh' ? '；' : '; ')));
  const aside = isEffectAside(item) && effectOn(item, locale);
  if (aside) more.push(line(clientsWord, aside));
  if (affectedMs) more.push(...affectedTexts(affectedMs).map((text) => pick(text, locale)));
  const message = pick(item.message, locale);
  const title = cause ? pick(cause, locale) : message;
  const what = isPast ? [line(wasWord, title)] : [...(message.startsWith(title) ? [] : [title]), message];
  const rest = stopped ? [line(stoppedWord, pick(stopped.names, locale))] : [];
  if (stopped?.advice) rest.push(line(remedyWord, pick(stopped.advice, locale)));
  return [headline(item, locale), ...rest, ...what, ...more].join('\n');
}

function subjectOf(items: NoticeItem[], locale: Locale): string {
  const [only] = items;
  if (items.length === 1 && only) return `${KEYWORD} ${headline(only, locale)}`;
  const raised = items.filter(({ event }) => event === 'raised').length;
  const cleared = items.length - raised;
  const names = [...new Set(items.flatMap((item) => clusterOf(item, locale) ?? []))].join(', ');
  const counts =
    locale === 'zh'
      ? [raised ? `${raised} 条告警` : '', cleared ? `${cleared} 条恢复` : ''].filter(Boolean).join('，')
      : [raised ? counted(raised, 'alert') : '', cleared ? `${cleared} resolved` : '']
          .filter(Boolean)
          .join(', ');
  return `${KEYWORD} [${counts}] ${dotted(only && openingOf(only, locale), names)}`.trimEnd();
}

const worst = (item: NoticeItem) =>
  (item.event === 'cleared' ? 10 : 0) + Object.keys(severityNames).indexOf(item.severity);

const harm = ({ event, summary }: NoticeItem): number =>
  event === 'raised' && summary?.effect && harmsClients(summary.effect) ? gravity(summary.effect) : 0;

const envelope = (sentAt: Date) => ({ version: 1, source: 'dolphindb-deck', sentAt: sentAt.toISOString() });

/** Returns the paragraph that counts alerts left out, if any were. */
export function moreAlerts(count: number, locale: Locale): string[] {
  return count > 0 ? [pick({ en: `… and ${count} more`, zh: `……另有 ${count} 条` }, locale)] : [];
}

/** Keeps the last event of each subject, so that a reader cannot take an outdated one for the present state. */
function latest(items: NoticeItem[]): NoticeItem[] {
  const order = (item: NoticeItem): string => `${item.raisedAt} ${item.event === 'cleared' ? 1 : 0}`;
  const inTime = items.toSorted((a, b) => order(a).localeCompare(order(b)));
  const last = new Map(
    inTime.map((item) => [JSON.stringify([item.cluster?.id, item.rule, item.subject]), item]),
  );
  const kept = new Set(last.values());
  return items.filter((item) => kept.has(item));
}

/** Combines alerts into one message, outages first, then by severity. `link` is Deck's Alerts page. */
export function composeNotice(items: NoticeItem[], locale: Locale, link: string, sentAt: Date): Notice {
  const sorted = [...items].sort((a, b) => harm(b) - harm(a) || worst(a) - worst(b));
  const current = latest(sorted);
  const total = current.length;
  const paragraphs = current
    .slice(0, listed)
    .map((item, at) => paragraph(item, current.slice(0, at), locale));
  const text = [...paragraphs, ...moreAlerts(total - listed, locale), link].join('\n\n');
  const subject = subjectOf(current, locale);
  // The subject of a single alert is already its paragraph's first line.
  const outline = { title: total === 1 ? KEYWORD : subject, paragraphs, total, link, locale };
  const alerts = sorted.map((item) => ({
    ...item,
    effect: item.effect && { ...item.effect, headline: pick(item.effect.headline, locale) },
    name: pick(checks[item.rule].name, locale),
    message:
      item.event === 'cleared'
        ? labelled(wasWord, pick(item.message, locale), locale)
        : pick(item.message, locale),
    remedy: pick(item.remedy ?? checks[item.rule].remedy, locale),
  }));
  const isUrgent = current.some(
    ({ event, severity, summary }) => event === 'raised' && severity === 'critical' && !summary?.isCalm,
  );
  return { subject, text, outline, isUrgent, body: { ...envelope(sentAt), subject, text, link, alerts } };
}

/** Combines events that are not alerts into one message. Their paths are resolved against `base`. */
export function composeAnnouncement(
  items: AnnouncedEvent[],
  locale: Locale,
  base: string,
  sentAt: Date,
): Notice {
  const events = items.map(({ path, title, message, isReport: _, ...rest }) => ({
    ...rest,
    title: pick(title, locale),
    message: pick(message, locale),
    link: new URL(path, base).href,
  }));
  const heads = events.map((event) =>
    [`[${singleLine(event.title)}]`, clusterOf(event, locale)].filter(Boolean).join(' '),
  );
  const hasOwnLinks = items.length > 1 && items.every(({ isReport }) => isReport);
  const paragraphs = events.map(({ message, link }, at) =>
    [heads[at], message, ...(hasOwnLinks ? [link] : [])].join('\n'),
  );
  const links = new Set(events.map(({ link }) => link));
  const link = (links.size === 1 && events[0]?.link) || new URL('/', base).href;
  const subject = [KEYWORD, heads[0], ...moreAlerts(events.length - 1, locale)].join(' ');
  const text = [...paragraphs, link].join('\n\n');
  const outline = { title: KEYWORD, paragraphs, total: events.length, link, locale };
  return { subject, text, outline, body: { ...envelope(sentAt), subject, text, link, alerts: [], events } };
}

/** Returns the message that the test button sends. It mentions people, because no service reports a wrong id. */
export function testNotice(locale: Locale, link: string, sentAt: Date): Notice {
  const subject = pick({ en: 'DolphinDB Deck test message', zh: 'DolphinDB Deck 测试消息' }, locale);
  const reports = pick(
    { en: 'This channel receives alerts from DolphinDB Deck.', zh: '此渠道将接收 DolphinDB Deck 的告警。' },
    locale,
  );
  const text = `${subject}\n\n${reports}\n\n${link}`;
  return {
    subject,
    text,
    isUrgent: true,
    body: { ...envelope(sentAt), test: true, subject, text, link, alerts: [] },
  };
}
