/** When a fault hits a stage: at its start, during its first step, or when its work is done but not yet recorded. */
export const moments = ['before', 'in', 'after'] as const;
export type Moment = (typeof moments)[number];

export const faults = ['deck', 'disk', 'leader', 'link', 'power'] as const;
export type Fault = (typeof faults)[number];

/** One fault at one moment of one stage. `goal` is what Deck must do afterwards. For `back`, the stage belongs to a rollback. */
export interface Cell {
  goal: 'finish' | 'roll-back' | 'back';
  stage: string;
  fault: Fault;
  moment: Moment;
}

export interface Outcome {
  /**
   * `untouched`: no intervention was needed. `none`: the fault was impossible at that point, for example without a
   * leader.
   */
  way: 'untouched' | 'retried' | 'continued' | 'rolled-back' | 'none' | 'no-way-on';
  /** If the run stopped: the error code, and where it stopped. */
  code?: string;
  at?: string;
  /** The run did not stop, but waited for whatever was unavailable. */
  waited?: true;
  /** The restored metadata had the hashes of the backup's manifest before the first start. */
  metadata?: true;
  /** Details of a failure, for the reader. */
  note?: string;
  seconds: number;
}

export type Results = Record<string, Outcome>;

export const keyOf = ({ goal, stage, fault, moment }: Cell): string => [goal, stage, fault, moment].join(' ');

/** Whether the stage comes after the first node starts. In these stages, continuing does not restart a lost node. */
const afterStart = (stages: readonly string[], stage: string): boolean =>
  stages.indexOf(stage) >= stages.indexOf('controllers');

const starts = ['controllers', 'agents', 'nodes'];

/** Faults with lasting effects: killed nodes stay down, and a node started on a full disk may never become ready. */
export const isLasting = (stages: readonly string[], { fault, stage }: Cell): boolean =>
  fault === 'disk'
    ? starts.includes(stage)
    : (fault === 'power' || fault === 'leader') && afterStart(stages, stage);

/** Returns the cells that have no outcome yet for one fault and moment, in the order of the stages. */
export function missing(
  stages: readonly string[],
  results: Results,
  about: Pick<Cell, 'goal' | 'fault' | 'moment'>,
): Cell[] {
  return stages.map((stage) => ({ ...about, stage })).filter((cell) => !results[keyOf(cell)]);
}
