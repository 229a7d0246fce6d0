import type { Finding } from '@/lib/core/findings/finding';
import { LICENCE_CODES } from '@/lib/core/lint/licence-codes';
import { draftSteps, type WizardSlug, wizardSteps } from './wizard-steps';

/** Rules that compare the configuration with the licence. Either can be changed to satisfy them. */
const LIMIT_RULES = ['V-RES-01', 'V-RES-05', 'V-RES-06'];

/** Returns whether the finding is about the installation directory, which is chosen in the first step. */
export const isOfDirectory = ({ rule, severity }: Finding): boolean =>
  rule === 'V-PTH-16' && severity === 'error';

export const isOfLicence = ({ rule }: Finding): boolean =>
  LICENCE_CODES.includes(rule) || LIMIT_RULES.includes(rule);

interface Draft {
  packageId?: string | undefined;
  licenceId?: string | undefined;
  image: boolean;
  deployed: boolean;
}

function faultySteps(findings: Finding[]): WizardSlug[] {
  return findings
    .filter(({ severity }) => severity === 'error')
    .flatMap((each): WizardSlug[] => {
      if (isOfDirectory(each)) return ['download'];
      if (LICENCE_CODES.includes(each.rule)) return ['licence'];
      return isOfLicence(each) ? ['licence', 'configuration'] : ['configuration'];
    });
}

/** Returns which of the first three steps need no further input. */
export function settledSteps({ packageId, licenceId, image }: Draft, findings: Finding[]): WizardSlug[] {
  const faulty = faultySteps(findings);
  const lacking = [!packageId && 'download', !licenceId && !image && 'licence'];
  return draftSteps.filter((slug) => !faulty.includes(slug) && !lacking.includes(slug));
}

/** Only `done` and `ready` are ticked. */
export type StepMark = 'done' | 'ready' | 'faulty' | 'open';

interface Known {
  findings: Finding[];
  /** Steps that runs have completed. */
  done: WizardSlug[];
  /** Whether Deck has signed in to every host and measured it. */
  hasUsableHosts: boolean;
  isConfigurationSeen: boolean;
}

/** Returns what the list of steps shows for each. */
export function stepMarks(draft: Draft, known: Known): Record<WizardSlug, StepMark> {
  const { findings, done, hasUsableHosts, isConfigurationSeen } = known;
  const settled = settledSteps(draft, findings);
  const faulty = draft.deployed ? [] : [...faultySteps(findings), !hasUsableHosts && 'download'];
  // The proposed configuration still changes with the hosts and the licence.
  const isAgreed = isConfigurationSeen && hasUsableHosts && settled.includes('licence');
  const markOf = (slug: WizardSlug): StepMark => {
    if (faulty.includes(slug)) return 'faulty';
    if (done.includes(slug)) return 'done';
    return settled.includes(slug) && (slug !== 'configuration' || isAgreed) ? 'ready' : 'open';
  };
  return Object.fromEntries(wizardSteps.map(({ slug }) => [slug, markOf(slug)])) as Record<
    WizardSlug,
    StepMark
  >;
}
