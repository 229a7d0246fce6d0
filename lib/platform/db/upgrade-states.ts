/** The stored state of an upgrade. Its progress comes from the run. */
export type StoredState =
  | 'running'
  | 'verify-needed'
  | 'finalized'
  | 'rolling-back'
  | 'rolled-back'
  | 'ended';

/** Stored states of an upgrade that no longer locks its cluster: finalized, rolled back, or closed without rollback. */
export const overStates: StoredState[] = ['finalized', 'rolled-back', 'ended'];
