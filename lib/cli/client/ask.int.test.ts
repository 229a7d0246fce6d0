// @needs hosts=0
import { expect, test } from 'vitest';
import { requireUnblocked } from './ask';
import { EXIT } from './failure';

const found = (rule, severity) => ({ rule, severity, message: { en: 'Full.', zh: '已满。' } });

test('a review with only warnings goes on, and one with a blocker is rejected with its rule', () => {
  const warning = found('HOST-CLOCK', 'warning');
  requireUnblocked({ findings: [warning] });
  expect(() => requireUnblocked({ findings: [warning, found('PREFLIGHT-SPACE', 'error')] })).toThrow(
    expect.objectContaining({
      exitCode: EXIT.rejected,
      problem: expect.objectContaining({ code: 'PREFLIGHT-SPACE' }),
    }),
  );
});
