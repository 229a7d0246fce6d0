// All health badges of a page share one request. React Query would add too much to every page's JavaScript.
import { read } from '@/components/form/requests';
import type { HealthSummary } from '@/lib/health/types';

const EVERY_MS = 10_000;
const MISSING_MS = 1500;

const watchers = new Map<(summary: HealthSummary | undefined) => void, string>();
let timer: ReturnType<typeof setTimeout> | undefined;
let round = 0;

async function refresh(): Promise<void> {
  const ids = new Set(watchers.values());
  if (ids.size === 0) return;
  const own = ++round;
  const only = ids.size === 1 ? [...ids][0] : undefined;
  // Without an answer, the last verdict is no longer known to be true.
  const all = await read('listVerdicts', { only }, AbortSignal.timeout(30_000)).catch(() => undefined);
  if (own !== round) return;
  for (const [show, id] of watchers) show(all?.find(({ clusterId }) => clusterId === id));
  const isMissing = all && [...watchers.values()].some((id) => !all.some((each) => each.clusterId === id));
  readIn(isMissing ? MISSING_MS : EVERY_MS);
}

function readIn(ms: number): void {
  clearTimeout(timer);
  timer = setTimeout(refresh, ms);
}

/** Reports a cluster's verdict soon and then regularly, until the returned function is called. */
export function watchVerdict(
  clusterId: string,
  show: (summary: HealthSummary | undefined) => void,
): () => void {
  watchers.set(show, clusterId);
  readIn(100);
  return () => watchers.delete(show);
}

/** Passes on a verdict that another request returned, so that the page does not contradict itself. */
export function shareVerdict(summary: HealthSummary): void {
  for (const [show, id] of watchers) if (id === summary.clusterId) show(summary);
}
