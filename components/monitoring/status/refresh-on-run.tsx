'use client';

import { useRouter } from 'next/navigation';
import { useEffect, useRef } from 'react';
import { useLive, useLiveSummary, useRunNudge } from './use-live';

/** Refreshes the page when a run of the cluster starts, progresses or finishes. */
export function RefreshOnRun({ clusterId }: { clusterId: string }): null {
  const router = useRouter();
  useRunNudge(clusterId, () => router.refresh());
  // A page with its own stream gets no notifications, so it compares the polled status.
  const isPolled = useLive(({ ownStreams }) => ownStreams > 0);
  const active = useLiveSummary(clusterId)?.activeRun?.id;
  const known = useRef(active);
  useEffect(() => {
    if (isPolled && known.current !== active) router.refresh();
    known.current = active;
  }, [isPolled, active, router]);
  return null;
}
