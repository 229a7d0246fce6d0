/** Arguments in which `since` is the time of the plan. A process started later counts as restarted. */
export interface Timed {
  since?: string | undefined;
}

/** Returns the arguments with a new time of the plan. Arguments that had none stay as they are. */
export function withSince<A extends Timed>(args: A, since: string): A {
  return args.since === undefined ? args : { ...args, since };
}

/** Like `withSince`, for the round that a step belongs to. */
export function withRoundSince<A extends { round?: Timed | undefined }>(args: A, since: string): A {
  return args.round ? { ...args, round: withSince(args.round, since) } : args;
}
