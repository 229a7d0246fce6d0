import { expect, test } from 'vitest';
import { parseJson } from './parse-json';

test.each([
  ['\n', 1, 'it is empty'],
  ['{\n"a": 1\n\n', 2, 'it ends before the last closing bracket'],
  ['{\n"a": [1],\n}', 2, 'remove the comma before the closing bracket'],
  ['[1,\n]', 1, 'remove the comma before the closing bracket'],
  ['{\n// hunter2\n}', 2, 'JSON does not allow comments'],
  ['{\n# hunter2\n}', 2, 'JSON does not allow comments'],
  ['{\n"a": hunter！2}', 2, 'a name or a value is invalid; names and text need double quotes'],
  ['{\n"a": }', 2, 'a value is missing or invalid; text needs double quotes'],
  ['{\n1: 2}', 2, 'a name in double quotes is missing'],
  ['{\n"a" "hunter2"}', 2, 'a colon is missing after the name'],
  ['{"a": 1\r\n"b": "，"}', 2, 'a comma or a closing bracket is missing'],
  ['{\n"a": "hunter2\n}', 2, 'a double quote is not closed'],
  ['{\n"a": "C:\\hunter2"}', 2, 'a text has a tab or a single backslash; write \\t or \\\\ instead'],
  ['{\n"a":\u00a01}', 2, 'it has a non-standard space (U+00A0)'],
  ['{}\n{}', 2, 'there is more text after the end of the document'],
])('%j is rejected with its line and cause, and is not quoted', (text, line, reason) => {
  expect(() => parseJson('a.json', text)).toThrow(
    expect.objectContaining({ text: expect.objectContaining({ en: `a.json:${line}: not JSON: ${reason}` }) }),
  );
});

test('endless brackets get an ordinary error', () => {
  expect(() => parseJson('a.json', '['.repeat(500_000))).toThrow('too many nested brackets');
});

test.each([
  ['{\n"password": "Hidden-1",\n}', /:2: .*comma/],
  ['{\n"add": [\n1,\n\n]}', /:3: .*comma/],
  ['{\n"password": "Hidden-1" // why\n}', /:2: .*comment/],
  ['{\r"a": 1\r"password": "Hidden-1"}', /:3: .*comma/],
  ['{\n\n"password": Hidden-1}', /:3: .*double quotes/],
  ["{\n'password': 'Hidden-1'}", /:2: .*double quotes/],
  ['{\n"password": "C:\\Hidden-1"}', /:2: .*backslash/],
  ['{\n"password"："Hidden-1"}', /:2: .*full-width/],
  ['{\n"password": "Hidden-1"\n', /:2: .*ends/],
  ['', /:1: .*empty/],
])('the error about %j does not show the password', (json, message) => {
  expect(() => parseJson('a.json', json)).toThrow(message);
  expect(() => parseJson('a.json', json)).not.toThrow('Hidden');
});
