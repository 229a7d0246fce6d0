import { keepAddresses } from '@/lib/cluster/backup-files/keep-addresses';
import { awaitAgents } from '@/lib/cluster/rollout/await-agents';
import { awaitLeader } from '@/lib/cluster/rollout/await-leader';
import { checkOperation } from '@/lib/cluster/rollout/check-operation';
import { holdServices, releaseServices } from '@/lib/cluster/rollout/hold';
import { legacyActions } from '@/lib/cluster/rollout/legacy-actions';
import { noteSkipped } from '@/lib/cluster/rollout/note-skipped';
import { recordLaunch } from '@/lib/cluster/rollout/record-launch';
import { reloadConfig } from '@/lib/cluster/rollout/reload-config';
import { gate, ready, settle } from '@/lib/cluster/rollout/round-steps';
import { startNodesAction } from '@/lib/cluster/rollout/start-nodes';
import { startAgent, startController } from '@/lib/cluster/rollout/start-process';
import { stopNodesAction } from '@/lib/cluster/rollout/stop-nodes';
import { stopAgent, stopController } from '@/lib/cluster/rollout/stop-process';
import { verifyNodes } from '@/lib/cluster/rollout/verify-nodes';
import { copyFiles } from '@/lib/operations/custom-files/copy-files';
import { saveEdits } from '@/lib/operations/custom-files/keep-edits';
import { provideBackupDirectories } from '@/lib/operations/shared/backup-directories';
import type { Action } from '@/lib/runs/action';
import { declarations } from './kinds';

/** The actions that belong to no single operation. */
const sharedActions: Action<unknown>[] = [
  startController,
  awaitLeader,
  startAgent,
  awaitAgents,
  startNodesAction,
  verifyNodes,
  stopNodesAction,
  stopAgent,
  stopController,
  checkOperation,
  noteSkipped,
  gate,
  ready,
  settle,
  ...legacyActions,
  provideBackupDirectories,
  copyFiles,
  reloadConfig,
  saveEdits,
  holdServices,
  releaseServices,
  keepAddresses,
  recordLaunch,
];

/** Every action that a plan may name; the engine checks arguments with the action's own schema. */
export const allActions: readonly Action<unknown>[] = [
  ...sharedActions,
  ...declarations.flatMap(({ actions = [] }) => actions),
];
