'use client';

import { useEffect, useState } from 'react';
import { ErrorNotice, type ShownError } from '@/components/ui/error-notice';
import { addressProblem, type ServerView } from './address-problem';

/** Says before the first form is sent that the browser's address and Deck's settings do not fit together. */
export function AddressNotice({ deckUrl, host }: ServerView) {
  const [problem, setProblem] = useState<ShownError>();
  useEffect(
    () => setProblem(addressProblem({ deckUrl, host }, window.location.origin, window.isSecureContext)),
    [deckUrl, host],
  );
  if (!problem) return null;
  return (
    <div className="w-full max-w-xl">
      <ErrorNotice error={problem} />
    </div>
  );
}
