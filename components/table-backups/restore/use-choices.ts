'use client';

import { useEffect, useState } from 'react';
import { read } from '@/components/form/requests';
import { shownError } from '@/components/form/use-request';
import type { ShownError } from '@/components/ui/error-notice';
import type { RestoreChoices } from '@/lib/table-backups/restore/choices';

export interface PointDialogProps {
  clusterId: string;
  pointId: string;
  onClose: () => void;
}

export function useChoices({ clusterId, pointId }: PointDialogProps) {
  const [state, setState] = useState<{ choices?: RestoreChoices; error?: ShownError }>({});
  useEffect(() => {
    read('getRestoreChoices', { clusterId, pointId }).then(
      (choices) => setState({ choices }),
      (error: unknown) => setState({ error: shownError(error) }),
    );
  }, [clusterId, pointId]);
  return state;
}

/** Returns undefined for an empty field, so that the operation uses its default. */
export const given = (text: string): string | undefined => text.trim() || undefined;
