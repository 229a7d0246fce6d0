import { expect, test } from 'vitest';
import { restartText } from './restart-text';

test('Services promises an automatic restart only once every controller runs with the setting', () => {
  expect(restartText(100, []).en).toContain('it restarts automatically');
  for (const seconds of [0, 100]) {
    const { en, zh } = restartText(seconds, ['controller1', 'controller3']);
    expect(en).toContain('restart controller1, controller3');
    expect(en).not.toMatch(/restarts? automatically/);
    expect(zh).not.toContain('会自动恢复');
  }
});
