export const ROW_KINDS = ['page', 'api', 'console', 'review', 'dry-run', 'command', 'operation'] as const;

/** The first is the one that the others are compared with. */
export const SCENES = {
  new: { tables: 1, delayMs: 0 },
  '400': { tables: 400, delayMs: 0 },
  '4000': { tables: 4000, delayMs: 0 },
  distant: { tables: 1, delayMs: 50 },
};
export type Scene = keyof typeof SCENES;

/** Something to time. A word in braces stands for the sample of that name. */
export interface Row {
  kind: (typeof ROW_KINDS)[number];
  name: string;
  /** Why it is not run. */
  skip?: string;
  method?: 'GET' | 'POST';
  path?: string;
  /** The parameters and required fields of a request. */
  fields?: string[];
  /** An operation's documented input. */
  example?: unknown;
  line?: string;
}

export interface Figures {
  /** The median, and the slowest round. */
  seconds: number;
  worst: number;
  /** The slowest round, without the time in which a node had a call to answer. */
  withoutNodes: number;
  calls: number;
  commands: number;
  queries: number;
  processes: number;
}

/** A row in one scene of one checkout. It has either figures or the reason why it was not run. */
export interface Result extends Pick<Row, 'kind' | 'name' | 'skip'> {
  checkout: string;
  scene: Scene;
  figures?: Figures;
  /** Such as "blocked". A blocked review may have done less work. */
  note?: string;
  /** The most frequent calls and commands of the first round. */
  details?: string[];
}
