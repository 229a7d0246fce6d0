import type { Text } from '@/lib/core/text';
import type { PlanDryRun } from './view';

/** One stage of a plan as a dialog lists it. */
export interface StageOutline {
  key: string;
  title: Text;
  steps: { key: string; title: Text; host?: string }[];
}

/** A plan with what each step would do now. */
export interface PlanPreview {
  stages: StageOutline[];
  dryRun: PlanDryRun;
}
