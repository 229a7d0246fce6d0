// Server and command line only: the GB18030 tables are too large for a browser bundle.
import { isAscii, isUtf8 } from 'node:buffer';
import iconv from 'iconv-lite';
import { AppError } from '@/lib/core/errors/errors';
import { BOM, withoutBom } from './bom';

/** `gb18030` includes GBK and GB2312; `mixed` has both UTF-8 and GB18030 text. ASCII counts as `utf-8`. */
export type Encoding = 'utf-8' | 'gb18030' | 'mixed' | 'utf-16le' | 'utf-16be';

export interface DecodedText {
  /** Line endings are unchanged. An undecodable byte is the private-use character U+F700 + byte. */
  text: string;
  encoding: Encoding;
  /** Some bytes are not text in any supported encoding. */
  undecodable: boolean;
}

/** Undecodable bytes map to U+F780–U+F7FF, as in the Encoding Standard's x-user-defined, so they can be written back. */
export const ESCAPE_BASE = 0xf700;
const ESCAPED = /[\uf780-\uf7ff]/g;

/** A word that starts with a non-ASCII character. It ends at a byte that no multi-byte character can contain. */
export const WORD = /[\u0080-\uffff][0-9@-~\u0080-\uffff]*/g;

const UTF8_CHARACTER =
  /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;
const GB_CHARACTER = /[\x81-\xfe](?:[\x40-\x7e\x80-\xfe]|[0-9][\x81-\xfe][0-9])|[\x80-\xff]/g;
/** Common Chinese characters in GBK that are also valid UTF-8, such as 目录. */
const ALSO_GBK = /^(?:[0-9@-~]|[\xc2-\xd7][\xa1-\xbf])+$/;
const ONE_ALPHABET =
  /^(?:[\p{sc=Latin}0-9@-~«»¿¡°±²³µ·]+|[\p{sc=Cyrillic}0-9@-~«»]+|[\p{sc=Greek}0-9@-~]+)$/u;

const bufferOf = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
const raw = (word: string): Buffer => Buffer.from(word, 'latin1');
const escaped = (bytes: string): string =>
  bytes.replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(ESCAPE_BASE + byte.charCodeAt(0)));

/** Returns the encoding that a byte order mark declares. */
export function markedEncoding(bytes: Uint8Array): Encoding | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  return bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 'utf-8' : undefined;
}

/** Returns a file's bytes without the byte order mark. UTF-16 becomes UTF-8. */
export function plainBytes(bytes: Uint8Array): Buffer {
  const marked = markedEncoding(bytes);
  if (marked && marked !== 'utf-8') return Buffer.from(iconv.decode(bufferOf(bytes), marked));
  return bufferOf(bytes).subarray(marked ? 3 : 0);
}

/** Throws FILE-ENCODING for text with NULs between its characters, in which no setting or secret would be recognised. */
export function requireReadable(text: string, name: string): void {
  if (!/(?:[ -~]\0){3}/.test(text)) return;
  throw new AppError('FILE-ENCODING', {
    en: `${name}: the text has NUL bytes between its characters, as in UTF-16 without a byte order mark. Save it as UTF-8.`,
    zh: `${name}：字符之间夹有 NUL 字节，可能是不带 BOM 的 UTF-16。请另存为 UTF-8。`,
    remedy: {
      en: 'Convert the file in an editor, or with "iconv -f UTF-16LE -t UTF-8". Then try again.',
      zh: '请用编辑器或“iconv -f UTF-16LE -t UTF-8”转换该文件，然后重试。',
    },
  });
}

function asUtf8(word: string): string {
  return word.replace(UTF8_CHARACTER, (one) => (isUtf8(raw(one)) ? raw(one).toString() : escaped(one)));
}

function asGb18030(word: string): string {
  const whole = iconv.decode(raw(word), 'gb18030', { stripBOM: false });
  if (!/[\ufffd€]/.test(whole)) return whole;
  return word.replace(GB_CHARACTER, (one) => {
    const text = one.length > 1 ? iconv.decode(raw(one), 'gb18030', { stripBOM: false }) : '\ufffd';
    return text.includes('\ufffd') ? escaped(one) : text;
  });
}

