'use client';

import { Square, XCircle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useOutages } from '@/components/monitoring/overview/use-outages';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { Link } from '@/components/ui/link';
import { Notice } from '@/components/ui/notice';
import { useT } from '@/lib/core/i18n/client';
import { incidentPage } from '@/lib/health/fix-label';
import { grouped, groupOf, isCriticalRisk } from '@/lib/health/groups';
import type { Health, HealthEntry } from '@/lib/health/types';
import { levelWords } from '@/lib/health/words';
import type { Incident } from '@/lib/state/answers';
import { withoutRepeats } from '@/lib/state/repeats';
import { AnswersPanel } from './answers/answers-panel';
import { isOutage, serviceTone } from './answers/headline';
import { IncidentLine, ProblemLine } from './answers/incident-row';
import { OverviewFigures } from './overview-figures';
import { useHealth } from './use-health';

/** More would push the nodes off the first screen. */
const MOST_LINES = 3;
const link = 'text-accent underline';

interface Props {
  clusterId: string;
  /** Shown until the first request returns. */
  initial: Health | undefined;
  /** Ids of the hosts by address. */
  hostIds: Record<string, string>;
  mayOperate: boolean;
}

/** In an outage, what can wait is left to Health. */
const serves = ({ answers }: Health): boolean =>
  serviceTone(answers.effect) === 'running' && !isOutage(answers);

/** What a new cluster still needs, and how much more Health has to say. */
function LastRow({ health, omitted }: { health: Health; omitted: number }): ReactNode {
  const t = useT();
  const isServing = serves(health);
  const chores = health.entries.filter(({ nextStep, accepted }) => isServing && nextStep && !accepted);
  // The header counts the risks.
  const rest = grouped(health.entries.filter(({ incident }) => isServing && !incident))
    .filter(({ name }) => ['past', 'unknown'].includes(name))
    .map(({ title }) => title);
  if (omitted > 0) rest.unshift({ en: `${omitted} more under Health`, zh: `另有 ${omitted} 项，见“健康”页` });
  if (chores.length + rest.length === 0) return null;
  const title = t({ en: 'Finish setting up', zh: '待完成的设置' });
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1 px-3 py-1 text-sm">
      {chores.length > 0 ? (
        <>
          <span className="text-muted">{title}</span>
          <ul aria-label={title} className="flex flex-wrap gap-x-3 gap-y-1">
            {chores.map(({ key, level, title: problem, fix }) => (
              <li key={key} className="flex items-center gap-1">
                {level === 'critical' ? (
                  <XCircle role="img" aria-label={t(levelWords.critical)} className="size-3.5 text-failed" />
                ) : (
                  <Square aria-hidden className="size-3.5 text-muted" />
                )}
                <Link className={link} href={fix.href} title={t(problem)}>
                  {t(fix.label)}
                </Link>
              </li>
            ))}
          </ul>
        </>
      ) : null}
      <Link className={`${link} empty:hidden md:ml-auto`} href={`/clusters/${health.clusterId}/health`}>
        {rest.map(t).join(' · ')}
      </Link>
    </div>
  );
}

export default function OverviewAnswers({ clusterId, initial, hostIds, mayOperate }: Props): ReactNode {
  const t = useT();
  const { data: health = initial, error } = useHealth(clusterId);
  const nodes = useLiveCluster(clusterId)?.nodes ?? [];
  const outages = useOutages(clusterId, nodes);
  // Old answers could show a failing cluster as working.
  if (!health || error)
    return (
      <Notice>
        {t({
          en: 'The cluster’s current state is not available. Retrying…',
          zh: '暂时无法获取集群的当前状态，正在重试…',
        })}
      </Notice>
    );
  const { answers, entries } = health;
  const said = answers.incidents.flatMap(({ consequences }) => consequences.map(({ en }) => en)).join();
  const broken = entries
    .filter((entry) => !entry.incident && groupOf(entry) === 'broken')
    .filter(({ evidence }) => evidence.some(({ message }) => !said.includes(message.en)));
  const dangers = serves(health) ? entries.filter((entry) => isCriticalRisk(entry) && !entry.nextStep) : [];
  const pageOf = (incident: Incident): HealthEntry['fix'] | undefined => {
    const page = incidentPage(clusterId, incident, hostIds);
    // The next step already has this button.
    return answers.nextStep?.kind === 'task' && answers.nextStep.href === page?.href ? undefined : page;
  };
  const lines = [
    ...withoutRepeats(answers).map((incident) => (
      <IncidentLine
        key={incident.key}
        clusterId={clusterId}
        incident={incident}
        nodes={nodes}
        outages={outages}
        fix={pageOf(incident)}
      />
    )),
    ...[...broken, ...dangers].map((entry) => <ProblemLine key={entry.key} entry={entry} />),
  ];
  return (
    <AnswersPanel
      clusterId={clusterId}
      top={<OverviewFigures health={health} hasProblems={broken.length + dangers.length > 0} />}
      incidents={lines.slice(0, MOST_LINES)}
      nextStep={answers.nextStep}
      mayOperate={mayOperate}
    >
      <LastRow health={health} omitted={Math.max(0, lines.length - MOST_LINES)} />
    </AnswersPanel>
  );
}
