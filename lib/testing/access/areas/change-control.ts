import { db } from '@/lib/platform/db/client';
import type { Area } from '../rules';

export default {
  rules: {
    'viewer on cluster': [
      'page /clusters/[clusterId]/runs/change-control',
      'page /runs/requests/[requestId]',
    ],
    'operator on cluster': [
      'approveRequestAction',
      'dryRunRequestAction',
      'rejectRequestAction',
      'withdrawRequestAction',
    ],
    'administrator on cluster': ['saveChangeRulesAction', 'unlockDirectChangesAction'],
  },
  arrange: ({ clusterId, name }) =>
    db().changeRequest.create({
      data: {
        id: `request-${name}`,
        clusterId,
        operation: 'stop',
        state: 'pending',
        title: { en: name, zh: name },
        reviewed: { findings: [], stages: [], diffs: [], parameters: [], disruptive: true, estimateMs: 1000 },
        requester: { userName: 'anna' },
        expiresAt: new Date(Date.now() + 3_600_000),
      },
    }),
  inputs: {
    'page /runs/requests/[requestId]': ({ name }) => ({ requestId: `request-${name}` }),
    'API GET /clusters/{clusterId}/requests/{requestId}': ({ name }) => ({ requestId: `request-${name}` }),
  },
} satisfies Area;
