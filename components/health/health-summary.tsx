'use client';

import { lazily } from '@/components/ui/lazily';

/** The top of Overview. It keeps a sound cluster's height while it loads, so that the page does not jump. */
export const HealthSummary = lazily(
  () => import('./overview-answers'),
  <div className="h-22 rounded border border-line bg-panel" />,
);
