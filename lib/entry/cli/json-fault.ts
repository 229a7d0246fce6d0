import { lookalikeIn } from '@/lib/core/config/characters';

/** Where a text stops being JSON. The reason never quotes the text, which may hold a password. */
export interface JsonFault {
  offset: number;
  reason: string;
}

type Expected = 'value' | 'name' | 'colon' | 'comma' | 'end';

/** A string, a word or number, or any other single character. */
const TOKEN = /"[^"\\\r\n]*(?:\\.[^"\\\r\n]*)*"|[\w.+-]+|[^ \t\r\n]/g;
const LITERAL = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/;
const CLOSER: Record<string, string> = { '{': '}', '[': ']' };
const MISSING: Record<Expected, string> = {
  value: 'a value is missing or invalid; text needs double quotes',
  name: 'a name in double quotes is missing',
  colon: 'a colon is missing after the name',
  comma: 'a comma or a closing bracket is missing',
  end: 'there is more text after the end of the document',
};

/** Returns what is wrong with a token wherever it is. */
function tokenProblem(token: string): string | undefined {
  if (token === '/' || token === '#') return 'JSON does not allow comments';
  if (token === '"') return 'a double quote is not closed';
  if (!token.startsWith('"')) {
    const lookalike = lookalikeIn(token);
    return lookalike && `it has ${lookalike.en}`;
  }
  try {
    JSON.parse(token);
    return undefined;
  } catch {
    return 'a text has a tab or a single backslash; write \\t or \\\\ instead';
  }
}

/** Returns what may follow a token, or undefined if the token is not allowed. Updates the stack of closing brackets. */
function advance(token: string, expected: Expected, open: string[]): Expected | undefined {
  const closer = Object.hasOwn(CLOSER, token) ? CLOSER[token] : undefined;
  if (expected === 'name') return token.startsWith('"') ? 'colon' : undefined;
  if (expected === 'colon') return token === ':' ? 'value' : undefined;
  if (expected === 'value' && closer) open.push(closer);
  else if (expected === 'value' && (token.startsWith('"') || LITERAL.test(token))) return afterValue(open);
  else if (expected !== 'comma' || token !== ',') return undefined;
  return open.at(-1) === '}' ? 'name' : 'value';
}

const afterValue = (open: string[]): Expected => (open.length > 0 ? 'comma' : 'end');

/** Finds the first fault of a text that `JSON.parse` rejects, whose own messages differ between Node.js versions. */
export function jsonFault(text: string): JsonFault {
  const open: string[] = [];
  let expected: Expected = 'value';
  let last = { token: '', offset: 0 };
  for (const { 0: token, index: offset } of text.matchAll(TOKEN)) {
    const problem = tokenProblem(token);
    if (problem) return { offset, reason: problem };
    const closes = token === open.at(-1);
    if (closes && last.token === ',')
      return { offset: last.offset, reason: 'remove the comma before the closing bracket' };
    const ends: boolean = closes && (expected === 'comma' || token === CLOSER[last.token]);
    if (ends) open.pop();
    const next: Expected | undefined = ends ? afterValue(open) : advance(token, expected, open);
    if (!next) return { offset, reason: MISSING[expected] };
    expected = next;
    last = { token, offset };
  }
  return {
    offset: last.offset,
    reason: last.token ? 'it ends before the last closing bracket' : 'it is empty',
  };
}
