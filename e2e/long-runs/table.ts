// Every operation that can last for hours, crossed with what happens in those hours.
import type { LONG_PLANS } from '@/lib/testing/operations/long-plans';

export type Row = keyof typeof LONG_PLANS;

export const EVENTS = [
  'a node dies',
  'a disk fills',
  'the network drops',
  'a freeze begins',
  'Deck restarts',
] as const;

/** The step during which the event happens: the action's name, and which of its steps. */
export const ROWS: Record<Row, [action: string, nth: number]> = {
  'rolling restart': ['gate', 1],
  'rolling upgrade': ['gate', 1],
  'config change': ['gate', 1],
  'disk move': ['copy-directory', 0],
  'node removal': ['place-replicas', 0],
  'restore of replicas': ['place-replicas', 0],
  rebalance: ['move-replica-batch', 0],
  'table backup': ['table-backup-copy', 0],
  'table restore': ['restore-tables', 0],
};
