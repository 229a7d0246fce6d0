'use client';

import { AlertTriangle, ChevronDown, Info, XCircle } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button, buttonClass } from '@/components/ui/button';
import { cx } from '@/components/ui/cx';
import { useHostLabel } from '@/components/ui/host-names';
import { Link } from '@/components/ui/link';
import { useWhen } from '@/components/ui/time';
import { subjectLabel } from '@/lib/alerts/words';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import type { HealthEntry, Level } from '@/lib/health/types';
import { levelWords } from '@/lib/health/words';
import type { Outage } from '@/lib/monitoring/outages/types';
import { type Problem, problemsOf } from '@/lib/monitoring/overview/problems';
import type { NodeStatus } from '@/lib/monitoring/status/types';
import type { Cause, Incident } from '@/lib/state/answers';
import { OutageNote, OutageWords } from './outage-note';

/** Only here can a node's own log say more than the cause does. */
const OF_NODES: Cause[] = ['node-down', 'node-unresponsive', 'node-stopped'];
const MAX_NOTES = 3;
const MAX_SUBJECTS = 3;

type Fix = HealthEntry['fix'];

function Row({
  level,
  buttons,
  children,
}: {
  level: Level;
  buttons?: ReactNode;
  children: ReactNode;
}): ReactNode {
  const label = { role: 'img', 'aria-label': useT()(levelWords[level]) };
  const size = 'mx-0.5 my-1.5 size-4 shrink-0';
  return (
    <li
      className={cx(
        'flex items-start gap-x-2 px-3 py-1 max-md:flex-wrap max-md:justify-end',
        level === 'critical' && 'bg-failed-ground',
        level === 'warning' && 'bg-attention-ground',
      )}
    >
      {level === 'critical' ? (
        <XCircle {...label} className={`${size} text-failed`} />
      ) : level === 'warning' ? (
        <AlertTriangle {...label} className={`${size} text-attention`} />
      ) : (
        <Info {...label} className={`${size} text-muted`} />
      )}
      <div className="min-w-0 flex-1 py-1 max-md:basis-5/6">{children}</div>
      {buttons}
    </li>
  );
}

function FixLink({ fix }: { fix: Fix }): ReactNode {
  return (
    <Link className={buttonClass('plain', true)} href={fix.href}>
      {useT()(fix.label)}
    </Link>
  );
}

interface Props {
  clusterId: string;
  incident: Incident;
  nodes: NodeStatus[];
  outages: Outage[];
}

const notesOf = ({ incident: { cause, nodes: aliases }, nodes, outages }: Props): Problem[] =>
  OF_NODES.includes(cause)
    ? problemsOf(
        nodes.filter(({ alias }) => aliases.includes(alias)),
        outages,
      ).slice(0, MAX_NOTES)
    : [];

function Title({ incident: { title, since } }: { incident: Incident }): ReactNode {
  const t = useT();
  const { moment } = useWhen();
  return (
    <>
      <strong className="mr-1 font-semibold">{t(title)}</strong>{' '}
      {since ? <span className="mr-1 text-muted">{moment(since, Date.now())}</span> : null}{' '}
    </>
  );
}

function Consequences({ incident }: { incident: Incident }): ReactNode {
  const t = useT();
  return incident.consequences.map(t).join(t({ en: ' ', zh: '' }));
}

function InFull(props: Props): ReactNode {
  const { clusterId, incident } = props;
  return (
    <>
      <p>
        <Title incident={incident} />
      </p>
      <p>
        <Consequences incident={incident} />
      </p>
      {notesOf(props).map((problem) => (
        <OutageNote key={problem.nodes[0]?.alias} clusterId={clusterId} problem={problem} />
      ))}
    </>
  );
}

/** One cause, with its consequences under it. */
export function IncidentRow({ children, ...props }: Props & { children: ReactNode }): ReactNode {
  return (
    <Row level={props.incident.level}>
      <InFull {...props} />
      {children}
    </Row>
  );
}

/** One cause, never cut off. What the nodes' logs add opens on demand. */
export function IncidentLine({ fix, ...props }: Props & { fix: Fix | undefined }): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const { incident } = props;
  const note = notesOf(props).find(({ outage }) => outage);
  return (
    <Row
      level={incident.level}
      buttons={
        <>
          {note ? (
            <Button small kind="quiet" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {t({ en: 'Details', zh: '详情' })}
              <ChevronDown aria-hidden className={cx('size-3.5', isOpen && 'rotate-180')} />
            </Button>
          ) : null}
          {fix ? <FixLink fix={fix} /> : null}
        </>
      }
    >
      {isOpen ? (
        <InFull {...props} />
      ) : (
        <p>
          <Title incident={incident} />
          <Consequences incident={incident} /> {note ? <OutageWords problem={note} /> : null}
        </p>
      )}
    </Row>
  );
}

function subjectWords(subjects: string[]): Text {
  const some = subjects.slice(0, MAX_SUBJECTS).map(subjectLabel);
  const more = subjects.length - some.length;
  return {
    en: `(${some.map(({ en }) => en).join(', ')}${more > 0 ? ` and ${more} more` : ''}) `,
    zh: `（${some.map(({ zh }) => zh).join('、')}${more > 0 ? ` 等 ${subjects.length} 项` : ''}）`,
  };
}

/** A problem that no incident explains. Its message is about the first subject, so it lists them if there are several. */
export function ProblemLine({ entry }: { entry: HealthEntry }): ReactNode {
  const { level, title, subjects, evidence, fix } = entry;
  const t = useT();
  const labelOf = useHostLabel();
  const message = evidence[0] && `${t(evidence[0].message)} ${evidence[0].seen ?? ''}`;
  return (
    <Row level={level} buttons={<FixLink fix={fix} />}>
      <p>
        <strong className="mr-1 font-semibold">{t(title)}</strong>{' '}
        {subjects.length > 1 ? t(subjectWords(subjects.map(labelOf))) : null}
        {message}
      </p>
    </Row>
  );
}
