import { findingOf, isAppError } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import type { Text } from '@/lib/core/text';

/** The result of the Test button. */
export interface TestReport {
  /** The checks that passed. */
  passed: Text[];
  findings: Finding[];
  /** The groups of the user who was looked up. */
  groups?: string[];
}

/** Runs one part of a test. An error ends that part and becomes a finding. */
export async function tryStep(report: TestReport, step: () => Promise<unknown>): Promise<void> {
  try {
    await step();
  } catch (error) {
    if (!isAppError(error)) throw error;
    report.findings.push(findingOf(error));
  }
}
