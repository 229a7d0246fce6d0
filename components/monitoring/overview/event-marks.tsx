'use client';

import { type ReactNode, useState } from 'react';
import type uPlot from 'uplot';
import { Link } from '@/components/ui/link';
import { useWhen } from '@/components/ui/time';
import { formatDuration } from '@/lib/core/format/units';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';
import { bandOf, type ChartEvent } from '@/lib/monitoring/overview/chart-events';

/** The symbols tell the kinds apart without colour. */
const marks: Record<ChartEvent['kind'], { name: Text; colour: string; symbol: string }> = {
  run: { name: { en: 'Run', zh: '任务' }, colour: 'starting', symbol: '●' },
  outage: { name: { en: 'Outage', zh: '故障' }, colour: 'failed', symbol: '■' },
  restart: { name: { en: 'Restart', zh: '重启' }, colour: 'attention', symbol: '▲' },
  leader: { name: { en: 'New leader', zh: 'leader 切换' }, colour: 'ink', symbol: '◆' },
};

/** Draws each event as a band behind the lines, with its symbol on top. */
export function drawEvents(plot: uPlot, events: ChartEvent[], colour: (name: string) => string): void {
  const { ctx, bbox, scales } = plot;
  const span: [number, number] = [scales.x?.min ?? 0, scales.x?.max ?? 0];
  ctx.save();
  ctx.font = `${9 * devicePixelRatio}px sans-serif`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'bottom';
  // Outages come last, so that no other mark covers them in a long range.
  for (const event of [...events].sort((a, b) => Number(a.kind === 'outage') - Number(b.kind === 'outage'))) {
    const band = bandOf(event, span, bbox.width, (event.kind === 'outage' ? 4 : 2) * devicePixelRatio);
    if (!band) continue;
    ctx.fillStyle = colour(marks[event.kind].colour);
    ctx.globalAlpha = band.width > 8 * devicePixelRatio ? 0.14 : 0.45;
    ctx.fillRect(bbox.left + band.left, bbox.top, band.width, bbox.height);
    ctx.globalAlpha = 1;
    ctx.fillText(marks[event.kind].symbol, bbox.left + band.left + band.width / 2, bbox.top);
  }
  ctx.restore();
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
    <details className="mt-2 text-[13px]" onToggle={(event) => setOpen(event.currentTarget.open)}>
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
            <EventRow key={`${event.kind} ${event.from} ${event.runId}`} event={event} />
          ))}
        </ul>
      ) : null}
    </details>
  );
}
