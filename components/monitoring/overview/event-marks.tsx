'use client';

import { type ReactNode, useMemo, useState } from 'react';
import { Link } from '@/components/ui/link';
import { useWhen } from '@/components/ui/time';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { bandOf, type ChartEvent, eventsNear } from '@/lib/monitoring/overview/chart-events';
import { useChartGrid } from './chart-grid';
import { type DragProps, TimeArea } from './time-area';

/** The symbols tell the kinds apart without colour. */
const marks: Record<ChartEvent['kind'], { name: Text; colour: string; symbol: string }> = {
  run: { name: { en: 'Run', zh: '任务' }, colour: 'starting', symbol: '●' },
  outage: { name: { en: 'Outage', zh: '故障' }, colour: 'failed', symbol: '■' },
  restart: { name: { en: 'Restart', zh: '重启' }, colour: 'attention', symbol: '▲' },
  leader: { name: { en: 'New leader', zh: 'leader 切换' }, colour: 'ink', symbol: '◆' },
};

type Span = [from: number, to: number];

const keyOf = ({ kind, from, runId }: ChartEvent): string => `${kind} ${from} ${runId}`;

/** Runs have the upper lane, so that a long one hides nothing that happened during it. */
function Mark({ event, span }: { event: ChartEvent; span: Span }): ReactNode {
  const band = bandOf(event, span, 100, 0);
  if (!band) return null;
  const { colour, symbol } = marks[event.kind];
  return (
    <div
      className="absolute h-2.5 text-2xs leading-2.5"
      style={{
        top: event.kind === 'run' ? 0 : 10,
        left: `${band.left}%`,
        width: `${band.width}%`,
        color: `var(--${colour})`,
      }}
    >
      <div className="absolute inset-x-0 top-[3px] h-1 bg-current" />
      <span className="-translate-x-1/2 absolute">{symbol}</span>
    </div>
  );
}

function Kind({ kind }: Pick<ChartEvent, 'kind'>): ReactNode {
  const { name, colour, symbol } = marks[kind];
  return (
    <span className="mr-3 whitespace-nowrap">
      <span aria-hidden style={{ color: `var(--${colour})` }}>
        {symbol}
      </span>{' '}
      {useT()(name)}
    </span>
  );
}

const MOST_NAMED = 3;

/** In px. Where the charts are in one column, this lines the strip up with their axes. */
const FRAME = { top: 0, right: 4, bottom: 16, left: 50 };

interface StripProps extends DragProps {
  events: ChartEvent[];
  /** The times at the ends of the charts' axes. */
  span: Span;
}

/** The events of all charts in a `ChartGrid`, whose cursor it shares. Screen readers have the list instead. */
export function EventStrip({ events, span, ...drag }: StripProps): ReactNode {
  const t = useT();
  const { moment } = useWhen();
  const { cursor, setCursor } = useChartGrid();
  const drawn = useMemo(
    () =>
      // Outages come last, so that no other mark covers them in a long range.
      [...events]
        .sort((a, b) => Number(a.kind === 'outage') - Number(b.kind === 'outage'))
        .map((event) => <Mark key={keyOf(event)} event={event} span={span} />),
    [events, span],
  );
  const near = cursor === undefined ? [] : eventsNear(events, cursor, span);
  const more = near.length - MOST_NAMED;
  const [from, to] = span;
  return (
    <div aria-hidden data-events className="relative col-span-full text-2xs text-muted">
      <TimeArea {...drag} span={span} frame={FRAME} cursor={cursor} onCursor={setCursor}>
        <div
          className="grid"
          style={{ gridTemplateColumns: `${FRAME.left}px 1fr`, marginRight: FRAME.right }}
        >
          <span className="pr-1.5 text-right leading-5">{t({ en: 'Events', zh: '事件' })}</span>
          <div className="relative h-5 rounded-sm bg-raised">{drawn}</div>
          <div className="col-start-2 flex justify-between leading-4">
            <span>{moment(from, Date.now())}</span>
            <span className="max-md:hidden">{moment((from + to) / 2, Date.now())}</span>
            <span>{moment(to, Date.now())}</span>
          </div>
        </div>
      </TimeArea>
      {near.length > 0 ? (
        <div className="pointer-events-none absolute right-0 bottom-full mb-1 z-10 w-fit max-w-full rounded border border-line-strong bg-panel px-2 py-1 text-xs text-ink shadow">
          {near.slice(0, MOST_NAMED).map((event) => (
            <p key={keyOf(event)}>
              <Kind kind={event.kind} />
              {t(event.text)}
            </p>
          ))}
          {more > 0 ? (
            <p className="text-muted">{t({ en: `and ${more} more`, zh: `另有 ${more} 项` })}</p>
          ) : null}
        </div>
      ) : null}
    </div>
  );
}

function EventRow({ event: { kind, from, to, text, others, runId } }: { event: ChartEvent }): ReactNode {
  const t = useT();
  const { moment } = useWhen();
  const length =
    to === undefined ? t({ en: 'ongoing', zh: '持续中' }) : to > from && formatDuration(to - from);
  return (
    <li className="py-0.5">
      <span className="mr-3 text-muted">{moment(from, Date.now())}</span>
      <Kind kind={kind} />
      {runId ? (
        <Link className="text-accent underline" href={`/runs/${runId}`}>
          {t(text)}
        </Link>
      ) : (
        t(text)
      )}{' '}
      <span className="text-muted">
        {[others && t({ en: `and ${others} more`, zh: `另有 ${others} 项` }), length]
          .filter(Boolean)
          .join(' · ')}
      </span>
    </li>
  );
}

/** The key to the marks. It opens to the events in words, newest first. */
export function EventList({ events }: { events: ChartEvent[] }): ReactNode {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  if (events.length === 0) return null;
  return (
    <details className="mt-2 text-sm" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <span className="mr-3 font-medium">
          {t({ en: `Events (${events.length})`, zh: `事件（${events.length}）` })}
        </span>
        {[...new Set(events.map(({ kind }) => kind))].map((kind) => (
          <Kind key={kind} kind={kind} />
        ))}
      </summary>
      {isOpen ? (
        <ul aria-label={t({ en: 'Events', zh: '事件' })}>
          {[...events].reverse().map((event) => (
            <EventRow key={keyOf(event)} event={event} />
          ))}
        </ul>
      ) : null}
    </details>
  );
}
