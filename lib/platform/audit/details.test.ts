import { expect, test } from 'vitest';
import { detailWords, valueWords } from './details';

test('choices and the options of operations are shown in words', () => {
  expect(valueWords({ severity: 'critical', language: 'en' }, 'zh')).toBe('级别：严重、语言：英文');
  expect(valueWords({ startAgents: true, restart: 'later' }, 'zh')).toBe('启动代理节点：是、需重启：稍后');
  expect(valueWords('zh', 'en', 'language')).toBe('Chinese');
  expect(detailWords('startAgents').zh).toBe('启动代理节点');
});

test('a name that equals a choice stays as it is', () => {
  expect(valueWords({ name: 'critical', kind: 'constructor' }, 'zh')).toBe(
    '名称：critical、类型：constructor',
  );
  expect(valueWords({ configuration: { language: 'en' } }, 'zh')).toBe('配置：language：en');
});
