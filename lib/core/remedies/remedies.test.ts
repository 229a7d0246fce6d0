import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { AppError } from '@/lib/core/errors/errors';
import { tokenOf } from '@/lib/core/findings/consent';
import { finding } from '@/lib/core/findings/make-finding';
import { publicError, toResponse } from '@/lib/core/http/http';
import type { Text } from '@/lib/core/text';
import { CHANGE_CODES } from '@/lib/core/topology/change-nodes-findings';
import { defaultRemedies, defaultRemedy, textWithRemedy, withRemedies } from './remedies';

const text = { en: 'It failed.', zh: '失败。' };
const own = { en: 'Do this.', zh: '请这样做。' };
const read = (file: string) => readFileSync(file, 'utf8');
const entries = readdirSync('lib/core/remedies')
  .filter((name) => name.endsWith('.json'))
  .flatMap((name) => Object.entries<Text>(JSON.parse(read(`lib/core/remedies/${name}`))));

test('every file of the table is loaded, and each code has one remedy in plain text in both languages', () => {
  expect(new Set(entries.map(([code]) => code)).size).toBe(entries.length);
  for (const [code, { en, zh, targets, otherCluster }] of entries) {
    expect(defaultRemedy(code), code).toEqual({ en, zh, targets, otherCluster });
    expect(zh, code).toMatch(/\p{sc=Han}/u);
    expect(en, code).not.toMatch(/\p{sc=Han}/u);
    expect(en + zh, code).not.toMatch(/`|\]\(|\*\*/);
  }
});

test('errors and findings get their default remedy at any depth, and the input stays unchanged', () => {
  const bare = finding.error('V-TOP-04', { ...text, host: 'h1' });
  const stored = { review: { findings: [bare] }, steps: [{ error: { code: 'START-EXITED', text } }] };
  const before = structuredClone(stored);
  const shown = withRemedies(stored);
  expect(shown).toMatchObject({
    review: { findings: [{ ...bare, remedy: { en: expect.stringContaining('65535') } }] },
    steps: [{ error: { remedy: { en: expect.stringContaining('resume the run') } } }],
  });
  expect(shown.review.findings.map(tokenOf)).toEqual([tokenOf(bare)]);
  expect(stored).toEqual(before);
});

test('a remedy of its own, an unknown code and other data are left alone', () => {
  const data = {
    findings: [finding.error('V-TOP-04', { ...text, remedy: own }), finding.error('constructor', text)],
    row: { code: 'START-EXITED', text: 'a user’s text' },
    others: [new Date(), new Map(), new Uint8Array(1), Number.NaN, null],
  };
  expect(withRemedies(data)).toBe(data);
});

test('a note shows advice, but never that no action is needed', () => {
  const onNote = (code: string) => withRemedies(finding.info(code, text)).remedy?.en;
  expect(onNote('RESTORE-SETTINGS')).toContain('Accounts');
  expect(onNote('V-TOP-22')).toBeUndefined();
  expect(withRemedies(finding.error('V-TOP-22', text)).remedy).toBeDefined();
  expect(entries.filter(([code]) => onNote(code)?.startsWith('No action'))).toEqual([]);
});

test('a response carries the default remedy, and the form that is stored does not', async () => {
  const error = new AppError('CLUSTER-NAME', text);
  expect((await toResponse(error).json()).error.remedy.en).toContain('Choose another name');
  expect(textWithRemedy(error).en).toMatch(/^It failed\. Choose another name/);
  expect(publicError(error)).toEqual({ code: 'CLUSTER-NAME', text });
  expect(defaultRemedy('UNEXPECTED-1a2b')?.en).toContain('log');
});

test('the Scaling page gets a remedy for every finding that it computes in the browser', () => {
  const source = ['findings', 'controllers'].map((name) => read(`lib/core/topology/change-nodes-${name}.ts`));
  const raised = source.join().match(/(?<=')(SETUP|V)(-[A-Z0-9]+)+(?=')/g) ?? [];
  const sent = defaultRemedies(CHANGE_CODES);
  expect(raised.length).toBeGreaterThan(20);
  expect(raised.filter((code) => defaultRemedy(code) && !sent[code])).toEqual([]);
});

/** Returns the project's files that a file loads at run time. */
function importsOf(file: string): string[] {
  const loads = /(?:^(?:import|export) (?!type )[^;]*?from |^import |\bimport\()'((?:@\/|\.)[^']+)'/gm;
  return [...read(file).matchAll(loads)].flatMap(([, name = '']) => {
    const base = name.startsWith('@/') ? name.slice(2) : path.join(path.dirname(file), name);
    const endings = base.endsWith('.json') ? [''] : ['.ts', '.tsx', '/index.ts'];
    return endings.map((ending) => base + ending).filter((each) => existsSync(each));
  });
}

test('no client component loads the table, directly or through other files', () => {
  const has = (file: string, directive: string) => new RegExp(`^'use ${directive}';`, 'm').test(read(file));
  const reached = new Set(
    ['app', 'components', 'lib']
      .flatMap((top) =>
        readdirSync(top, { recursive: true, encoding: 'utf8' }).map((file) => `${top}/${file}`),
      )
      .filter((file) => /\.tsx?$/.test(file) && has(file, 'client')),
  );
  // The browser gets only references to server actions.
  for (const file of reached) if (!has(file, 'server')) for (const each of importsOf(file)) reached.add(each);
  expect(reached).toContain('lib/core/findings/make-finding.ts');
  expect([...reached].filter((file) => file.startsWith('lib/core/remedies/'))).toEqual([]);
});
