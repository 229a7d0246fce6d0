// Writes out the text of an expression, with an ellipsis for each part that is only known at run time.
import { follow, member } from './values.mjs';

/** A conditional phrase of this many words changes the meaning, so each of its branches is listed. */
const LONG_PHRASE = 5;
/** The sign of a number is part of its value. */
const SIGN = /^[+-]$/;

/** Returns the rules for conditions inside a placeholder. */
function phraseRules(reading) {
  const peek = (ref) => {
    const guess = { ...reading, facts: new Map(reading.facts), guess: true };
    return written(member(ref, 'en', guess) ?? ref, guess);
  };
  const isLong = (ref) => (peek(ref).match(/[A-Za-z]{2,}/g) ?? []).length >= LONG_PHRASE;
  const pick = (yes, no, usual) => {
    if (peek(no) === '') return false;
    if (peek(yes) === '') return true;
    if (usual !== undefined) return usual;
    if (isLong(yes) || isLong(no)) return undefined;
    // A value is more common than its stand-in, such as "not set".
    return peek(no) !== '…';
  };
  return { isLong, pick };
}

function written(ref, reading) {
  const { node, args } = follow(ref, reading) ?? {};
  const deeper = { ...reading, isText: false, depth: reading.depth + 1 };
  const part = (each) =>
    written({ node: each, args }, { ...deeper, phrase: phraseRules(deeper) }).replace(SIGN, '…');
  if (typeof node?.value === 'string') return node.value;
  if (node?.type === 'TemplateLiteral')
    return node.quasis
      .map(({ value, tail }, at) => value.cooked + (tail ? '' : part(node.expressions[at])))
      .join('');
  if (node?.operator !== '+' || !node.left) return '…';
  return part(node.left) + part(node.right);
}

/** Merges placeholders that form one value, such as host:port, and drops an unknown sentence at the end. */
const tidy = (text) =>
  text
    .replace(/…(?:[:/@]?…)+/g, '…')
    .replace(/(\. ?|。)…$/, '$1')
    .trim();

/** Returns two string expressions as `{ en, zh }`, or undefined if no word of them is known. */
export function pairOf(en, zh, reading) {
  if (!en || !zh) return undefined;
  const text = { en: tidy(written(en, reading)), zh: tidy(written(zh, reading)) };
  return /\p{L}{2}/u.test(text.en) ? text : undefined;
}

/** Returns the `{ en, zh }` that an expression holds. */
export function sentenceOf(ref, reading) {
  const [en, zh] = ['en', 'zh'].map((locale) => member(ref, locale, { ...reading, isText: true }));
  return pairOf(en, zh, reading);
}