interface Word {
  text: string;
  /** `either`: valid and plausible in both encodings, so the rest of the text decides. */
  kind: 'utf-8' | 'gb18030' | 'either' | 'neither';
}

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;

function readWord(word: string): Word {
  if (isUtf8(raw(word))) {
    const text = raw(word).toString();
    if (!ALSO_GBK.test(word)) return { text, kind: 'utf-8' };
    const plausible = count(text, /[\u0080-\uffff]/g) < 2 || ONE_ALPHABET.test(text);
    return plausible ? { text, kind: 'either' } : { text: asGb18030(word), kind: 'gb18030' };
  }
  const utf8 = asUtf8(word);
  // UTF-8 that was cut inside a character is often valid GBK as well.
  const chinese = count(utf8, /[\u3000-\u9fff\uff00-\uffef]/g);
  const mostly = chinese * 3 > count(word, /[\x80-\xff]/g) * 0.7;
  if (mostly && (chinese > 1 || utf8.search(ESCAPED) !== 0)) return { text: utf8, kind: 'utf-8' };
  const text = asGb18030(word);
  return count(text, ESCAPED) < count(utf8, ESCAPED) && count(text, ESCAPED) < 2
    ? { text, kind: 'gb18030' }
    : { text: utf8, kind: 'neither' };
}

/** Decodes word by word, because a file that was edited on two systems has both encodings. */
function decodeBytes(bytes: Buffer): Pick<DecodedText, 'text' | 'encoding'> {
  const source = bytes.toString('latin1');
  if (isAscii(bytes)) return { text: source, encoding: 'utf-8' };
  if (isUtf8(bytes) && /[\xe0-\xf4]/.test(source)) return { text: bytes.toString(), encoding: 'utf-8' };
  const words = new Map<string, Word>();
  for (const [word] of source.matchAll(WORD)) if (!words.has(word)) words.set(word, readWord(word));
  const kinds = new Set([...words.values()].map(({ kind }) => kind));
  const chinese = kinds.has('gb18030');
  const text = source.replace(WORD, (word) => {
    const read = words.get(word) as Word;
    return read.kind === 'either' && chinese ? asGb18030(word) : read.text;
  });
  return { text, encoding: !chinese ? 'utf-8' : kinds.has('utf-8') ? 'mixed' : 'gb18030' };
}

/** Decodes a DolphinDB config file. A UTF-8 byte order mark stays in the text, where lint reports it. Throws FILE-ENCODING. */
export function decodeConfig(bytes: Uint8Array, name: string): DecodedText {
  const marked = markedEncoding(bytes);
  const plain = plainBytes(bytes);
  const isUtf16 = marked && marked !== 'utf-8';
  const { text, encoding } = isUtf16 ? { text: plain.toString(), encoding: marked } : decodeBytes(plain);
  requireReadable(text, name);
  const undecodable = isUtf16 ? bytes.length % 2 === 1 : text.search(ESCAPED) !== -1 && !isUtf8(plain);
  return { text: marked === 'utf-8' ? BOM + text : text, encoding, undecodable };
}

/** Decodes any other file, without its byte order mark. Throws FILE-ENCODING. */
export function decodeText(bytes: Uint8Array, name: string): DecodedText {
  const decoded = decodeConfig(bytes, name);
  return { ...decoded, text: withoutBom(decoded.text) };
}

/** Decodes one line of a log or of a command's output for display. An undecodable byte becomes `\xHH`. */
export function decodeLine(bytes: Uint8Array): string {
  const { text } = decodeBytes(bufferOf(bytes));
  if (isUtf8(bytes)) return text;
  return text.replace(ESCAPED, (one) => `\\x${(one.charCodeAt(0) - ESCAPE_BASE).toString(16).toUpperCase()}`);
}
