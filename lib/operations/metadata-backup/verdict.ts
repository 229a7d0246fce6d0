import type { BackupView } from '@/lib/cluster/backup-files/types';

/** `partly`: the checked locations are intact, but some were not checked. */
export type VerificationVerdict = 'never' | 'damaged' | 'partly' | 'proven' | 'intact';

/** Returns the overall result of a backup's last verification. An unchecked host never counts as intact. */
export function verdictOf({
  verification,
  places,
}: Pick<BackupView, 'verification' | 'places'>): VerificationVerdict {
  if (!verification) return 'never';
  const { places: seen, how } = verification;
  if (seen.some(({ ok }) => !ok)) return 'damaged';
  const checked = (location: { path: string; address: string }) =>
    seen.some(({ path, address }) => path === location.path && address === location.address);
  if (!places.every(checked)) return 'partly';
  return how === 'proof' ? 'proven' : 'intact';
}

/** Returns the addresses of the hosts that a partial backup lacks. Empty for a complete one. */
export const missingHostsOf = ({ places }: Pick<BackupView, 'places'>): string[] => [
  ...new Set(places.flatMap(({ missing = [] }) => missing)),
];

export const isPartial = (backup: Pick<BackupView, 'places'>): boolean => missingHostsOf(backup).length > 0;
