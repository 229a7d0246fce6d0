import { expect, it } from 'vitest';
import { redactorFor } from '@/lib/monitoring/logs/redactor';
import { planted, secretShapes } from '@/lib/testing/planted-secrets';
import { Contents, pagesOf } from './contents';
import { secretsFoundIn, secretsOfProcess } from './known-secrets';

const redact = redactorFor([]);
const entry = (text: string) => `2026-01-05 00:00:01.000001 <INFO> :${text}\n`;

it.each(secretShapes)('removes an unknown secret from %j, and keeps the next entry', async (shape) => {
  const clean = await redact(entry(planted(shape)) + entry('next'));
  expect(clean).not.toContain('Zq9');
  expect(clean).toContain(entry('next'));
});

it.each([
  'The user name or password is incorrect',
  'Failed to connect (timed out) to 10.0.0.80:8848',
  'maxConnections=512',
  '#3  0x00007f in Tokenizer::next(std::string const&) () from libDolphinDB.so',
  `sha256 ${'ab12'.repeat(16)}`,
  `select ${'column, '.repeat(1000)}from t`,
])('keeps harmless text %#', async (text) => {
  expect(await redact(entry(text))).toBe(entry(text));
});

it('removes a known secret in any encoding', async () => {
  const secret = `a b"c'/密(&\\x!`;
  const forms = [
    secret,
    JSON.stringify(secret).slice(1, -1),
    encodeURIComponent(secret),
    new URLSearchParams({ a: secret }).toString().slice(2),
    ...(['base64', 'base64url', 'hex'] as const).map((name) => Buffer.from(secret).toString(name)),
  ];
  for (const form of forms) expect(await redactorFor([secret])(`saw ${form} here`)).toBe('saw *** here');
});

it('recognises a pattern whose keyword is itself a known secret', async () => {
  expect(await redactorFor(['password'])('password=other')).toBe('***=***');
});

it('learns values from comments, URLs and variables, but not the working directory', () => {
  expect(secretsFoundIn('# dbPassword="first-one" # old\nurl=x://u:second-one@h')).toEqual(
    expect.arrayContaining(['first-one', 'second-one']),
  );
  const found = secretsOfProcess({
    command: ['x', '-password', 'third'],
    environment: ['PWD=/opt/x', 'USE_TOKEN=true', 'MYSQL_PWD=fourth'],
  });
  expect(new Set(found)).toEqual(new Set(['third', 'fourth']));
});

it.each(['a', 'login("', 'pwd="', '\\', '://a:', ' ', 'a-', 'a::b(', 'pwd=[\n'])(
  'finishes on endless %j',
  async (part) => {
    expect(await redact(`${part.repeat(30_000)}\n${entry('next')}`)).toContain('next');
  },
);

it('lists a file that does not fit, and cleans names and reasons', async () => {
  const contents = new Contents(redactorFor(['hunter2']), 10);
  await contents.add('../hunter2', 'short');
  await contents.add('b', 'too long');
  await contents.gap('c', { en: 'hunter2', zh: 'hunter2' });
  expect([...contents.files.keys()]).toEqual(['_./___']);
  expect(contents.gaps).toMatchObject([{ path: 'b' }, { reason: { en: '***', zh: '***' } }]);
});

it('splits pages without breaking a character', () => {
  const text = `a${'😀'.repeat(150_000)}`;
  expect(
    pagesOf(text)
      .map((page) => Buffer.from(page).toString())
      .join(''),
  ).toBe(text);
});
