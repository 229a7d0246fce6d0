import type { Text } from '@/lib/core/text';

/** Characters that an input method, a word processor or a web page substitutes for ASCII. */
const LOOKALIKE =
  /[\u00a0\u2000-\u200f\u2018\u2019\u201c\u201d\u202f\u2060\u3000-\u3002\ufeff\uff01-\uff5e\u2013\u2014]/;
const ASCII: Record<string, string> = {
  '。': '.',
  '、': ',',
  '‘': "'",
  '’': "'",
  '“': '"',
  '”': '"',
  '–': '-',
  '—': '-',
};

/** Describes the first ASCII lookalike character in a text, and what to type instead. */
export function lookalikeIn(text: string): Text | undefined {
  const [found] = LOOKALIKE.exec(text) ?? [];
  if (found === undefined) return undefined;
  const point = found.charCodeAt(0);
  const code = `U+${point.toString(16).toUpperCase().padStart(4, '0')}`;
  if (found === '\u3000') return { en: `a full-width space (${code})`, zh: `全角空格（${code}）` };
  if (/\p{Cf}/u.test(found)) return { en: `an invisible character (${code})`, zh: `不可见字符（${code}）` };
  if (/\s/.test(found)) return { en: `a non-standard space (${code})`, zh: `特殊空格（${code}）` };
  const plain = ASCII[found] ?? String.fromCharCode(point - 0xfee0);
  return {
    en: `the ${point > 0x3000 ? 'full-width' : 'typographic'} character ${found} (${code}) instead of ${plain}`,
    zh: `全角字符 ${found}（${code}），应为半角 ${plain}`,
  };
}

/** True if decoded text holds bytes that no supported encoding could decode (see lib/core/encoding/decode.ts). */
export function hasUndecodable(text: string): boolean {
  return /[\uf780-\uf7ff\ufffd]/.test(text);
}
