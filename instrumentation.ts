/**
 * Runs once when the server process starts. The Node part is in a separate file because this one is also compiled
 * for the Edge runtime.
 */
export async function register() {
  if (process.env.NEXT_RUNTIME === 'nodejs') await (await import('./instrumentation.node')).boot();
}
