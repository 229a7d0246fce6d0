import iconv from 'iconv-lite';
import { BOM } from './bom';
import { decodeConfig, type Encoding, ESCAPE_BASE, markedEncoding, plainBytes, WORD } from './decode';

const LINE = /[^\r\n]+/g;

function encodeWord(word: string, encoding: Encoding): string {
  return word.replace(/[\uf780-\uf7ff]|[^\uf780-\uf7ff]+/g, (part) => {
    const byte = part.charCodeAt(0) - ESCAPE_BASE;
    if (byte >= 0x80 && byte <= 0xff) return String.fromCharCode(byte);
    return (encoding === 'gb18030' ? iconv.encode(part, 'gb18030') : Buffer.from(part)).toString('latin1');
  });
}

/** Pairs the matches in a decoded text with the same matches in its bytes. */
function pairs(text: string, bytes: string, pattern: RegExp): [string, string][] {
  const encoded = bytes.match(pattern) ?? [];
  return (text.match(pattern) ?? []).map((part, index) => [part, encoded[index] ?? '']);
}

/**
 * Encodes an edited configuration file like its `original`: lines and words that were there keep their bytes,
 * and new text gets the file's encoding. UTF-16, which DolphinDB cannot read, becomes UTF-8. Throws FILE-ENCODING.
 */
export function encodeLike(original: Uint8Array, text: string, name: string): Buffer {
  const before = decodeConfig(original, name);
  const source = plainBytes(original).toString('latin1');
  const old = pairs(before.text.slice(markedEncoding(original) === 'utf-8' ? 1 : 0), source, LINE);
  const bom = text.startsWith(BOM) ? BOM : '';
  const body = text.slice(bom.length);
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
  return Buffer.concat([Buffer.from(bom), Buffer.from(body.replace(LINE, encodeLine), 'latin1')]);
}
