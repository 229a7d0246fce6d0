import { expect, test } from 'vitest';
import { refusalOf } from './errors';

test('a refusal needs a finding as its reason', () => {
  expect(() => refusalOf([])).toThrow('refused without a reason');
});
