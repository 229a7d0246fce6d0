import { expect, test } from 'vitest';
import { noConsent, whyNotYet } from '@/components/operation/consent-fields';
import { keyOf } from '@/lib/core/finding';

test('the typed name alone does not accept the hazard of a node', () => {
  const routine = { rule: 'OPERATE-CONFIRM', severity: 'warning', accept: 'word' };
  const hazard = {
    rule: 'START-DATA-MISSING',
    severity: 'error',
    accept: 'word',
    alias: 'n1',
    covers: ['/v'],
  };
  const typed = { ...noConsent, word: 'demo' };
  const review = { findings: [routine, hazard], word: 'demo' };
  expect(whyNotYet({ ...review, findings: [routine] }, typed)).toBeUndefined();
  expect(whyNotYet(review, typed)?.en).toContain('tick');
  expect(whyNotYet(review, { ...typed, answered: [keyOf(hazard)] })).toBeUndefined();
});
