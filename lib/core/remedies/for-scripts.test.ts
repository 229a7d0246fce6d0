import { expect, test } from 'vitest';
import { AppError, findingOf, messageAndRemedy, refusalOf } from '@/lib/core/errors/errors';
import { adviceFor } from '@/lib/core/errors/symptoms';
import { inDoubt } from '@/lib/core/findings/cannot-tell-findings';
import { joinTexts, type Remedy } from '@/lib/core/text';
import { forScripts } from './for-scripts';
import { defaultRemedy } from './remedies';

const text = { en: 'Do it.', zh: '请处理。' };

test('a remedy keeps its words and its targets, with routes in place of pages', () => {
  const targets = ['page hosts', 'operation setup ha=true', 'field consent.word', 'page that-is-gone'];
  expect(forScripts({ remedy: { ...text, targets, otherCluster: true } }).remedy).toEqual({
    ...text,
    targets: ['GET /hosts', 'operation setup ha=true', 'field consent.word'],
    otherCluster: true,
  });
});

test('a default remedy has its route, at any depth', () => {
  const { steps } = forScripts({ steps: [{ remedy: defaultRemedy('CONFIG-NO-DRIFT') }] });
  expect(steps[0]?.remedy?.targets).toContain('POST /clusters/{clusterId}/config/drift/check');
});

test('a code adds its targets, and each is named once', () => {
  const remedy = { ...text, targets: ['POST /hosts/{hostId}/key/scan'] };
  const once = forScripts({ code: 'HOST-KEY-MISSING', remedy });
  expect(once.remedy.targets).toEqual(['POST /hosts/{hostId}/key/scan', 'POST /hosts/{hostId}/key/accept']);
  expect(forScripts(once)).toEqual(once);
});

test('targets survive joining and copying', () => {
  const remedy: Remedy = { ...text, targets: ['page hosts'] };
  const error = new AppError('X', { ...text, remedy });
  for (const copy of [
    messageAndRemedy(error),
    refusalOf([inDoubt(findingOf(error), { assumption: 'FN-01', because: text })]).detail.remedy,
    adviceFor('refused', [[/refused/, remedy]]),
  ])
    expect(forScripts(copy)?.targets).toEqual(['GET /hosts']);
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
