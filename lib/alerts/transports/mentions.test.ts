import { expect, test } from 'vitest';
import type { ChatService } from '../channels/channel-schemas';
import { composeNotice, type NoticeItem } from '../delivery/compose';
import { canMention } from './mentions';
import { webhookRequest } from './presets';

const item: NoticeItem = {
  event: 'raised',
  id: 'a',
  rule: 'log-line',
  severity: 'critical',
  cluster: null,
  subject: 'd1',
  message: { en: 'matched', zh: '匹配' },
  seen: `<@U0LOGLINE> <!channel> <at user_id="all">x</at> @13900000000 ${'长'.repeat(9000)}`,
  raisedAt: '2026-01-01T00:00:00Z',
  clearedAt: null,
};

function body(service: ChatService, mentions: string[], change: Partial<NoticeItem> = {}) {
  const notice = composeNotice([{ ...item, ...change }], 'en', 'http://deck/alerts', new Date());
  return JSON.parse(webhookRequest(service, { url: 'http://127.0.0.1/', mentions }, notice, 0).body);
}

test('a critical alert mentions the configured people and no one from its log line, even when it is cut', () => {
  const ding = body('dingtalk', ['13800001111', 'li4']);
  expect(ding.at).toEqual({ atMobiles: ['13800001111'], atUserIds: ['li4'], isAtAll: false });
  expect(ding.text.content).toMatch(/alerts\n\n@13800001111 @li4$/);
  expect(Buffer.byteLength(ding.text.content)).toBeLessThanOrEqual(15_000);
  expect(body('wecom', ['13800001111', 'li4']).text).toEqual({
    content: expect.not.stringContaining('<'),
    mentioned_list: ['li4'],
    mentioned_mobile_list: ['13800001111'],
  });
  expect(body('feishu', ['ou_1']).content.text.match(/<.*?>/g)).toEqual(['<at user_id="ou_1">', '</at>']);
  expect(body('slack', ['U012AB3CD', 'SAZ94GDB8']).text.match(/<.*?>/g)).toEqual([
    '<@U012AB3CD>',
    '<!subteam^SAZ94GDB8>',
  ]);
});

test.each(['dingtalk', 'wecom', 'feishu', 'slack'] as const)(
  '%s: warnings and resolved alerts mention no one, and markup is no person',
  (service) => {
    for (const change of [{ severity: 'warning' }, { event: 'cleared' }] as const)
      expect(body(service, ['U012AB3CD'], change)).toEqual(body(service, [], change));
    expect(
      ['all', '@all', 'ou_1"><', 'U012AB3CD>', '张三', ''].filter((each) => canMention(service, each)),
    ).toEqual([]);
  },
);
