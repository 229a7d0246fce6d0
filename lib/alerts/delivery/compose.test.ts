import { expect, test } from 'vitest';
import { chatText } from '../transports/chat-text';
import { hide } from '../transports/hide';
import { retryAfterMs } from './backoff';
import { composeNotice, type NoticeItem, testNotice } from './compose';

const item = (more: Partial<NoticeItem> = {}): NoticeItem => ({
  event: 'raised',
  id: 'a1',
  rule: 'node-down',
  severity: 'critical',
  subject: 'dnode1',
  seen: 'stopped',
  cluster: { id: 'c1', name: 'market-data' },
  message: { en: 'dnode1 is not running.', zh: 'dnode1 未在运行。' },
  raisedAt: '2030-01-15T10:00:00.000Z',
  clearedAt: null,
  ...more,
});
const at = new Date('2030-01-15T10:00:02Z');
const link = 'https://deck.example/alerts';

test('a single alert’s message gives the cluster, the problem and the remedy, in the channel’s language', () => {
  const { subject, text } = composeNotice([item()], 'en', link, at);
  expect(subject).toBe('DolphinDB Deck [critical] market-data · Node down · dnode1');
  for (const part of ['dnode1 is not running.', 'What to do: Follow the next step', link])
    expect(text).toContain(part);
  const chinese = composeNotice([item()], 'zh', link, at);
  expect(chinese.subject).toBe('DolphinDB Deck [严重] market-data · 节点宕机 · dnode1');
  expect(chinese.text).toContain('dnode1 未在运行。');
  expect(chinese.text).not.toContain('What to do');
});

test.each([
  ['host-unreachable', 'No response from h1, which runs a1.', 'a1 unreachable', undefined],
  ['quorum-at-risk', '2 of 3 controllers are responding.', '2/3', undefined],
  ['licence-expired', 'The licence expired on 2030-01-02.', '2030-01-02', undefined],
  ['disk-low', 'd1 has 4.0% free disk space.', '4.0 %, 4.0 GB of 100.0 GB (h1)', '4.0 GB of 100.0 GB (h1)'],
  ['config-drift', '1 configuration entry differs.', 'maxMemSize', 'maxMemSize'],
  ['stream-failing', 'Handlers are failing on d1.', '表不存在', '表不存在'],
] as const)('the text of %s has only new evidence, and its JSON has all', (rule, en, seen, shown) => {
  const { text, body } = composeNotice([item({ rule, message: { en, zh: en }, seen })], 'en', link, at);
  expect(/^Observed: (.*)$/m.exec(text)?.[1]).toBe(shown);
  expect(body.alerts).toMatchObject([{ seen }]);
});

test('simultaneous alerts form one message, with the most severe first and resolved ones last', () => {
  const cleared = item({ event: 'cleared', id: 'a3', subject: 'dnode3', clearedAt: at.toISOString() });
  const warning = item({ id: 'a2', severity: 'warning', rule: 'disk-low', subject: 'dnode2' });
  const { subject, text, body } = composeNotice([cleared, warning, item()], 'en', link, at);
  expect(subject).toBe('DolphinDB Deck [2 alerts, 1 resolved] market-data');
  const order = ['[critical]', '[warning]', '[resolved]'].map((mark) => text.indexOf(mark));
  expect(order).toEqual([...order].sort((a, b) => a - b));
  expect((body.alerts as { id: string }[]).map(({ id }) => id)).toEqual(['a1', 'a2', 'a3']);
});

test('a resolved alert speaks of its problem in the past, in the text and in the JSON', () => {
  const { text, body } = composeNotice([item({ event: 'cleared' })], 'en', link, at);
  const message = 'The problem was: dnode1 is not running.';
  expect(text.split('\n')[1]).toBe(message);
  expect(body.alerts).toMatchObject([{ message }]);
});

test('with many alerts, the text lists 20 and counts the rest, and the JSON body includes them all', () => {
  const many = Array.from({ length: 50 }, (_, i) => item({ id: `a${i}`, subject: `n${i}` }));
  const { text, body } = composeNotice(many, 'en', link, at);
  expect(text.match(/\[critical\]/g)).toHaveLength(20);
  expect(text).toContain('… and 30 more');
  expect(body.alerts).toHaveLength(50);
});

test('the body has the documented fields', () => {
  const { body } = composeNotice([item()], 'en', link, at);
  expect(body).toMatchObject({
    version: 1,
    source: 'dolphindb-deck',
    sentAt: '2030-01-15T10:00:02.000Z',
    link,
  });
  expect((body.alerts as object[])[0]).toEqual({
    event: 'raised',
    id: 'a1',
    rule: 'node-down',
    name: 'Node down',
    severity: 'critical',
    cluster: { id: 'c1', name: 'market-data' },
    subject: 'dnode1',
    message: 'dnode1 is not running.',
    remedy: expect.stringContaining('Follow the next step'),
    seen: 'stopped',
    raisedAt: '2030-01-15T10:00:00.000Z',
    clearedAt: null,
  });
  expect(testNotice('en', link, at).body).toMatchObject({ test: true, alerts: [] });
});

