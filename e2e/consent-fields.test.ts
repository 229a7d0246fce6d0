import { expect, test } from 'vitest';
import {
  givenConsent,
  noConsent,
  tickOf,
  whyNotYet,
  withCause,
} from '@/components/operations/review/consent-fields';
import { openQuestions } from '@/lib/core/findings/consent';
import { finding } from '@/lib/core/findings/make-finding';
import { byCause } from '@/lib/core/findings/merge-findings';

const routine = finding.warning('OPERATE-AWAY', { en: 'away', zh: '', accept: 'read', routine: true });
const hazard = (en: string) =>
  finding.error('START-DATA-MISSING', { en, zh: '', accept: 'word', alias: 'n1' });

test('the typed name confirms what is routine, and each hazard needs its own tick', () => {
  const typed = { ...noConsent, word: 'demo' };
  const hazards = [hazard('a'), hazard('b')];
  const review = { findings: [routine, ...hazards], word: 'demo' };
  expect(whyNotYet({ ...review, findings: [routine] }, typed)).toBeUndefined();
  expect(whyNotYet(review, typed)?.en).toContain('tick');
  expect(whyNotYet(review, { ...typed, ticked: [tickOf(hazard('a'))] })?.en).toContain('tick');
  expect(whyNotYet(review, { ...typed, ticked: hazards.map(tickOf) })).toBeUndefined();
});

test('a word that only the console asks for accepts the routine findings', () => {
  const review = { findings: [routine], word: 'demo' };
  const openWith = (word: string) =>
    openQuestions([routine], givenConsent(review, { ...noConsent, word }), 'demo');
  expect(openWith('demo')).toEqual([]);
  expect(openWith('other')).toHaveLength(1);
});

test('one tick for a cause sends the key and fingerprint of each of its findings', () => {
  const missing = (alias: string, stake = alias) =>
    finding.error('WORK-PLUGIN-FILES', {
      en: `${alias} may not start`,
      zh: '',
      accept: 'read',
      alias,
      covers: [stake],
    });
  const review = { findings: [missing('n1'), missing('n2'), missing('n3')] };
  const [cause = [], ...others] = byCause(review.findings);
  expect(others).toEqual([]);
  const consent = withCause(noConsent, cause, true);
  expect(whyNotYet(review, consent)).toBeUndefined();
  const given = givenConsent(review, consent);
  expect(openQuestions(review.findings, given, 'demo')).toEqual([]);
  expect(openQuestions([missing('n2', 'changed'), missing('n4')], given, 'demo')).toHaveLength(2);
  expect(withCause(consent, cause, false)).toEqual(noConsent);
});

test('the routine tick does not accept a finding that has become a hazard since the review', () => {
  const review = { findings: [routine] };
  expect(whyNotYet(review, noConsent)?.en).toContain('tick');
  const given = givenConsent(review, { ...noConsent, routine: true });
  expect(openQuestions([routine], given, 'demo')).toEqual([]);
  expect(openQuestions([{ ...routine, routine: false }], given, 'demo')).toHaveLength(1);
});
