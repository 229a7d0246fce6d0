import { awaitAgents } from '@/lib/rollout/await-agents';
import { awaitLeader } from '@/lib/rollout/await-leader';
import { checkOperation } from '@/lib/rollout/check-operation';
import { holdServices, releaseServices } from '@/lib/rollout/hold';
import { olderActions } from '@/lib/rollout/older';
import { proveNodes } from '@/lib/rollout/prove-nodes';
import { gate, ready, settle } from '@/lib/rollout/round-steps';
import { startNodesAction } from '@/lib/rollout/start-nodes';
import { startAgent, startController } from '@/lib/rollout/start-process';
import { stopNodesAction } from '@/lib/rollout/stop-nodes';
import { stopAgent, stopController } from '@/lib/rollout/stop-process';
import type { Action } from '@/lib/runs/action';
import { copyBackup } from './backup/copy-backup';
import { deleteBackup, forgetBackup } from './backup/delete-backup';
import { recallBackups } from './backup/recall-backups';
import { recordBackup } from './backup/record-backup';
import { restoreBackup } from './backup/restore-backup';
import { takeBackup } from './backup/take-backup';
import { verifyBackup } from './backup/verify-backup';
import { readBack } from './configure/read-back';
import { recordRevision } from './configure/record-revision';
import { reloadConfig } from './configure/reload-config';
import { replaceFile } from './configure/replace-file';
import { saveGroupConfig } from './configure/save-group-config';
import { setOnlineAction } from './configure/set-online';
import { verifyBase } from './configure/verify-base';
import { loadImage, pullImage } from './deploy/bring-image';
import { checkEngine } from './deploy/check-engine';
import { checkHost } from './deploy/check-host';
import { comparePackages } from './deploy/compare-packages';
import { downloadPackage } from './deploy/download-package';
import { placeLicence } from './deploy/place-licence';
import { setPassword } from './deploy/set-password';
import { unpackPackage } from './deploy/unpack-package';
import { uploadPackage } from './deploy/upload-package';
import { verifyCluster } from './deploy/verify-cluster';
import { writeConfig } from './deploy/write-config';
import { writeProject } from './deploy/write-project';
import { inspectLicence } from './licence/inspect-licence';
import { recordLicence } from './licence/record-licence';
import { replaceLicence } from './licence/replace-licence';
import { updateLicences } from './licence/update-licences';
import { verifyLicences } from './licence/verify-licences';
import { addAgent } from './nodes/add-agent';
import { addNodes } from './nodes/add-nodes';
import { carryNode, returnNode } from './nodes/carry-node';
import { compareContents, noteContents } from './nodes/compare-contents';
import { deleteMoved } from './nodes/finalize';
import { placeReplicas } from './nodes/place-replicas';
import { rebuildMetadata, restoreAccounts } from './nodes/rebuild-metadata';
import { makeRoom, recallFiles } from './nodes/recall-files';
import { recordSetup } from './nodes/record-setup';
import { removeNodes } from './nodes/remove-nodes';
import { replaceFiles } from './nodes/replace-files';
import { saveRowsAction } from './nodes/save-rows';
import { disableUnit, enableUnit, installUnit, removeUnit } from './services/units';
import { markInstallation } from './take-over/mark-installation';
import { checkContainers, copyContainers, endContainers, lendAddresses } from './take-over/old-containers';
import { checkRollback } from './upgrade/check-rollback';
import { checkUpgradeHost } from './upgrade/check-upgrade';
import { checkUpgradeScript } from './upgrade/check-upgrade-script';
import { checkWritten } from './upgrade/check-written';
import { noteData, recordUpgrade } from './upgrade/note-data';
import { probeData } from './upgrade/probe-data';
import { recallPrograms } from './upgrade/recall-programs';
import { replacePrograms } from './upgrade/replace-programs';
import { runUpgradeScript } from './upgrade/run-upgrade-script';
import { unpackNew } from './upgrade/unpack-new';
import { verifyUpgrade } from './upgrade/verify-upgrade';

/** Forgets the type of an action's arguments, which the engine checks with the action's own schema. */
const known = <A>(action: Action<A>) => action as Action<unknown>;

/** Every action that a plan may name. */
export const allActions: readonly Action<unknown>[] = [
  known(checkHost),
  known(uploadPackage),
  known(downloadPackage),
  known(comparePackages),
  known(unpackPackage),
  known(placeLicence),
  known(writeConfig),
  known(checkEngine),
  known(pullImage),
  known(loadImage),
  known(writeProject),
  known(startController),
  known(awaitLeader),
  known(startAgent),
  known(awaitAgents),
  known(startNodesAction),
  known(proveNodes),
  known(setPassword),
  known(verifyCluster),
  known(stopNodesAction),
  known(stopAgent),
  known(stopController),
  known(checkOperation),
  known(gate),
  known(ready),
  known(settle),
  ...olderActions,
  known(installUnit),
  known(enableUnit),
  known(disableUnit),
  known(removeUnit),
  known(addAgent),
  known(addNodes),
  known(removeNodes),
  known(carryNode),
  known(returnNode),
  known(saveRowsAction),
  known(replaceFiles),
  known(noteContents),
  known(makeRoom),
  known(restoreAccounts),
  known(rebuildMetadata),
  known(compareContents),
  known(recallFiles),
  known(recordSetup),
  known(placeReplicas),
  known(deleteMoved),
  known(verifyBase),
  known(saveGroupConfig),
  known(replaceFile),
  known(reloadConfig),
  known(readBack),
  known(recordRevision),
  known(setOnlineAction),
  known(checkUpgradeHost),
  known(unpackNew),
  known(replacePrograms),
  known(checkUpgradeScript),
  known(runUpgradeScript),
  known(holdServices),
  known(releaseServices),
  known(verifyUpgrade),
  known(probeData),
  known(noteData),
  known(recordUpgrade),
  known(checkRollback),
  known(checkWritten),
  known(recallPrograms),
  known(inspectLicence),
  known(replaceLicence),
  known(updateLicences),
  known(verifyLicences),
  known(recordLicence),
  known(takeBackup),
  known(recordBackup),
  known(copyBackup),
  known(restoreBackup),
  known(verifyBackup),
  known(deleteBackup),
  known(forgetBackup),
  known(recallBackups),
  known(markInstallation),
  known(checkContainers),
  known(endContainers),
  known(copyContainers),
  known(lendAddresses),
];
