import type { TargetRow } from './schemas';

/** Returns a target's settings without its keys, for its version, a conflict and the audit log. */
export function savedTarget(row: TargetRow) {
  const { name, address, location, isEncrypted, rateLimit, clusterNames, secretMark } = row;
  return {
    name,
    address,
    ...(location.kind === 's3'
      ? {
          region: location.region,
          pathStyle: location.pathStyle,
          accessKey: `…${location.accessKey.slice(-4)}`,
        }
      : { hostId: location.hostId }),
    encrypted: isEncrypted,
    rateLimit,
    clusters: clusterNames ?? { en: 'all', zh: '全部' },
    secretMark,
  };
}
