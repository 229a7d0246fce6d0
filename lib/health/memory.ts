import { singleton } from '@/lib/core/singleton';
import type { Text } from '@/lib/core/text';
import type { CheckName } from './problem';

/** What this process remembers about a cluster's health. */
interface Memory {
  /** How many checks have ended. Some leave their results only in memory. */
  checksEnded: number;
  /** Checks whose last attempt threw. */
  failures: Map<CheckName, { at: number; why: Text }>;
  /** Checks whose result a run may have made wrong. */
  outdated: Set<CheckName>;
  /** When Deck last looked for due checks. */
  triedAt: number;
  /** The checks in progress, and a full check that waits for them. */
  running?: Promise<void>;
  waiting?: Promise<void>;
}

export function memoryOf(clusterId: string): Memory {
  const all = singleton('health', () => new Map<string, Memory>());
  const memory = all.get(clusterId) ?? {
    checksEnded: 0,
    failures: new Map(),
    outdated: new Set(),
    triedAt: 0,
  };
  all.set(clusterId, memory);
  return memory;
}
