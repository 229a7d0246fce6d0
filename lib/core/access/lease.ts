// This process's lease to act as the active Deck. Leases exist only with PostgreSQL (ADR 048).
import { singleton } from '@/lib/core/singleton';

export interface Lease {
  /** Identifies the database, so that unrelated Decks on the same host do not stop each other's commands. */
  id: string;
  /** Higher for every new active Deck. */
  epoch: number;
}

const state = () => singleton<{ lease?: Lease }>('lease', () => ({}));

/** Returns the lease under which this process writes and runs commands. */
export const currentLease = (): Lease | undefined => state().lease;

export function setLease(lease: Lease | undefined): void {
  state().lease = lease;
}
