import type { ShownError } from '@/components/ui/error-notice';
import { gatewayError } from '@/lib/core/http/gateway-error';

/** Chrome records a response whose body is not read some 50 ms after it arrives. */
const RECORDED_WITHIN_MS = 500;

/** Next hides the response to a failed server action, but the browser records its status. `since` is from `performance.now`. */
export function failedActionError(since: number): Promise<ShownError | undefined> {
  const page = location.href.split('#')[0];
  return new Promise((resolve) => {
    const observer = new PerformanceObserver((list) => {
      const error = (list.getEntries() as PerformanceResourceTiming[])
        .filter(({ name, startTime }) => startTime >= since && name.split('#')[0] === page)
        // A standby answers with 503 too.
        .filter(({ responseStatus }) => responseStatus !== 503)
        .map(({ responseStatus }) => gatewayError(responseStatus))
        .findLast(Boolean);
      if (error) resolve(error);
    });
    observer.observe({ type: 'resource', buffered: true });
    setTimeout(() => {
      observer.disconnect();
      resolve(undefined);
    }, RECORDED_WITHIN_MS);
  });
}
