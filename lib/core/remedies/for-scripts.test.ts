import { expect, test } from 'vitest';
import { AppError, findingOf, messageAndRemedy, refusalOf } from '@/lib/core/errors';
import { adviceFor } from '@/lib/core/symptoms';
import { joinTexts, type Text } from '@/lib/core/text';
import { unconfirmed } from '@/lib/core/unconfirmed';
import { forScripts } from './for-scripts';
import { defaultRemedy } from './remedies';
import type { RemedyTarget } from './target';

const text = { en: 'Do it.', zh: '请处理。' };

test.each<[RemedyTarget, string, string]>([
  ['page hosts', 'GET /hosts', 'GET /hosts'],
  ['POST /hosts address port', 'POST /hosts (address, port)', 'POST /hosts (address, port)'],
  ['operation setup ha', 'the operation setup (ha)', '操作 setup (ha)'],
  ['field consent.word', 'the field consent.word (--confirm)', '字段 consent.word (--confirm)'],
])('the target %s is spelt out, whatever the remedy says', (target, en, zh) => {
  expect(forScripts({ remedy: { ...text, targets: [target] } }).remedy).toEqual({
    en: `Do it. In the API: ${en}.`,
    zh: `请处理。对应的 API：${zh}。`,
  });
});

test('a default remedy names its route, at any depth', () => {
  const { steps } = forScripts({ steps: [{ remedy: defaultRemedy('CONFIG-NO-DRIFT') }] });
  const route = expect.stringContaining('POST /clusters/{clusterId}/config/drift/check');
  expect(steps[0]?.remedy).toEqual({ en: route, zh: route });
});

test('a code adds its targets, and each is named once', () => {
  const remedy = { ...text, targets: ['POST /hosts/{hostId}/key/scan'] };
  const once = forScripts({ code: 'HOST-KEY-MISSING', remedy });
  expect(once.remedy.en).toBe(
    'Do it. In the API: POST /hosts/{hostId}/key/scan, POST /hosts/{hostId}/key/accept.',
  );
  expect(forScripts(once)).toEqual(once);
});

test('targets survive joining and copying', () => {
  const remedy: Text = { ...text, targets: ['page hosts'] };
  const error = new AppError('X', { ...text, remedy });
  for (const copy of [
    messageAndRemedy(error),
    refusalOf([unconfirmed(findingOf(error), 'FN-01', text)]).detail.remedy,
    adviceFor('refused', [[/refused/, remedy]]),
  ])
    expect(forScripts(copy)?.en).toMatch(/In the API: GET \/hosts\.$/);
  expect(joinTexts(remedy, { ...text, targets: ['page runs'] }).targets).toEqual(['page hosts', 'page runs']);
});

test('names and other data of users stay as they are', () => {
  const quoted = (name: string) => ({ en: `${name} failed.`, zh: `${name} 失败。` });
  const data = {
    findings: ['“Start”', '单向导入', '刷新“日线”', 'reload the page', 'the wizard'].map((name) => ({
      rule: 'V-TOP-04',
      message: quoted(name),
    })),
    alert: { rule: 'log-line', message: quoted('click “Start”') },
    remedy: quoted('单向导入 刷新“日线”'),
    text: 'click “Start”',
    at: new Date(),
    none: null,
  };
  expect(forScripts(data)).toEqual(data);
});
