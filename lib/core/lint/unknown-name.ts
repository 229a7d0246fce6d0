import type { Finding } from '@/lib/core/findings/finding';

/**
 * Returns the finding as a warning if it is about a name that Deck does not know. In a running cluster the name may
 * belong to a newer server version, so the user decides.
 */
export function unknownNameAsAdvice(finding: Finding): Finding {
  const unknownName = finding.rule === 'V-FIL-07' && finding.seen !== undefined;
  return unknownName ? { ...finding, severity: 'warning' } : finding;
}
