'use client';

import { useRouter } from 'next/navigation';
import { useEffect, useRef } from 'react';
import type { RunView } from '@/lib/runs/view';
import type { LinkState } from './use-run-stream';
import { activeStatuses } from './words';

const phaseOf = ({ status }: RunView): string => (activeStatuses.includes(status) ? 'active' : status);

/** Renders the page around a run again when the run ends or resumes. */
export function useRefreshOnEnd(isOn: boolean, rendered: RunView, run: RunView, link: LinkState): void {
  const router = useRouter();
  const wasLost = useRef(false);
  const phase = phaseOf(run);
  const isOutdated = isOn && phase !== phaseOf(rendered);
  useEffect(() => {
    if (link === 'lost') wasLost.current = true;
    // Deck reports an interruption as it shuts down, and a failed refresh would replace the page with an error.
    if (isOutdated && link === 'live' && (phase !== 'interrupted' || wasLost.current)) router.refresh();
  }, [isOutdated, phase, link, router]);
}
