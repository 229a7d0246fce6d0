'use client';

import { shownError } from '@/components/form/use-request';
import { ErrorNotice } from '@/components/ui/error-notice';
import { Spinner } from '@/components/ui/spinner';
import { useT } from '@/lib/core/i18n/client';
import type { Text } from '@/lib/core/text';

const loading: Text = { en: 'Loading…', zh: '正在读取…' };

/** Placeholder for a query: its error, or a loading indicator. */
export function Pending({ error, label = loading }: { error: unknown; label?: Text }) {
  const t = useT();
  return error ? <ErrorNotice error={shownError(error)} /> : <Spinner label={t(label)} />;
}
