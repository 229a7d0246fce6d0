'use server';

import { discardBundle, startBundle } from '@/lib/health/support/bundles';
import { BundleInput, BundleKey, TraceInput } from '@/lib/health/support/schemas';
import { takeStackTrace } from '@/lib/health/support/stack-traces';
import { defineAction } from '@/lib/identity/auth/action';

export const collectBundleAction = defineAction(
  'operator',
  BundleInput,
  (input, { actor }) => startBundle(input, actor),
  { exempt: 'reads' },
);

export const discardBundleAction = defineAction(
  'operator',
  BundleKey,
  async (key, { actor }) => discardBundle(key, actor),
  { exempt: 'deck-only' },
);

export const takeStackTraceAction = defineAction(
  'operator',
  TraceInput,
  (input, { actor }) => takeStackTrace(input, actor),
  { exempt: 'checks-itself' },
);
