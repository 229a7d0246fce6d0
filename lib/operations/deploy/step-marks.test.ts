import { expect, test } from 'vitest';
import { finding } from '@/lib/core/findings/make-finding';
import { stepMarks } from './step-marks';

type Known = Parameters<typeof stepMarks>[1];

const draft = { packageId: 'p', licenceId: 'l', image: false, deployed: false };
const sound: Known = { findings: [], done: [], hasUsableHosts: true, isConfigurationSeen: true };
const errors = (rule: string) => ({ findings: [finding.error(rule, { en: rule, zh: rule })] });
const marks = (known: Partial<Known>, more = {}): string =>
  Object.values(stepMarks({ ...draft, ...more }, { ...sound, ...known }))
    .slice(0, 3)
    .join(' ');

test.each<[string, Partial<Known>, string]>([
  ['a sound draft', {}, 'ready ready ready'],
  ['a configuration that nobody has seen', { isConfigurationSeen: false }, 'ready ready open'],
  ['a licence for too few nodes', errors('V-RES-06'), 'ready faulty faulty'],
  ['a licence for too little memory', errors('V-RES-01'), 'ready faulty faulty'],
  ['an expired licence', errors('V-LIC-01'), 'ready faulty open'],
  [
    'an installed licence that has expired',
    { ...errors('V-LIC-01'), done: ['licence'] },
    'ready faulty open',
  ],
  ['a directory in use', errors('V-PTH-16'), 'faulty ready ready'],
  ['a host that rejects the login', { hasUsableHosts: false }, 'faulty ready open'],
])('%s', (_case, known, expected) => expect(marks(known)).toBe(expected));

test('nothing is ticked without a package and a licence, and a deployed cluster stays done', () => {
  expect(marks({}, { packageId: undefined, licenceId: undefined })).toBe('open open open');
  const done: Known['done'] = ['download', 'licence', 'configuration'];
  expect(marks({ ...errors('V-LIC-01'), done }, { deployed: true })).toBe('done done done');
});
