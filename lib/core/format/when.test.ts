import { describe, expect, it } from 'vitest';
import { formatTime } from './units';
import { ago, moment, span } from './when';

describe('time formatting', () => {
  it('formats elapsed time in the largest unit that fits', () => {
    expect(ago(-50).en).toBe('just now');
    expect(ago(4_900)).toEqual({ en: 'just now', zh: '刚刚' });
    expect(ago(9_900)).toEqual({ en: '9 s ago', zh: '9 秒前' });
    expect(ago(61_000).en).toBe('1 min ago');
    expect(span(3 * 3_600_000)).toEqual({ en: '3 h', zh: '3 小时' });
    expect(span(50 * 3_600_000).en).toBe('2 days');
  });
  it('omits the date from a timestamp less than a day old', () => {
    const now = Date.parse('2025-11-21T10:00:00Z');
    expect(moment(now - 1000, now, 'en', 'UTC')).toMatch(/^\d\d:\d\d:\d\d$/);
    expect(moment(now - 90_000_000, now, 'zh', 'UTC')).toMatch(/2025/);
  });
  it.each(['en', 'zh'] as const)('writes dates in %s as licences and logs do', (locale) => {
    expect(formatTime('2025-03-01T16:04:05Z', locale, 'Asia/Shanghai')).toBe('2025-03-02 00:04:05');
    expect(formatTime('2025-03-01T16:04:05Z', locale)).toMatch(/^2025-03-0\d \d\d:\d\d:05 \S+$/);
  });
});
