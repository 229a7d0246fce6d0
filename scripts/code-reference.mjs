// npm run codes: writes the reference of error and finding codes, in both languages, from the source.
// Every build runs this. The pages are not in the repository.
import { existsSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { codesIn } from './codes.mjs';
import { isSource, textOf } from './own-files.mjs';
import { digest, filesBelow, root } from './prepare.mjs';

/** Explanations of the codes whose messages are put together at run time. */
const NOTES = 'scripts/code-notes.json';
/** What to do about a code's messages that have no remedy in the source. */
const REMEDIES = 'lib/core/remedies';
const SERVER_CODES = 'lib/core/diagnosis/error-codes.json';

/** The review itself says how to confirm, so a question needs a remedy only if there is advice to give. */
const FOR_QUESTIONS = {
  en: 'Read the review, and confirm only if you agree with it.',
  zh: '请阅读检查结果，核实无误后再确认。',
};

const PAGES = {
  en: {
    file: 'docs/reference/codes.md',
    head: '# Error and finding codes\n\n[中文](../zh/reference/codes.md)\n\nEvery error and finding in Deck has a code. This page lists the messages of each code and what to do. An ellipsis (…) stands for a name or value. For problems without a code, see [Troubleshooting](../recover/troubleshooting.md).',
    remedy: '**What to do:** ',
    remedies: '**What to do, depending on the case:**',
  },
  zh: {
    file: 'docs/zh/reference/codes.md',
    head: '# 错误码与检查项代码\n\n[English](../../reference/codes.md)\n\nDeck 的每条错误和检查结果都带有代码。本页列出各代码的提示信息和处理方法，省略号（…）代表具体的名称或数值。没有代码的问题请参阅[故障排查](../recover/troubleshooting.md)。',
    remedy: '**处理方法：** ',
    remedies: '**处理方法（视情况而定）：**',
  },
};

/** Escapes Markdown, except for code spans. */
const escaped = (text) =>
  text.replace(/\s+/g, ' ').replace(/(`[^`]+`)|[\\`*_<[]/g, (sign, span) => span ?? `\\${sign}`);

/** Lists files without git, which a build from a source archive does not have. */
const filesIn = (...folders) =>
  folders
    .flatMap((folder) => [...filesBelow(path.join(root, folder))])
    .map((file) => path.relative(root, file));

const sourceFiles = () => filesIn('app', 'components', 'lib').filter(isSource);
const remedyFiles = () => filesIn(REMEDIES).filter((file) => file.endsWith('.json'));
const defaultRemedies = () => Object.assign({}, ...remedyFiles().map((file) => JSON.parse(textOf(file))));

/** Returns the messages of each code, in the order of the codes. */
function allCodes() {
  const notes = Object.entries(JSON.parse(textOf(NOTES))).map(([code, message]) => ({ code, message }));
  const server = Object.values(JSON.parse(textOf(SERVER_CODES))).filter(({ code }) => code);
  const found = [
    ...notes,
    ...codesIn(new Map(sourceFiles().map((file) => [file, textOf(file)]))),
    ...server.map(({ code, cause, remedy }) => ({ code, message: cause, remedy })),
  ];
  const codes = new Map(found.map(({ code }) => [code, []]).sort(([a], [b]) => (a < b ? -1 : 1)));
  for (const each of found) if (each.message) codes.get(each.code).push(each);
  return codes;
}

/** Returns each distinct message with its distinct remedies. */
function remediesByMessage(entries, locale) {
  const messages = new Map(entries.map(({ message }) => [message[locale], new Set()]));
  for (const { message, remedy } of entries) if (remedy) messages.get(message[locale]).add(remedy[locale]);
  return [...messages].map(([message, remedies]) => [message, [...remedies]]);
}

/** Returns the section of a code. The general remedy applies to the messages that have none of their own. */
export function codeSection(code, entries, generalRemedy, locale) {
  const advice = (remedy) => `${PAGES[locale].remedy}${escaped(remedy)}`;
  const messages = remediesByMessage(entries, locale);
  const general = generalRemedy ? [generalRemedy[locale]] : [];
  const shared = messages.every(([, own]) => own.length === 0);
  const items = messages.map(([message, own]) => {
    const remedies = own.length > 0 || shared ? own : general;
    const isBare = entries.some((each) => each.message[locale] === message && !each.remedy);
    const varies = own.length > (isBare ? 0 : 1);
    const lines = varies
      ? [PAGES[locale].remedies, ...own.map((each) => `- ${escaped(each)}`)]
      : remedies.map(advice);
    return [`- ${escaped(message)}`, ...lines].join('\n  ');
  });
  return [`## ${code}`, items.join('\n'), ...(shared ? general.map(advice) : [])].join('\n\n');
}

const generalOf = (code, codes, remedies) =>
  remedies[code] ?? (codes.get(code).every(({ isQuestion }) => isQuestion) ? FOR_QUESTIONS : undefined);

function page(codes, remedies, locale) {
  const sections = [...codes].map(([code, entries]) =>
    codeSection(code, entries, generalOf(code, codes, remedies), locale),
  );
  return `${[PAGES[locale].head, ...sections].join('\n\n')}\n`;
}

/** Returns one line for each code without a remedy in both languages, and for each unnecessary entry of `remedies`. */
export function remedyFaults(codes, remedies) {
  const hasOwn = (code) => codes.get(code).some(({ remedy }) => remedy);
  const allHaveOwn = (code) =>
    hasOwn(code) && remediesByMessage(codes.get(code), 'en').every(([, own]) => own.length > 0);
  const hasGeneral = (code) =>
    Object.keys(PAGES).every((locale) => generalOf(code, codes, remedies)?.[locale]?.trim());
  return [
    ...[...codes.keys()]
      .filter((code) => !hasOwn(code) && !hasGeneral(code))
      .map((code) => `${code} has no remedy: add one in English and Chinese to ${REMEDIES}`),
    ...Object.keys(remedies).flatMap((code) => {
      if (!codes.has(code)) return `${code} is not a code: remove it from ${REMEDIES}`;
      return allHaveOwn(code) ? `${code} already has a remedy: remove it from ${REMEDIES}` : [];
    }),
  ];
}

/** Returns the text of each page by its path, and one line for each code without an explanation or remedy. */
export function codeReference() {
  const codes = allCodes();
  const remedies = defaultRemedies();
  const unexplained = [...codes]
    .filter(([, entries]) => entries.length === 0)
    .map(([code]) => `${code} has no explanation: add it to ${NOTES}`);
  return {
    pages: new Map(Object.entries(PAGES).map(([locale, { file }]) => [file, page(codes, remedies, locale)])),
    faults: [...unexplained, ...remedyFaults(codes, remedies)],
  };
}

/** Reading the source takes seconds, so each page starts with a hash of what it was made from. */
function writeWhenStale() {
  const scripts = filesIn('scripts').filter((file) => file.startsWith('scripts/code'));
  const inputs = [...sourceFiles(), ...remedyFiles(), SERVER_CODES, ...scripts];
  const stamp = `<!-- Generated by npm run codes from ${digest(inputs.map(textOf))}. -->\n\n`;
  const isFresh = ({ file }) => existsSync(path.join(root, file)) && textOf(file).startsWith(stamp);
  if (Object.values(PAGES).every(isFresh)) return;
  for (const [file, text] of codeReference().pages) writeFileSync(path.join(root, file), stamp + text);
}

if (process.argv[1] === path.join(root, 'scripts/code-reference.mjs')) writeWhenStale();
