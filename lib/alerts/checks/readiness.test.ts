import { expect, test } from 'vitest';
import { readinessChecks } from './readiness';

const { fixPage } = readinessChecks['start-at-risk'];
const subject = '10.0.0.81';

test('a stored alert about a lost installation still leads to the rebuild', () => {
  expect(fixPage({ subject, seen: 'START-INSTALLATION: 10.0.0.81\n/opt/dolphindb' })).toBe(
    'health#rebuild=10.0.0.81',
  );
});

test('a problem of single nodes leads to the hosts', () => {
  expect(fixPage({ subject, seen: 'START-INSTALLATION: datanode1' })).toBe('/hosts');
});