test('failed messages are retried after 1, 5, 15 and 60 minutes, then abandoned', () => {
  expect([1, 2, 3, 4, 5].map(retryAfterMs)).toEqual([60_000, 300_000, 900_000, 3_600_000, undefined]);
});

test('secrets in a server’s response are masked, both in plain text and in base64', () => {
  expect(hide('535 bad password hunter2!', ['hunter2!'])).toBe('535 bad password ***');
  expect(
    hide(`AUTH ${Buffer.from('hunter2!').toString('base64')}`, ['hunter2!', undefined, '']),
  ).not.toContain('aHVudGVyMi');
});

const services = ['wecom', 'dingtalk', 'feishu', 'slack'] as const;

test.each(services)('every message to %s starts with the same keyword as the test message', (service) => {
  const two = [item(), item({ subject: 'dnode2' })];
  for (const locale of ['en', 'zh'] as const)
    for (const notice of [
      testNotice(locale, link, at),
      composeNotice([item()], locale, link, at),
      composeNotice(two, locale, link, at),
    ])
      expect(chatText(service, notice)).toMatch(/^DolphinDB Deck/);
});

test('text from a log or a job cannot trigger chat mentions', () => {
  const seen = '<!channel> @here <at user_id="all"></at> <@li> a&b';
  const notice = composeNotice([item({ seen, subject: seen })], 'en', link, at);
  for (const service of ['wecom', 'feishu', 'slack'] as const)
    expect(chatText(service, notice)).not.toMatch(/[<>]/);
  expect(chatText('slack', notice)).toContain('&lt;!channel&gt; ＠here');
  expect(notice.body.text).toContain(seen);
});

test('a message that is too long drops whole alerts, but keeps their count and the link', () => {
  const many = Array.from({ length: 30 }, (_, i) => item({ subject: `n${i}` }));
  const text = chatText('wecom', composeNotice(many, 'zh', link, at));
  const shown = text.match(/发生时间/g)!.length;
  expect(text.match(/\[严重\]/g)).toHaveLength(shown);
  expect(text.endsWith(`……另有 ${30 - shown} 条\n\n${link}`)).toBe(true);
  const long = chatText(
    'wecom',
    composeNotice([item({ rule: 'log-line', seen: '长'.repeat(3000) })], 'zh', link, at),
  );
  expect(long.endsWith(`长…\n\n${link}`)).toBe(true);
  for (const each of [text, long]) expect(Buffer.byteLength(each)).toBeLessThanOrEqual(2048);
});

test('an outage leads the subject, and a chat message that is cut', () => {
  const headline = { en: 'Writes fail.', zh: '写入失败。' };
  const effect = { kind: 'outage', reads: 'yes', writes: 'no', headline } as const;
  const outage = item({ summary: { effect, cause: undefined, isPast: false, others: [] } });
  const many = [...Array.from({ length: 30 }, (_, i) => item({ subject: `n${i}` })), outage];
  expect(composeNotice([outage], 'zh', link, at).subject).toMatch(
    /^DolphinDB Deck \[严重\] 服务中断：写入失败 · /,
  );
  expect(chatText('wecom', composeNotice(many, 'en', link, at))).toMatch(
    /^DolphinDB Deck \[31 alerts\] OUTAGE: Writes fail · market-data\n\n\[critical\] OUTAGE/,
  );
});

test('when a node goes down again, the text shows only the open alert and the JSON includes every event', () => {
  const again = item({ id: 'a2', raisedAt: '2030-01-15T10:00:01.000Z' });
  const { text, body } = composeNotice([item(), item({ event: 'cleared' }), again], 'en', link, at);
  expect(text.match(/^\[\w+\]/gm)).toEqual(['[critical]']);
  expect(body.alerts).toHaveLength(3);
});

test('a critical message opens with its problem, and says later that clients are served', () => {
  const headline = { en: 'Reads and writes work.', zh: '读写正常。' };
  const risk = item({
    rule: 'start-at-risk',
    effect: { kind: 'none', reads: 'yes', writes: 'yes', headline },
    summary: { effect: undefined, cause: undefined, isPast: false, others: [] },
  });
  const { subject, text } = composeNotice([risk], 'en', link, at);
  expect(subject).toBe('DolphinDB Deck [critical] market-data · Node may not start again · dnode1');
  expect(text).toContain('\nClients: Reads and writes work');
});

test.each([
  ['production', 'en', 'market-data [PRODUCTION]'],
  ['production', 'zh', 'market-data 【生产环境】'],
  ['test', 'en', 'market-data [test]'],
] as const)('every message and subject names the environment %s (%s)', (environment, locale, named) => {
  const cluster = { id: 'c1', name: 'market-data', environment };
  for (const items of [[item({ cluster })], [item({ cluster }), item({ cluster, subject: 'dnode2' })]]) {
    const notice = composeNotice(items, locale, link, at);
    for (const text of [notice.subject, notice.text]) expect(text).toContain(named);
    for (const service of ['dingtalk', 'feishu', 'slack', 'wecom'] as const)
      expect(chatText(service, notice, 0)).toContain(named);
  }
});
