import type { Tone } from '@/components/ui/badge';
import type { AuditFilter } from '@/lib/platform/audit/queries';

/** The outcomes that stand out. */
export const outcomeTones: Record<string, Tone> = {
  refused: 'attention',
  failed: 'failed',
};

/** Returns the URL with the filter in its query string. */
export function addressOf(path: string, filter: AuditFilter & { housekeeping?: string }): string {
  const given = Object.entries(filter).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, String(value)]],
  );
  return `${path}?${new URLSearchParams(given)}`;
}
