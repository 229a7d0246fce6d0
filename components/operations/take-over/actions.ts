import type { Action } from '@/components/form/use-action';
import type { Consent } from '@/lib/core/consent';
import type { Repair } from '@/lib/operations/take-over/repairs';
import type { TakeOverInput, TakeOverReview } from '@/lib/operations/take-over/take-over';
import type { DiscoveryView } from '@/lib/operations/take-over/view';

/** The page's server actions, which it passes in. */
export interface TakeOverActions {
  discover: Action<{ hostIds: string[] }, DiscoveryView>;
  repair: Action<Repair, void>;
  review: Action<TakeOverInput, TakeOverReview>;
  /** Returns the run's id. */
  take: Action<TakeOverInput & Consent, string>;
}
