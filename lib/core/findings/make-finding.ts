import type { Text } from '@/lib/core/text';
import type { Finding, Question, Severity } from './finding';

/** The message of a finding, with its subject, details and remedy. With `accept`, it is a question. */
type Details = Text & Partial<Omit<Question, 'rule' | 'severity' | 'message'>>;

const of =
  (severity: Severity) =>
  (rule: string, { en, zh, file, line, ...more }: Details): Finding => ({
    rule,
    severity,
    ...(file !== undefined && { file }),
    ...(line !== undefined && { line }),
    message: { en, zh },
    ...more,
  });

/** Builds a finding: `finding.error('RULE', { en, zh, host, remedy })`. */
export const finding = { error: of('error'), warning: of('warning'), info: of('info') };
