import { moveBatch } from './move-batch';
import {
  copyGoodReplicas,
  correctMetadata,
  deleteBadReplicas,
  reportChunks,
  verifyRepair,
} from './repair-actions';
import { saveReplicas } from './save-replicas';

/** The actions of repairs and rebalancing. */
export const replicaActions = [
  moveBatch,
  saveReplicas,
  reportChunks,
  deleteBadReplicas,
  copyGoodReplicas,
  correctMetadata,
  verifyRepair,
];
