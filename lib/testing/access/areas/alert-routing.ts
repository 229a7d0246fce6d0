import { db } from '@/lib/platform/db/client';
import type { Area } from '../rules';

export default {
  rules: { 'administrator on deck': ['saveThresholdAction'] },
  changes: { 'deck-only': ['saveThresholdAction'] },
  arrange: ({ clusterId }) =>
    db().clusterThreshold.create({ data: { clusterId, kind: 'disk-low', threshold: 20 } }),
  inputs: { saveThresholdAction: () => ({ kind: 'disk-low', threshold: 15 }) },
} satisfies Area;
