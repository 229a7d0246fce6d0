import type { Answers, Step } from '@/lib/api/answers';
import type { Status } from '@/lib/api/requests/status-schemas';
import { formatTime } from '@/lib/core/format/units';
import { type Environment, withEnvironment } from '@/lib/core/names/cluster-environment';
import { type Locale, pick, type Text } from '@/lib/core/text';
import { levelWords } from '@/lib/health/words';
import { withoutRepeats } from '@/lib/state/repeats';
import { presentTolerance } from '@/lib/state/service-words';
import { advise } from '../advice/advise';
import { shortest } from '../advice/shortest';

const labelled = (label: Text, value: string, locale: Locale): string =>
  `${label[locale]}${locale === 'zh' ? '：' : ': '}${value}`;

const listed = (parts: string[], locale: Locale): string => parts.join(locale === 'zh' ? '、' : ', ');
const indented = (lines: string[]): string[] => lines.map((line) => line.replace(/^/gm, '  '));

function incidentLines(
  incident: Answers['incidents'][number],
  reasons: Status['reasons'],
  locale: Locale,
): string[] {
  const { key, level, title, since, consequences } = incident;
  const unchecked = reasons.flatMap((each) =>
    each.incident === key && each.level === 'unknown' ? pick(each.title, locale) : [],
  );
  const time = since ? ` (${formatTime(new Date(since).toISOString(), locale)})` : '';
  return [
    `[${levelWords[level][locale]}] ${pick(title, locale)}${time}`,
    ...indented(consequences.map((each) => pick(each, locale))),
    ...indented(
      unchecked.length > 0 ? [labelled(levelWords.unknown, listed(unchecked, locale), locale)] : [],
    ),
  ];
}

function stepLines(opening: Text, step: Step | null | undefined, cluster: string, locale: Locale): string[] {
  if (!step) return [];
  const { label, why, obstacles = [], command } = step;
  const details = [why, ...obstacles.map(({ message }) => message)].map((each) =>
    advise(each, locale, { cluster }),
  );
  return [
    labelled(opening, label[locale], locale),
    ...indented(command ? [...details, shortest(command)] : details),
  ];
}

/** Returns what works, why not, and the next step. A command has a line of its own, so that it can be copied. */
export function answerLines(
  name: string,
  answers: Answers,
  reasons: Status['reasons'],
  locale: Locale,
  environment?: Environment,
): string[] {
  const { headline, service, nextStep } = answers;
  const tolerance = presentTolerance(service);
  return [
    labelled(withEnvironment(name, environment), pick(headline, locale), locale),
    ...indented([
      ...(tolerance ? [pick(tolerance, locale)] : []),
      ...withoutRepeats(answers).flatMap((incident) => incidentLines(incident, reasons, locale)),
      ...stepLines({ en: 'Next step', zh: '下一步' }, nextStep, name, locale),
      ...stepLines({ en: 'Otherwise', zh: '否则' }, nextStep?.otherwise, name, locale),
    ]),
  ];
}
