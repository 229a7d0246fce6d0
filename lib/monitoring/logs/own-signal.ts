/**
 * Returns a separate signal for one node that aborts with `reader`. Otherwise the pending calls of all nodes would
 * listen to one signal at once.
 */
export const ownSignal = (reader: AbortSignal): AbortSignal => AbortSignal.any([reader]);
