import pRetry from 'p-retry';
import { priceCall, priceScript } from './costs';
import { isDdbError } from './errors';
import { graceOf } from './overdue';
import { type CallOptions, type DdbArg, DEFAULT_TIMEOUT_MS } from './session';
import { isListedOnline } from './signs-of-life';

const RETRIES = 2;
/** A query with a longer limit is too heavy to run twice at once. */
export const HEAVY_MS = 120_000;
const READING_FUNCTION =
  /^(?:(?:get|is|exists|list)[A-Z]\w*|version|now|license|defs|objs|loadClusterNodesConfigs)$/;
const READING_SCRIPT = /^(?:select |exec |schema\(|get[A-Z]\w*\()/;

/** True for a timeout, unless the node looks dead: the leader has lost it, or it completed no handshake. */
export function isWorthRetrying(error: unknown): boolean {
  if (!isDdbError(error, 'DDB-TIMEOUT')) return false;
  return !error.site || (isListedOnline(error.site) ?? error.isUnsent !== undefined);
}

/** True for one call or statement that changes nothing. Scans and `getClusterPerf` must never overlap themselves. */
export function isRepeatable(
  site: string,
  request: { name: string; args: DdbArg[] } | { script: string },
  { timeoutMs = DEFAULT_TIMEOUT_MS, onSent }: CallOptions = {},
): boolean {
  const { cost } =
    'script' in request ? priceScript(request.script) : priceCall(request.name, request.args.at(-1));
  if (cost === 'scan' || onSent || timeoutMs > HEAVY_MS || graceOf(site, cost, timeoutMs) === 0) return false;
  return 'script' in request ? READING_SCRIPT.test(request.script) : READING_FUNCTION.test(request.name);
}

/**
 * Repeats `work` after a timeout. It must open its own session, and be harmless to repeat while the node is still
 * running the earlier attempt.
 */
export function retryTimedOut<T>(work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  // Given the signal, p-retry would discard the result or the error of work that ends after a cancel.
  return pRetry(work, {
    retries: RETRIES,
    minTimeout: 0,
    shouldRetry: ({ error }) => !signal?.aborted && isWorthRetrying(error),
  });
}
