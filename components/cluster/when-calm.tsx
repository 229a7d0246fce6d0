'use client';

import { type ReactNode, useEffect, useState } from 'react';
import { useLiveCluster, useLiveSummary } from '@/components/monitoring/status/use-live';
import { isUnavailable } from '@/lib/monitoring/overview/rows';

interface Props {
  clusterId: string;
  /** A link to this fragment shows the notice in any case. */
  hash: string;
  children: ReactNode;
}

/** Hides a set-up notice during an outage or a run, where its button would look like the next step. */
export function WhenCalm({ clusterId, hash, children }: Props): ReactNode {
  const run = useLiveSummary(clusterId)?.activeRun;
  const isBusy = useLiveCluster(clusterId)?.nodes.some(isUnavailable) || (run && !run.background);
  const [isAskedFor, setAskedFor] = useState(false);
  // The router sends no event for a new fragment, so every status update checks it.
  useEffect(() => setAskedFor(location.hash === hash));
  return (
    <div className={isBusy && !isAskedFor ? 'not-has-[dialog[open]]:hidden' : undefined}>{children}</div>
  );
}
