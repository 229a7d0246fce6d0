import { type ParseError, parse, printParseErrorCode } from 'jsonc-parser';
import { lookalikeIn } from '@/lib/core/config/characters';

/** Where a text stops being JSON. The reason never quotes the text, which may hold a password. */
export interface JsonFault {
  offset: number;
  reason: string;
}

const BAD_VALUE = 'a value is missing or invalid; text needs double quotes';
const BAD_ESCAPE = 'a text has a tab or a single backslash; write \\t or \\\\ instead';
const REASONS: Partial<Record<ReturnType<typeof printParseErrorCode>, string>> = {
  InvalidSymbol: 'a name or a value is invalid; names and text need double quotes',
  PropertyNameExpected: 'a name in double quotes is missing',
  ColonExpected: 'a colon is missing after the name',
  CommaExpected: 'a comma or a closing bracket is missing',
  EndOfFileExpected: 'there is more text after the end of the document',
  UnexpectedEndOfString: 'a double quote is not closed',
  InvalidUnicode: BAD_ESCAPE,
  InvalidEscapeCharacter: BAD_ESCAPE,
  InvalidCharacter: BAD_ESCAPE,
};

/** Finds the first fault of a text that `JSON.parse` rejects, whose own messages differ between Node.js versions. */
export function jsonFault(text: string): JsonFault {
  const errors: ParseError[] = [];
  try {
    parse(text, errors, { disallowComments: true });
  } catch {
    // The parser runs out of stack.
  }
  if (!errors[0]) return { offset: 0, reason: 'it has too many nested brackets' };
  const { error, offset, length } = errors[0];
  // Only the first wrong character counts, because the rest may be a password without quotes.
  const first = text
    .slice(offset, offset + length)
    .replace(/^(?:true|false|null)(?=.)/s, '')
    .charAt(0);
  const before = text.slice(0, offset).trimEnd();
  const lookalike = lookalikeIn(first);
  if (lookalike) return { offset, reason: `it has ${lookalike.en}` };
  if (/[/#]/.test(first)) return { offset, reason: 'JSON does not allow comments' };
  if (!first)
    return {
      offset: before.length,
      reason: before ? 'it ends before the last closing bracket' : 'it is empty',
    };
  if (/[}\]]/.test(first) && before.endsWith(','))
    return { offset: before.length, reason: 'remove the comma before the closing bracket' };
  return { offset, reason: REASONS[printParseErrorCode(error)] ?? BAD_VALUE };
}
