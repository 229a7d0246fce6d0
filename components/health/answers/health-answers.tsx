'use client';

import type { ReactNode } from 'react';
import { useOutages } from '@/components/monitoring/overview/use-outages';
import { useLiveCluster } from '@/components/monitoring/status/use-live';
import { useT } from '@/lib/core/i18n/client';
import type { Answers, Incident } from '@/lib/state/answers';
import { withoutRepeats } from '@/lib/state/repeats';
import { presentTolerance } from '@/lib/state/service-words';
import { AnswersPanel } from './answers-panel';
import { Headline, serviceGround } from './headline';
import { IncidentRow } from './incident-row';

interface Props {
  clusterId: string;
  answers: Answers;
  mayOperate: boolean;
  details: (incident: Incident) => ReactNode;
}

/** The top of Health, where every incident is open. */
export function HealthAnswers({ clusterId, answers, mayOperate, details }: Props): ReactNode {
  const t = useT();
  const nodes = useLiveCluster(clusterId)?.nodes ?? [];
  const outages = useOutages(clusterId, nodes);
  const tolerance = presentTolerance(
    answers.service,
    answers.incidents.some(({ cause }) => cause === 'host-unreachable' || cause === 'host-lost'),
  );
  return (
    <AnswersPanel
      clusterId={clusterId}
      nextStep={answers.nextStep}
      mayOperate={mayOperate}
      top={
        <header
          className={`flex flex-wrap items-center gap-x-4 gap-y-0.5 rounded-t px-3 py-3 ${serviceGround(answers)}`}
        >
          <Headline effect={answers.effect} />
          {tolerance ? <p>{t(tolerance)}</p> : null}
        </header>
      }
      incidents={withoutRepeats(answers).map((incident) => (
        <IncidentRow
          key={incident.key}
          clusterId={clusterId}
          incident={incident}
          nodes={nodes}
          outages={outages}
        >
          {details(incident)}
        </IncidentRow>
      ))}
    />
  );
}
