import { setImmediate as nextTurn } from 'node:timers/promises';
import iconv from 'iconv-lite';
import { decodeLine } from '@/lib/core/encoding/decode';
import { redactLine } from '@/lib/protocols/dolphindb/redact';
import { formsOf } from '@/lib/protocols/ssh/redact';
import { finders } from './secret-patterns';
import { visible } from './visible';

export type Redactor = (text: string) => Promise<string>;

/** `redactLine` cuts longer lines. */
const SHORT_LINE = 4000;
const TURN_MS = 20;
const ENTITIES: Record<string, string> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

const hex = (char: string, width: number) => char.charCodeAt(0).toString(16).padStart(width, '0');
const inJson = (text: string) => JSON.stringify(text).slice(1, -1);

function spellingsOf(secret: string): string[] {
  const usual = formsOf(secret);
  // Masking a very short secret everywhere would garble the text.
  if (usual.length === 0) return secret.trim() ? [`"${secret}"`, `'${secret}'`] : [];
  const bytes = Buffer.from(secret);
  const percent = [/[^\w.~-]/g, /[^\w.~/-]/g, /[^\w.*-]/g, /[^\w.~!*'()-]/g, /[^\w.~!*'();/?:@&=+$,#-]/g]
    .map((unsafe) => bytes.toString('latin1').replace(unsafe, (char) => `%${hex(char, 2)}`))
    .flatMap((form) => [form, form.replace(/%../g, (code) => code.toUpperCase())]);
  return [
    ...usual.flatMap((form) => [form, form.replaceAll('+', '-').replaceAll('/', '_')]),
    ...percent.flatMap((form) => [form, form.replaceAll('%20', '+'), form.replaceAll('%', '%25')]),
    inJson(inJson(secret)),
    inJson(secret).replaceAll('/', '\\/'),
    inJson(secret).replace(/[^ -~]/g, (char) => `\\u${hex(char, 4)}`),
    ...[/['\\]/g, /["$`\\]/g, /[^\w./:=@%+-]/g].map((special) => secret.replace(special, '\\$&')),
    ...['"', "'"].map((mark) => secret.replaceAll(mark, mark + mark)),
    secret.replace(/[&<>"']/g, (char) => ENTITIES[char] ?? char),
    bytes.toString('hex'),
    bytes.toString('hex').toUpperCase(),
    bytes.toString('latin1'),
    decodeLine(iconv.encode(secret, 'gb18030')),
  ];
}

function masked(text: string, hidden: Uint8Array): string {
  const kept: string[] = [];
  let at = 0;
  for (let start = hidden.indexOf(1); start >= 0; start = hidden.indexOf(1, at)) {
    kept.push(text.slice(at, start));
    at = hidden.indexOf(0, start);
  }
  return [...kept, text.slice(at)].join('***');
}

/** Masks whatever looks like a secret in a short text. */
export function maskLikelySecrets(text: string): string {
  const hidden = new Uint8Array(text.length + 1);
  for (const find of finders)
    for (const [start, end] of find(text)) hidden.fill(1, start, Math.min(end, text.length));
  return masked(text, hidden);
}

/**
 * Returns the function that masks bundles and stack traces. Known values and patterns are both searched
 * in the original, because masking one first could hide the other. It yields, so that a long log does not block Deck.
 */
export function redactorFor(secrets: string[]): Redactor {
  const spellings = new Set([...new Set(secrets)].flatMap(spellingsOf));
  let turnStart = performance.now();
  const isDue = () => performance.now() - turnStart > TURN_MS;
  const pause = async () => {
    await nextTurn();
    turnStart = performance.now();
  };
  return async (text) => {
    const hidden = new Uint8Array(text.length + 1);
    for (const form of spellings) {
      for (let at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + 1))
        hidden.fill(1, at, at + form.length);
      if (isDue()) await pause();
    }
    for (const find of finders) {
      for (const [start, end] of find(text)) {
        hidden.fill(1, start, Math.min(end, text.length));
        if (isDue()) await pause();
      }
      if (isDue()) await pause();
    }
    const lines = masked(text, hidden).split(/\r?\n/);
    for (const [at, line] of lines.entries()) {
      lines[at] = visible(line.length > SHORT_LINE ? line : redactLine(line));
      if (isDue()) await pause();
    }
    return lines.join('\n');
  };
}
