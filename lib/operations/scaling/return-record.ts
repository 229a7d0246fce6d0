// How far Deck has come in taking back a change of addresses whose Raft group did not form.
import 'server-only';
import { observation, saveObservation } from '@/lib/runs/observations';
import { WENT_BACK } from '@/lib/runs/resumable';
import type { RunError } from '@/lib/runs/view';

export interface SitesReturn {
  /** Why the group did not form. */
  cause: RunError;
  /** From `restored` on, files and records have the old sites, and nodes may have run with them. */
  phase: 'begun' | 'restored' | 'over';
  /** The controllers kept their present metadata, because a data node may have run since the backup. */
  keepsMetadata?: boolean;
}

export const returnOf = (runId: string): Promise<SitesReturn | undefined> => observation(runId, WENT_BACK);

export async function saveReturn(runId: string, state: SitesReturn): Promise<SitesReturn> {
  await saveObservation(runId, WENT_BACK, state);
  return state;
}
