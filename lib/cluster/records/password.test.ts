import { expect, test } from 'vitest';
import { Security } from '@/e2e/simulator/security';
import { madePassword, PASSWORD, passwordRules } from './password';

test.each<Record<string, string>>([
  {},
  { passwordMinDigital: '1' },
  { passwordMinSpecial: '2', passwordMinUpperCase: '4', passwordMinLowerCase: '5', passwordMinDigital: '6' },
  { passwordMinLength: '20' },
  { passwordMaxLength: '10', passwordMinDigital: '3' },
])('generated passwords meet the rules %j', (controllerSettings) => {
  const server = new Security(
    new Map(Object.entries({ enhancedSecurityVerification: '1', ...controllerSettings })),
  );
  const made = Array.from({ length: 200 }, () =>
    madePassword(passwordRules({ controllerSettings, nodes: [] })),
  );
  for (const password of made) {
    expect(() => server.requireStrong(password), password).not.toThrow();
    expect(password).toMatch(PASSWORD);
  }
  expect(new Set(made).size).toBe(made.length);
});

test('uses the strictest password rule among the controllers', () => {
  const settings = { passwordMinDigital: '4' };
  const nodes = [{ alias: 'c2', role: 'controller' as const, host: 'h', port: 1, settings }];
  expect(passwordRules({ controllerSettings: { passwordMinDigital: '2' }, nodes }).digits).toBe(4);
});
