import { expect, test } from 'vitest';
import { frozenRemedy } from '@/lib/change-control/errors';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import { withoutStartTime } from './unscheduled';

test('a command without --start-at is not told to use it, in a review or in an error', () => {
  const findings = [{ rule: 'CHANGE-FROZEN', remedy: frozenRemedy }];
  const body = JSON.stringify(
    forScripts({ findings, error: { code: 'CHANGE-FROZEN', remedy: frozenRemedy } }),
  );
  expect(body).toContain('field startAt');
  const shown = JSON.stringify(forScripts(JSON.parse(body, withoutStartTime)));
  expect(shown).not.toMatch(/--start-at|startAt/);
  expect(shown).toContain('--override-freeze');
});
