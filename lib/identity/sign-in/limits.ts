/** How long Deck waits when a provider fails or reports a loss. A provider's settings may leave out both. */
export interface Limits {
  /** Access pauses if checks fail and the user was last confirmed this long ago. */
  pauseAfterHours: number;
  /** Paused API tokens are revoked if the provider still reports the loss after this long. */
  revokeAfterDays: number;
}

export const limitsOf = (config?: Partial<Limits>): Limits => ({
  pauseAfterHours: config?.pauseAfterHours ?? 24,
  revokeAfterDays: config?.revokeAfterDays ?? 7,
});
