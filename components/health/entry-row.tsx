'use client';

import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { Badge } from '@/components/ui/badge';
import { buttonClass } from '@/components/ui/button';
import { CodeLink } from '@/components/ui/code-link';
import { useHostLabel } from '@/components/ui/host-names';
import { Link } from '@/components/ui/link';
import { Time, useWhen } from '@/components/ui/time';
import { subjectLabel } from '@/lib/alerts/words';
import { groupBy } from '@/lib/core/group-by';
import { useT } from '@/lib/core/i18n/client';
import { gistOf } from '@/lib/health/gist';
import type { Evidence, HealthEntry } from '@/lib/health/types';
import { areaWords, levelWords } from '@/lib/health/words';
import { healthTones } from './tones';

const SHOWN = 3;

/** One statement, and every subject that it is true of. */
function Statement({ same, title }: { same: Evidence[]; title: string }): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const { message, seen } = same[0] as Evidence;
  const text = t(message);
  const subjects = same.filter(
    ({ subject }) => subject && (same.length > 1 || !text.includes(labelOf(subject))),
  );
  return (
    <p>
      {text === title ? null : <span className="mr-2">{text} </span>}
      {subjects.map(({ subject, href }) => (
        <Link key={subject} href={href} className="mr-2 inline-block font-mono text-sm underline">
          {labelOf(t(subjectLabel(subject)))}
        </Link>
      ))}
      {seen ? <span className="block whitespace-pre-line font-mono text-xs text-muted">{seen}</span> : null}
    </p>
  );
}

function Statements({
  groups,
  title,
  known = [],
}: {
  groups: Evidence[][];
  title: string;
  known?: Evidence[][];
}): ReactNode {
  const t = useT();
  const remedies = (of: Evidence[][]) => of.flat().flatMap(({ remedy }) => (remedy ? [t(remedy)] : []));
  return (
    <>
      {groups.map((same) => (
        <Statement key={`${same[0]?.message.en} ${same[0]?.seen}`} same={same} title={title} />
      ))}
      {[...new Set(remedies(groups))]
        .filter((remedy) => !remedies(known).includes(remedy))
        .map((remedy) => (
          <p key={remedy} className="whitespace-pre-wrap text-sm">
            → {remedy}
          </p>
        ))}
    </>
  );
}

/** A problem on one line, with the button that leads to the fix. It opens to its evidence, remedy and `children`. */
export function EntryRow({
  entry,
  ownFix,
  children,
}: {
  entry: HealthEntry;
  /** Replaces the link to the fix. */
  ownFix?: ReactNode;
  children?: ReactNode;
}): ReactNode {
  const t = useT();
  const labelOf = useHostLabel();
  const when = useWhen();
  const { key, level, area, evidence, omitted, fix, accepted } = entry;
  const title = t(entry.title);
  const groups = [...groupBy(evidence, ({ message, seen }) => `${message.en} ${seen}`).values()];
  const first = groups.slice(0, SHOWN);
  const rest = groups.slice(SHOWN);
  const named = evidence.map((each) => ({ ...each, subject: labelOf(each.subject) }));
  const gist = evidence[0] && t(evidence[0].message) !== title ? gistOf(named) : undefined;
  const times = evidence.flatMap(({ at }) => at ?? []);
  const until = accepted && when.time(new Date(accepted.endsAt));
  return (
    <li data-key={key} className="flex items-start gap-x-4 px-3 py-1.5 max-md:flex-col">
      <details className="group/entry min-w-0 flex-1 max-md:w-full">
        <summary className="flex min-h-7 items-center gap-2">
          <ChevronRight
            aria-hidden
            className="mx-0.5 size-4 shrink-0 text-muted group-open/entry:rotate-90"
          />
          <Badge tone={healthTones[level]}>{t(levelWords[level])}</Badge>
          <h3 className="wrap-anywhere font-semibold">{title}</h3>
          <span className="flex-1 truncate text-muted group-open/entry:hidden max-md:hidden">
            {gist && t(gist)}
          </span>
        </summary>
        <div className="wrap-anywhere flex flex-col gap-1 py-1 pl-7">
          <Statements groups={first} title={title} />
          {rest.length > 0 ? (
            <details>
              <summary className="cursor-pointer text-sm text-accent">
                {t({ en: `${rest.length} more`, zh: `另有 ${rest.length} 项` })}
              </summary>
              <Statements groups={rest} title={title} known={first} />
            </details>
          ) : null}
          {omitted > 0 ? (
            <p>{t({ en: `Not listed: ${omitted} more.`, zh: `另有 ${omitted} 项未列出。` })}</p>
          ) : null}
          {accepted ? (
            <p className="border-line border-l-2 pl-2">
              {t({
                en: `Accepted by ${accepted.by} until ${until}: ${accepted.reason}`,
                zh: `${accepted.by} 已接受，截至 ${until}：${accepted.reason}`,
              })}
            </p>
          ) : null}
          <p className="flex flex-wrap gap-x-3 text-xs text-muted">
            {level === 'unknown' ? null : <span>{t(areaWords[area])}</span>}
            {times.length > 0 ? (
              <span>
                {t(
                  level === 'unknown'
                    ? { en: 'Last result: ', zh: '上次结果：' }
                    : { en: 'Observed: ', zh: '观测时间：' },
                )}
                <Time at={Math.min(...times)} />
              </span>
            ) : null}
            {/^[A-Z]/.test(key) ? <CodeLink code={key} /> : null}
          </p>
          <div className="empty:hidden">{children}</div>
        </div>
      </details>
      <div className="flex shrink-0 flex-col max-md:pl-7 md:min-w-44">
        {ownFix === undefined ? (
          <Link href={fix.href} className={buttonClass('plain', true)}>
            {t(fix.label)}
          </Link>
        ) : (
          ownFix
        )}
      </div>
    </li>
  );
}
