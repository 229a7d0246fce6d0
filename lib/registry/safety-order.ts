// Everything that can keep a run from starting or going on, in the order in which it applies.
import 'server-only';
import type { UnfinishedReader } from '@/lib/cluster/observe/unfinished';
import { pausedLosses } from '@/lib/cluster/workloads/paused-losses';
import { workHooks } from '@/lib/cluster/workloads/run-hooks';
import { editedDraftGuard } from '@/lib/operations/deploy/attempts/outdated-run';
import { publicPasswordRule } from '@/lib/operations/deploy/attempts/public-password';
import { claimsGuard } from '@/lib/operations/deploy/claims-guard';
import { directoryMoveReader } from '@/lib/operations/disks/reader';
import { licenceRule } from '@/lib/operations/licence/restart-needed';
import { maintenanceRule } from '@/lib/operations/maintenance/rule';
import { backupContentsRule } from '@/lib/operations/metadata-backup/contents-rule';
import { restoreReader } from '@/lib/operations/metadata-backup/reader';
import { rebuildReader } from '@/lib/operations/rebuild/reader';
import { moveDisksRule } from '@/lib/operations/scaling/move-disks-rule';
import { nodeChangeReader } from '@/lib/operations/scaling/reader';
import { returnSitesRule } from '@/lib/operations/scaling/return-sites';
import { upgradeReader } from '@/lib/operations/upgrade/reader';
import { keptPartitionsRule } from '@/lib/partitions/drop/kept';
import type { RunGuard } from '@/lib/runs/guards';
import type { SafetyRule } from '@/lib/runs/rules';
import { closedFilesRule } from '@/lib/safety/closed-files/rule';
import { dataCheckRule } from '@/lib/safety/data-check/rule';
import { handEditsRule } from '@/lib/safety/hand-edits/rule';
import { keepServingRule } from '@/lib/safety/keep-serving/rule';
import { nextStartRule } from '@/lib/safety/next-start/rule';
import { rewindRule } from '@/lib/safety/rewind/rule';
import { sharedFilesRule } from '@/lib/safety/shared-files/rule';
import { skippedWorkRule } from '@/lib/safety/skipped-hosts/rule';
import { stateGuard } from '@/lib/safety/state-guard';
import { usedFeaturesRule } from '@/lib/safety/used-features/rule';
import { workFindings } from '@/lib/safety/work-review/review';
import { recoveryReader } from '@/lib/table-backups/controller-recovery/reader';
import { pointOrigin } from '@/lib/table-backups/restore/point-origin';
import { restoreGapsRule } from '@/lib/table-backups/restore/surroundings/result';
import { olderAccountsRule } from '@/lib/workspace/accounts/older-metadata';

/** What can be unfinished. If several refuse a request, the first one's code is reported. A destroy precedes them all. */
export const readers: UnfinishedReader[] = [
  upgradeReader,
  nodeChangeReader,
  rebuildReader,
  restoreReader(),
  recoveryReader,
  directoryMoveReader,
];

/**
 * A name stands for a guard that a higher area registers at start-up.
 *
 * One check comes before them all. After Deck itself was restored, its schedules and stored requests ask for no run
 * until an administrator confirms them (`lib/platform/settings/restore-hold.ts`).
 */
export const guards: (RunGuard | string)[] = [
  // Does the cluster's state allow it? See `lib/state/operation-table.ts`.
  stateGuard,
  // Would it use another cluster's ports or directories?
  claimsGuard,
  // Does a deployment's plan still match its draft?
  editedDraftGuard,
  // Then the database refuses a second active run, and the engine checks the role.
  // Is there a freeze, or is an approval missing?
  'change-control',
];

/** They review every new or resumed run that the state allows, and their hooks run between its steps. */
export const rules: SafetyRule[] = [
  // Did the Raft group form at its new addresses? First, because a run that is going back takes no step of its plan.
  returnSitesRule,
  // Unlocks a host that the run brings back, before the next rule checks its executable.
  maintenanceRule,
  // Does a moving node still have the disks that the review saw?
  moveDisksRule,
  // Would the node start, and find the data that Deck saw?
  nextStartRule,
  // Closes directories and secrets to other Linux users, once the last rule has seen the disks as they were.
  closedFilesRule,
  // Do the nodes that a stop relies on still serve?
  keepServingRule,
  // Does the backup hold the metadata?
  backupContentsRule,
  // What would older metadata or configuration undo?
  rewindRule,
  // Would it overwrite a hand edit of a config file?
  handEditsRule,
  // Would it bring back a withdrawn account or token, or an old password?
  olderAccountsRule(pointOrigin),
  // What does the run mean for the DolphinDB features that the cluster uses?
  usedFeaturesRule,
  // Are the databases, chunks and settings there after a start?
  dataCheckRule,
  // Did streams, jobs and plugins come back?
  { name: 'work', review: pausedLosses, hooks: workHooks(workFindings) },
  // Does another server use a file that the run changes?
  sharedFilesRule,
  // Does an agent still run with the old licence?
  licenceRule,
  // Has the run done what a skipped host had missed?
  skippedWorkRule,
  // What did a restore not bring back?
  restoreGapsRule,
  // Which reviewed partitions did a drop keep?
  keptPartitionsRule,
  // Would a deployment leave a node running with the public password?
  publicPasswordRule,
];
