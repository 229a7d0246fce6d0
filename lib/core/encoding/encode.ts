import iconv from 'iconv-lite';
import { decodeConfig, detectUtf16, type Encoding, ESCAPE_BASE, WORD } from './decode';

const LINE = /[^\r\n]+/g;

function encodeWord(word: string, encoding: Encoding): string {
  return word.replace(/[\uf780-\uf7ff]|[^\uf780-\uf7ff]+/g, (part) => {
    const byte = part.charCodeAt(0) - ESCAPE_BASE;
    if (byte >= 0x80 && byte <= 0xff) return String.fromCharCode(byte);
    return (encoding === 'gb18030' ? iconv.encode(part, 'gb18030') : Buffer.from(part)).toString('latin1');
  });
}

/** Encodes the text of a new configuration file. A leading U+FEFF is always a UTF-8 byte order mark. */
export function encodeText(text: string, encoding: Encoding = 'utf-8'): Buffer {
  if (encoding === 'utf-16le') return Buffer.from(text, 'utf16le');
  if (encoding === 'utf-16be') return Buffer.from(text, 'utf16le').swap16();
  if (text.startsWith('\ufeff'))
    return Buffer.concat([Buffer.from('\ufeff'), encodeText(text.slice(1), encoding)]);
  return Buffer.from(
    text.replace(WORD, (word) => encodeWord(word, encoding)),
    'latin1',
  );
}

/** Pairs the matches in a decoded text with the same matches in its bytes. */
function pairs(text: string, bytes: string, pattern: RegExp): [string, string][] {
  const encoded = bytes.match(pattern) ?? [];
  return (text.match(pattern) ?? []).map((part, index) => [part, encoded[index] ?? '']);
}

/**
 * Encodes an edited configuration file like its `original`: lines and words that were there keep their bytes,
 * and new text gets the file's encoding. Without an original, the result is UTF-8.
 */
export function encodeLike(original: Uint8Array | undefined, text: string): Buffer {
  if (!original) return encodeText(text);
  const before = decodeConfig(original);
  if (detectUtf16(original)) {
    const oddByte = original.subarray(original.length & ~1);
    return Buffer.concat([encodeText((before.bom ? '\ufeff' : '') + text, before.encoding), oddByte]);
  }
  const source = Buffer.from(original.subarray(before.bom ? 3 : 0)).toString('latin1');
  const old = pairs(before.bom ? before.text.slice(1) : before.text, source, LINE);
  const bom = text.startsWith('\ufeff') ? '\xef\xbb\xbf' : '';
  const body = bom ? text.slice(1) : text;
  const kept = new Set(body.match(LINE));
  const lines = new Map<string, string[]>();
  for (const [line, bytes] of old.toReversed()) {
    if (!lines.has(line)) lines.set(line, []);
    lines.get(line)?.push(bytes);
  }
  const edited = old.filter(([line]) => !kept.has(line));
  const words = new Map(edited.flatMap(([line, bytes]) => pairs(line, bytes, WORD)));
  const encodeLine = (line: string): string =>
    lines.get(line)?.pop() ??
    line.replace(WORD, (word) => words.get(word) ?? encodeWord(word, before.encoding));
  return Buffer.from(bom + body.replace(LINE, encodeLine), 'latin1');
}
