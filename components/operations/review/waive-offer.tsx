'use client';

import type { ReactNode } from 'react';
import { lazily } from '@/components/ui/lazily';
import type { ControlledReview } from '@/lib/change-control/start';
import type { CheckName } from '@/lib/core/findings/cannot-tell';
import type { Finding } from '@/lib/core/findings/finding';

export const WaiveButton = lazily(() => import('./waive-button'));

/** Returns the button for a review's finding, if a waiver would answer it and the user may give one. */
export const waiveOffer = (
  { check }: Finding,
  review: Pick<ControlledReview, 'waivesOn'> | undefined,
  onWaived: (check: CheckName) => void,
): ReactNode =>
  check && review?.waivesOn && <WaiveButton clusterId={review.waivesOn} check={check} onWaived={onWaived} />;
