import { Fragment, type ReactNode } from 'react';
import { healthTones } from '@/components/health/tones';
import { Badge } from '@/components/ui/badge';
import { HostLabel } from '@/components/ui/host-names';
import { subjectLabel } from '@/lib/alerts/words';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import type { HealthEntry } from '@/lib/health/types';
import { areaWords, levelWords } from '@/lib/health/words';

interface Props {
  entry: HealthEntry;
  t: (text: Text) => string;
  time: (at: number) => string;
}

/** A problem on paper: nothing is folded away, and times are absolute. */
export function ReportEntry({ entry, t, time }: Props): ReactNode {
  const { level, title, area, evidence, omitted, accepted } = entry;
  const statements = [...groupBy(evidence, ({ message, seen }) => `${message.en} ${seen}`)];
  const remedies = new Set(evidence.flatMap(({ remedy }) => (remedy ? [t(remedy)] : [])));
  const times = evidence.flatMap(({ at }) => at ?? []);
  return (
    <div className="break-inside-avoid space-y-1 border-line border-b py-2">
      <h3 className="flex items-start gap-2 font-semibold">
        <Badge tone={healthTones[level]}>{t(levelWords[level])}</Badge>
        {t(title)}
      </h3>
      {statements.map(([key, same]) => {
        const text = t(same[0].message);
        const subjects = same
          .map(({ subject }) => t(subjectLabel(subject)))
          .filter((subject) => subject && (same.length > 1 || !text.includes(subject)));
        return (
          <p key={key}>
            {text === t(title) ? null : `${text} `}
            <span className="font-mono text-xs text-muted">
              {subjects.map((subject, at) => (
                <Fragment key={subject}>
                  {at > 0 ? ', ' : null}
                  <HostLabel address={subject} />
                </Fragment>
              ))}
              {subjects.length > 0 && same[0].seen ? ' · ' : null}
              {same[0].seen}
            </span>
          </p>
        );
      })}
      {omitted > 0 ? (
        <p>{t({ en: `Not listed: ${omitted} more.`, zh: `另有 ${omitted} 项未列出。` })}</p>
      ) : null}
      {[...remedies].map((remedy) => (
        <p key={remedy} className="whitespace-pre-wrap text-sm">
          → {remedy}
        </p>
      ))}
      {accepted ? (
        <p className="border-line border-l-2 pl-2">
          {t({
            en: `Accepted by ${accepted.by} until ${time(accepted.endsAt)}: ${accepted.reason}`,
            zh: `${accepted.by} 已接受，截至 ${time(accepted.endsAt)}：${accepted.reason}`,
          })}
        </p>
      ) : null}
      <p className="text-xs text-muted">
        {t(areaWords[area])}
        {times.length > 0 ? ` · ${time(Math.min(...times))}` : null}
      </p>
    </div>
  );
}
