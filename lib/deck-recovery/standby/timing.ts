/** How often the active Deck renews its lease. */
export const RENEW_MS = 2000;
/** How long it keeps working after it sent a renewal that succeeded. */
export const WORK_MS = 15_000;
/** How long the database keeps the lease after a renewal. The margin lets commands that were just sent arrive first. */
export const LEASE_MS = 20_000;
/** How often a standby checks the lease. */
export const POLL_MS = 1000;
