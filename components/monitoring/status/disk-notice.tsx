'use client';

import { ErrorNotice, type ShownError, useUnavailable } from '@/components/ui/error-notice';
import { useDiskFull } from './use-live';

const updated = {
  en: 'Deck was updated, so this page no longer follows it.',
  zh: 'Deck 已更新，此页面不再自动更新。',
};

/**
 * Warns on every page while Deck's own disk is full, its database is down or it was updated. The server passes the text, which keeps
 * it out of the first-load JavaScript.
 */
export function DiskNotice({ diskFull }: { diskFull: ShownError }) {
  const isFull = useDiskFull();
  const reason = useUnavailable();
  const error =
    reason?.code === 'DECK-UPDATED'
      ? { ...reason, text: updated }
      : (reason ?? (isFull ? diskFull : undefined));
  return error ? (
    <div className="mb-4">
      <ErrorNotice error={error} />
    </div>
  ) : null;
}
