import type { ClusterView } from '@/lib/cluster/records/schemas';
import type { Finding } from '@/lib/core/findings/finding';
import type { WizardSlug } from '@/lib/operations/deploy/wizard-steps';

/** The data passed to every wizard step. */
export interface StepData {
  cluster: ClusterView;
  /** Steps that runs have completed. */
  done: WizardSlug[];
  /** Steps whose choices are saved and allow the deployment to start. */
  settled: WizardSlug[];
  /** Validation findings for the stored draft. */
  findings: Finding[];
}
