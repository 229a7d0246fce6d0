import type { RemedyTarget } from './remedies/target';

/** A sentence in both of Deck's languages. */
export interface Text {
  en: string;
  zh: string;
}

/** A text that says what to do. */
export interface Remedy extends Text {
  /** What scripts use in place of the pages and controls that the text names, in the same order. */
  targets?: RemedyTarget[];
  /** The targets may be meant for another cluster, so commands must not name the current one. */
  otherCluster?: boolean | undefined;
}

export type Locale = 'en' | 'zh';

const CHINESE = '[\\p{sc=Han}\\u3001-\\u301f\\uff01-\\uff60]';
const CHINESE_WORDS = new RegExp(`${CHINESE}+`, 'gu');
const SPACE_IN_CHINESE = new RegExp(`(?<=${CHINESE}) (?=${CHINESE})`, 'gu');

/**
 * Messages put spaces around a name, which a Chinese name does not need. The Chinese in the English sentence is the
 * user's own, so it shows where a name starts and ends. Spaces inside the name stay.
 */
function withoutStraySpaces({ en, zh }: Text): string {
  const own = en.match(CHINESE_WORDS);
  if (!own) return zh;
  return zh.replace(SPACE_IN_CHINESE, (space, at: number) =>
    own.some((word) => zh.endsWith(word, at)) === own.some((word) => zh.startsWith(word, at + 1))
      ? space
      : '',
  );
}

/** Returns the sentence in the reader's language. */
export function pick(text: Text, locale: Locale): string {
  return locale === 'zh' ? withoutStraySpaces(text) : text.en;
}

/** Returns a number with its English noun: 1 node, 2 nodes. */
export const counted = (count: number, one: string, many = `${one}s`): string =>
  `${count} ${count === 1 ? one : many}`;

/** Returns the targets of some texts, to spread into a text that is built from them. */
export function targetsOf(...texts: (Remedy | undefined)[]): Pick<Remedy, 'targets' | 'otherCluster'> {
  const targets = texts.flatMap((text) => text?.targets ?? []);
  const otherCluster = texts.some((text) => text?.otherCluster);
  return { ...(targets.length > 0 && { targets }), ...(otherCluster && { otherCluster }) };
}

/** Many messages end with a value or a name, and have no full stop. A text that ends in a line break or a colon leads into the next. */
const closed = (sentence: string, stop: string): string =>
  /(^|[.!?:;…。！？：；][”"’)）]?)\s*$|\n$/.test(sentence) ? sentence : `${sentence}${stop}`;

/** Returns two sentences as one text. */
export const joinTexts = (first: Remedy | undefined, second: Remedy): Remedy =>
  first
    ? {
        en: `${closed(first.en, '.')} ${second.en}`,
        zh: `${closed(first.zh, '。')}${second.zh}`,
        ...targetsOf(first, second),
      }
    : second;

/** Returns a message, followed by its remedy or reason if it has one. */
export const withSentence = (message: Text, more: Remedy | undefined): Remedy =>
  more ? joinTexts(message, more) : message;
