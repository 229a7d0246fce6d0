const registry = globalThis as unknown as { deckSingletons?: Map<string, unknown> };

/**
 * Returns the process-wide instance of `key`, created by `factory` on first use. Needed because Next loads pages,
 * routes and instrumentation as separate module graphs.
 */
export function singleton<T>(key: string, factory: () => T): T {
  registry.deckSingletons ??= new Map();
  const found = registry.deckSingletons.get(key);
  if (found !== undefined) return found as T;
  const made = factory();
  registry.deckSingletons.set(key, made);
  return made;
}
