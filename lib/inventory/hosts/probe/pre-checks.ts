import type { Finding, Severity } from '@/lib/core/findings/finding';
import { checkAddress } from './check-address';
import { checkPrograms } from './check-programs';
import { checkStorage } from './check-storage';
import { checkSystem } from './check-system';
import { checkBackupDirectories, checkDataPaths } from './check-writable';
import type { HostFacts } from './facts-schema';
import type { PlannedUse } from './planned-use';

export type { PlannedUse } from './planned-use';

const ORDER: Severity[] = ['error', 'warning', 'info'];

/** Returns a host's preflight findings (`H-…` and `V-…` rules), most severe first. */
export function preChecks(facts: HostFacts, plan: PlannedUse = {}): Finding[] {
  return [
    ...checkAddress(facts, plan),
    ...checkStorage(facts, plan),
    ...checkDataPaths(facts, plan),
    ...checkBackupDirectories(facts, plan),
    ...checkPrograms(facts, plan),
    ...checkSystem(facts, plan),
  ].sort((a, b) => ORDER.indexOf(a.severity) - ORDER.indexOf(b.severity));
}
