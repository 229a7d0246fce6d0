import { requestPath } from '@/lib/change-control/words';
import type { Action } from './use-action';

/** Wraps an action whose change may need approval. If it became a request, the browser opens that request. */
export function orRequest<I, T>(action: Action<I, T>): Action<I, T> {
  return async (input) => {
    const result = await action(input);
    if (!result.ok && result.error.requestId) location.assign(requestPath(result.error.requestId));
    return result;
  };
}
