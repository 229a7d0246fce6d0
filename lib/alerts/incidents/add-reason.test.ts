import { expect, test } from 'vitest';
import { addReason } from './add-reason';

test('a cause does not repeat what the alert already says', () => {
  const message = { en: 'dn1 is down. The port is closed.', zh: 'dn1 已停止。端口已关闭。' };
  const why = { en: 'The port is closed. 10.0.0.1 was rebooted.', zh: '端口已关闭。10.0.0.1 已重启。' };
  expect(addReason(message, why)).toEqual({
    en: 'dn1 is down. The port is closed. 10.0.0.1 was rebooted.',
    zh: 'dn1 已停止。端口已关闭。10.0.0.1 已重启。',
  });
  expect(addReason(message, message)).toEqual(message);
});
