const HAN = /\p{Script=Han}/u;
const FILLER = new Set(['a', 'an', 'the', 'to', 'of', 'on', 'in', 'for']);
const MAX_TERMS = 8;

export interface Searchable {
  names: string[];
  /** Synonyms or addresses, with spaces between them. */
  words?: string;
  /** What it belongs to. This narrows a search, but is no match by itself. */
  context?: string;
}

/** Splits a query at spaces, and around Chinese text, which is written without them. */
export function termsOf(query: string): string[] {
  const all: string[] =
    query
      .normalize('NFKC')
      .toLowerCase()
      .match(/\p{Script=Han}+|[^\s\p{Script=Han}]+/gu) ?? [];
  const terms = all.filter((term) => !FILLER.has(term));
  return (terms.length > 0 ? terms : all).slice(0, MAX_TERMS);
}

function termScore(term: string, names: string[], words: string): number {
  if (names.includes(term)) return 10;
  if (names.some((name) => name.startsWith(term))) return 7;
  if (names.some((name) => name.includes(` ${term}`))) return 6;
  if (words.includes(` ${term} `)) return 5;
  if (words.includes(` ${term}`)) return 4;
  if (names.some((name) => name.includes(term))) return 3;
  if (!HAN.test(term)) return 0;
  // A Chinese phrase such as 查看日志 contains the word that it is about.
  const isPart = (word: string) => word.length > 1 && term.includes(word);
  if (names.some(isPart)) return 2;
  return words.includes(term) || words.split(' ').some(isPart) ? 1 : 0;
}

/** Returns how well an item matches all terms. Higher is better, and 0 is no match. */
export function score(terms: string[], { names, words = '', context = '' }: Searchable): number {
  const lowerNames = names.map((name) => name.toLowerCase());
  const lowerWords = ` ${words.toLowerCase()} `;
  const around = ` ${context.toLowerCase()} `;
  let own = 0;
  let exactContext = 0;
  for (const term of terms) {
    const points = termScore(term, lowerNames, lowerWords);
    if (points === 0 && !around.includes(term)) return 0;
    if (points === 0 && around.includes(` ${term} `)) exactContext += 2;
    own += points;
  }
  return own && own + exactContext;
}
