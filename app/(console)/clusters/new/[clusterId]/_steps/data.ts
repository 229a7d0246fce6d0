import type { ClusterView } from '@/lib/cluster/records/schemas';
import type { Finding } from '@/lib/core/finding';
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

/** Returns whether the finding is about the installation directory, which is chosen in the first step. */
export const isOfDirectory = ({ rule, severity }: Finding) => rule === 'V-PTH-16' && severity === 'error';

/** Returns which of the first three steps need no further input. */
export function settledSteps(
  { packageId, licenceId, image }: ClusterView,
  findings: Finding[],
): WizardSlug[] {
  const errors = findings.filter(({ severity }) => severity === 'error');
  return [
    ...(packageId && !errors.some(isOfDirectory) ? ['download' as const] : []),
    ...(licenceId || image ? ['licence' as const] : []),
    ...(errors.every(isOfDirectory) ? ['configuration' as const] : []),
  ];
}
