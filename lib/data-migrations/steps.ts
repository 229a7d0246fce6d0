import { convertApprovedFindings, convertRunKeys } from './consent';
import { countCoveredAlerts, countExits, holdRestoredRuns, markColdVolumes } from './missing-fields';
import { addStartCauses, describeDamage } from './old-wording';
import { addPinNotes } from './pin-notes';

/**
 * Rewrites what earlier releases stored into the shape that today's writers store. It runs again after a crash and
 * after a restore, so it must leave today's shape unchanged.
 */
type DataMigration = () => Promise<void>;

/** In their order. The names are stored, so never change a released one. See prisma/README.md. */
export const dataMigrations: Record<string, DataMigration> = {
  'pin-notes': addPinNotes,
  'restore-point-damage': describeDamage,
  'start-causes': addStartCauses,
  'streak-exits': countExits,
  'cold-volumes': markColdVolumes,
  'covered-alerts': countCoveredAlerts,
  'restored-runs': holdRestoredRuns,
  'run-tokens': convertRunKeys,
  'approved-findings': convertApprovedFindings,
};
