'use client';

import { ErrorNotice } from '@/components/ui/error-notice';
import { diskFull } from '@/lib/errors';
import { useDiskFull } from './use-live';

/** Warns on every page while Deck's own disk is full. */
export function DiskNotice() {
  return useDiskFull() ? (
    <div className="mb-4">
      <ErrorNotice error={diskFull} />
    </div>
  ) : null;
}
