import { newAgeKey } from '@/lib/table-backups/offsite-storage/age-key';
import type { TargetRow } from '@/lib/table-backups/offsite-storage/schemas';

export interface TargetChoices {
  hosts: { id: string; name: string }[];
  clusters: { id: string; name: string }[];
}

/** Returns what the form shows at first. A new target has a new key, and no cluster until the administrator names one. */
export function targetValues(row: TargetRow | undefined, { hosts, clusters }: TargetChoices) {
  const s3 = { endpoint: '', region: '', bucket: '', prefix: '', pathStyle: true, accessKey: '' };
  const saved = row?.isEncrypted ? 'saved' : 'off';
  return {
    name: row?.name ?? '',
    location: {
      kind: 's3' as 's3' | 'host',
      ...s3,
      hostId: hosts[0]?.id ?? '',
      directory: '',
      ...row?.location,
    },
    secretKey: '',
    rateLimit: row?.rateLimit ?? null,
    clusterIds: row ? (row.clusterIds?.filter((id) => clusters.some((each) => each.id === id)) ?? null) : [],
    encryption: (row ? saved : 'new') as 'off' | 'saved' | 'new' | 'import',
    encryptionKey: row ? '' : newAgeKey(),
    /** The user has confirmed that the new key is stored outside Deck. */
    isKeyStored: false,
  };
}

export type TargetValues = ReturnType<typeof targetValues>;
