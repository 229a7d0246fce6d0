// Sorts what is wrong with a node change to the fields of its dialog, while the user types.
import type { TypedNumber } from '@/components/form/number-field';
import type { Finding } from '@/lib/core/findings/finding';
import { numberText } from '@/lib/core/input/words';
import { type Text, withSentence } from '@/lib/core/text';

const FIELD_OF_RULE: Record<string, 'alias' | 'port' | 'address'> = {
  'V-TOP-01': 'alias',
  'V-TOP-02': 'alias',
  'V-TOP-03': 'port',
  'V-TOP-04': 'port',
  'V-TOP-22': 'port',
  'SETUP-SITES-INVALID': 'address',
};

/** Returns the field that shows a finding. A warning stays in the list. */
export const fieldOf = ({ rule, severity }: Finding): string | undefined =>
  severity === 'error' ? FIELD_OF_RULE[rule] : undefined;

export const countProblem = (value: TypedNumber, min: number, max: number): Text | undefined =>
  typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
    ? undefined
    : numberText({ min, max }, true);

export function portProblem(findings: Finding[], alias: string, port: TypedNumber): Text | undefined {
  const found = findings.find((each) => each.alias === alias && fieldOf(each) === 'port');
  // The remedy for another cluster's port names a free one.
  const remedy = found?.rule === 'V-TOP-22' ? found.remedy : undefined;
  return countProblem(port, 1, 65535) ?? (found && withSentence(found.message, remedy));
}
