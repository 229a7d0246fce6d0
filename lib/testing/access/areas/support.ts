import type { Area } from '../rules';

const route = 'GET /api/clusters/[clusterId]/support';

const inputs = {
  collectBundleAction: () => ({ aliases: ['none'], range: { minutes: 60 } }),
  discardBundleAction: () => ({ bundleId: 'none' }),
  takeStackTraceAction: () => ({ alias: 'none', acceptPause: true }),
  [`${route}/file`]: () => ({ bundleId: 'none', path: 'README.txt' }),
  [`${route}/download`]: () => ({ bundleId: 'none' }),
  [`${route}/trace`]: () => ({ traceId: 'none' }),
};

export default {
  rules: {
    'operator on cluster': ['page /clusters/[clusterId]/health/support', route, ...Object.keys(inputs)],
  },
  changes: {
    reads: ['collectBundleAction'],
    'deck-only': ['discardBundleAction'],
    'checks-itself': ['takeStackTraceAction'],
  },
  inputs,
} satisfies Area;
