import type { ClusterView } from '@/lib/clusters/schemas';
import type { Finding } from '@/lib/finding';
import type { WizardSlug } from '@/lib/operations/deploy/wizard-steps';

/** What every step of the wizard gets. */
export interface StepData {
  cluster: ClusterView;
  /** Steps that runs have carried out. */
  done: WizardSlug[];
  /** Steps whose choices are stored and let the deployment begin. */
  settled: WizardSlug[];
  /** What the rules say of the stored draft. */
  findings: Finding[];
}

/** Returns whether the finding is about the installation directory, which is chosen in the first step. */
export const isOfDirectory = ({ rule, severity }: Finding) => rule === 'V-PTH-16' && severity === 'error';

/** Returns the first three steps that need nothing more. */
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
