'use client';

import { AlertTriangle, CheckCircle2, CircleHelp, XCircle } from 'lucide-react';
import type { ReactNode } from 'react';
import { useT } from '@/lib/core/i18n/client';
import type { Answers, Service } from '@/lib/state/answers';

export function serviceTone({ reads, writes }: Service): 'running' | 'plain' | 'failed' {
  const both = [reads, writes];
  if (both.includes('no') || both.includes('partial')) return 'failed';
  return both.includes('unknown') ? 'plain' : 'running';
}

/** In an outage, what can wait must not compete with the next step. */
export const isOutage = ({ service, incidents }: Answers): boolean =>
  service.writes === 'no' ||
  incidents.some(({ cause, level }) => cause.startsWith('host') && level !== 'info');

const grounds = {
  running: 'live bg-running-ground',
  plain: 'bg-attention-ground',
  failed: 'bg-failed-ground',
};

/** The background behind the headline. It is green only if nothing is wrong. */
export function serviceGround({ service, incidents }: Answers): string {
  const tone = serviceTone(service);
  return tone === 'running' && incidents.some(({ level }) => level !== 'info')
    ? 'live bg-panel'
    : grounds[tone];
}

function ServiceIcon({ service }: { service: Service }): ReactNode {
  const tone = serviceTone(service);
  if (tone === 'running') return <CheckCircle2 aria-hidden className="size-5 shrink-0 text-running" />;
  if (tone === 'plain') return <CircleHelp aria-hidden className="size-5 shrink-0 text-attention" />;
  const Icon = [service.reads, service.writes].includes('no') ? XCircle : AlertTriangle;
  return <Icon aria-hidden className="size-5 shrink-0 text-failed" />;
}

/** Says whether reads and writes work. */
export function Headline({ answers: { service, headline } }: { answers: Answers }): ReactNode {
  return (
    <h2 aria-live="polite" className="flex items-center gap-2 font-semibold text-base">
      <ServiceIcon service={service} />
      {useT()(headline)}
    </h2>
  );
}
