import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { forScripts, scriptText } from './for-scripts';
import { defaultRemedy } from './remedies';

/** These messages never reach a script. */
const CONSOLE_ONLY = /test|generated|identity\/sign-in|workspace\/query|monitoring\/logs/;
const CONSOLE_ONLY_TEXT = /Sign-in settings|“New token”|“Source: automatic”/;
const PAIR = /(?:\ben"?:|\btext\()\s*(['"`])(.*)\1,\s*(?:"?zh"?:\s*)?(['"`])(.*?)\3/g;

const messages = readdirSync('lib', { recursive: true, encoding: 'utf8' })
  .filter((file) => /\.(ts|json)$/.test(file) && !CONSOLE_ONLY.test(file))
  .flatMap((file) => [...readFileSync(`lib/${file}`, 'utf8').matchAll(PAIR)])
  .map(([, , en = '', , zh = '']) => ({ en, zh }))
  .filter(({ en }) => !CONSOLE_ONLY_TEXT.test(en));

const CONTROL =
  /\b(dialog|check ?box|button|wizard|clicks?|(un)?tick(ed)?|marked fields)\b|reload the [^.]*page|(choose|select) “|…”|type the cluster|对话框|按钮|复选框|向导|点击|勾选|刷新.{0,2}页面/i;

test('no message sends a script to a dialog, checkbox or button', () => {
  expect(messages.filter(({ en }) => CONTROL.test(en)).length).toBeGreaterThan(100);
  const left = messages
    .flatMap((text) => Object.values(scriptText(text, true)))
    .filter((text) => CONTROL.test(text));
  expect(left, 'add the wording to script-controls.ts or script-phrases.ts').toEqual([]);
});

test('a control becomes its route, at any depth, and its page is left out', () => {
  const { steps } = forScripts({ steps: [{ remedy: defaultRemedy('CONFIG-NO-DRIFT') }] });
  expect(steps[0]?.remedy).toEqual({
    en: 'No action is needed. Call POST /clusters/{clusterId}/config/drift/check to refresh the list.',
    zh: expect.stringContaining('调用 POST /clusters/{clusterId}/config/drift/check'),
  });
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

/** The API has no counterpart of these, or they are not pages of the console. */
const NO_ROUTE =
  /Health → Logs( page)?|Data → Query( page)?|Administration → (Sign-in|Deck)|Conversions → |restore” page/g;

test('a remedy that names a page of the console also names its route or operation', () => {
  const left = messages
    .map((remedy) => forScripts({ remedy }).remedy.en.replace(NO_ROUTE, ''))
    .filter((text) => /[A-Z][a-z]+ (→ [A-Z]|page\b|tab\b)/.test(text) && !text.includes('In the API: '));
  expect(left, 'add the page to script-pages.ts').toEqual([]);
  const once = forScripts({ remedy: { en: 'See the Hosts page.', zh: '请查看“主机”页。' } });
  expect(once.remedy).toEqual({
    en: 'See the Hosts page. In the API: GET /hosts.',
    zh: '请查看“主机”页。对应的 API：GET /hosts。',
  });
  expect(forScripts(once)).toEqual(once);
});
