// biome-ignore lint/style/noRestrictedImports: the test asks a real shell
import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { quote, quoteAll } from './quote';

const printed = (words: string) => execFileSync('sh', ['-c', `printf '%s\\n' ${words}`]).toString('utf8');
const hostile = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc.string({
    unit: fc.constantFrom("'", '"', '\\', '$', '`', '(', ')', '\n', ' ', '*', '~', '-', '!', '=', ';', '中'),
  }),
);
const argument = hostile.filter((text) => !text.includes('\0') && Buffer.from(text).toString() === text);

/** Many at once: every run starts a shell. */
const list = fc.array(argument, { minLength: 1, maxLength: 30 });
const lines = (texts: string[]) => texts.map((text) => `${text}\n`).join('');

test('arbitrary arguments pass through sh without being changed, split or merged', () => {
  fc.assert(
    fc.property(list, (texts) => printed(quoteAll(texts)) === lines(texts)),
    { numRuns: 30 },
  );
});

test('nested quoting preserves a command’s arguments', () => {
  fc.assert(
    fc.property(list, (texts) => {
      const command = `printf '%s\\n' ${quoteAll(texts)}; printf x`;
      return printed(`"$(sh -c ${quote(command)})"`) === `${lines(texts)}x\n`;
    }),
    { numRuns: 15 },
  );
});

test('prevents command substitution and tilde expansion, and quotes an empty argument', () => {
  expect(quote('A=b')).toBe('A=b');
  expect(printed(`a ${quote('A=$(id)')}`)).toBe('a\nA=$(id)\n');
  expect(quote('')).toBe("''");
  expect(quote('~root')).toBe("'~root'");
});

test('rejects a NUL character', () => {
  expect(() => quote('a\0b')).toThrow(expect.objectContaining({ code: 'COMMAND-NUL' }));
});
