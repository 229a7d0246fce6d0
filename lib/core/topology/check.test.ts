import { expect, test } from 'vitest';
import { specProblems } from './check';
import { readSpec } from './read-spec';

test('a rejected value can be reported without it, in both languages', () => {
  const spec = readSpec({ hosts: [{ name: 'P1', address: 'a' }] });
  const [problem] = specProblems({ ...spec, controllerSettings: { s3SecretAccessKey: 'hunter2 ' } });
  for (const locale of ['en', 'zh'] as const) {
    expect(problem.text[locale]).toContain('hunter2');
    expect(problem.withoutValue[locale]).not.toContain('hunter2');
  }
});
