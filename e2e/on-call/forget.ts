const KEPT = ['db', 'env', 'logger', 'seal-key'];

/** Drops what a stopped Deck has in memory, as the end of its process would. */
export function forgetMemory(): void {
  const { deckSingletons } = globalThis as { deckSingletons?: Map<string, unknown> };
  for (const name of deckSingletons?.keys() ?? []) if (!KEPT.includes(name)) deckSingletons?.delete(name);
}
