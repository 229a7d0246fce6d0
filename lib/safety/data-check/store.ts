import 'server-only';
import type { Finding } from '@/lib/core/findings/finding';
import { observation, saveObservation } from '@/lib/runs/observations';
import type { Census } from './types';

type Keyed = { key: string };

export const baselineOf = (runId: string, { key }: Keyed): Promise<Census | undefined> =>
  observation<Census>(runId, `data-before:${key}`);

export const saveBaseline = (runId: string, { key }: Keyed, census: Census): Promise<void> =>
  saveObservation(runId, `data-before:${key}`, census);

/** The key for what a plan's own comparison of row counts has found. */
export const ROW_COUNTS: Keyed = { key: 'row counts' };

/** Returns what the last check of a round found. */
export async function resultOf(runId: string, { key }: Keyed): Promise<Finding[]> {
  return (await observation<Finding[]>(runId, `data-result:${key}`)) ?? [];
}

export const saveResult = (runId: string, { key }: Keyed, found: Finding[]): Promise<void> =>
  saveObservation(runId, `data-result:${key}`, found);
