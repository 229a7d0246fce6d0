import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { absentTest } from '@/lib/core/commands/hidden-path';
import { endsWithError, errorEnding, isDiskFull, isSystemError, mentionsError } from './system-errors';

test.each([
  ["stat: cannot statx '/a': No such file or directory", true],
  ["stat: can't stat '/a': No such file or directory", true],
  ["stat: cannot stat '/a': No such file or directory (os error 2)", true],
  ["stat: cannot stat '/a': Permission denied (os error 13)", false],
  ["stat: cannot statx '/a': No such device", false],
  ["stat: can't stat '/a: No such file or directory': I/O error", false],
  ["stat: cannot stat '/a: No such file or directory (os error 2)': Input/output error (os error 5)", false],
  ['', false],
])('code and commands agree whether "%s" means missing', (message, isMissing) => {
  const ending = errorEnding('missing');
  const script = `said=$1; stat() { echo "$said"; return 1; }
${absentTest('/dev/null/a')} && echo case
stat | grep -qE '${ending}' && echo grep
stat | sed -rn 's/.*${ending}/sed/p'
stat | awk '/${ending}/ { print "awk" }'`;
  expect(spawnSync('sh', ['-c', script, 'sh', message], { encoding: 'utf8' })).toMatchObject({
    stdout: isMissing ? 'case\ngrep\nsed\nawk\n' : '',
    stderr: '',
  });
  expect(endsWithError(message, 'missing')).toBe(isMissing);
});

test.each([
  ["sync: error syncing 'a': Disk quota exceeded", true],
  ['cp: write error: Quota exceeded\ncp: stopped', true],
  ['mkdir: No space left on device (os error 28)', true],
  ['write /var/lib/docker/a: no space left on device', true],
  ['a:  write error (disk full?).  Continue? (y/n/^C)', true],
  ['cat: write error: Input/output error', false],
  ["toomanyrequests: Quota exceeded for quota metric 'Requests'", false],
])('tells whether "%s" means a full disk', (output, isFull) => {
  expect(mentionsError(output, 'full')).toBe(isFull);
});

test('recognises the errors of Node', () => {
  expect(isSystemError({ code: 'ENOENT' }, 'missing')).toBe(true);
  expect(isSystemError({ code: 'ENOTDIR' }, 'missing')).toBe(false);
  expect(isSystemError(undefined, 'missing')).toBe(false);
  const unnamed = 'Unknown system error -122';
  expect(isSystemError({ code: unnamed }, 'full')).toBe(true);
  expect(isDiskFull(new Error(`${unnamed}: ${unnamed}, write`))).toBe(true);
  expect(isDiskFull(new Error('EDQUOT: disk quota exceeded, write'))).toBe(true);
});

const WORDS =
  /no such file|'no such'|(not|is) a directory|permission denied|not permitted|no space left|quota exceeded|disk full|read-only file system|output error|broken pipe|\bE(NOENT|NOTDIR|ACCES|PERM|NOSPC|DQUOT|ROFS|IO)\b/
    .source;
/** A regular expression, a list of alternatives, a shell pattern, or a comparison. */
const MATCHER = new RegExp(
  String.raw`([\s(!']/[^/]*|\w\||\*'[: ]*|(grep [-\w ]*|[=!]== |case |(includes|With)\()['"][^'"]*)(${WORDS})|(${WORDS})\|`,
  'i',
);
const EXEMPT = [
  'core/errors/system-errors.ts',
  'testing/',
  // Signatures of whole lines in DolphinDB's logs.
  'core/diagnosis/',
  // Installed on hosts, where any change of its text makes the copies outdated.
  'cluster/installations/process/guard-script.ts',
];

test('no other module recognises a system error by itself', () => {
  const found = readdirSync('lib', { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file) && !EXEMPT.some((path) => file.startsWith(path)))
    .flatMap((file) => {
      const source = readFileSync(`lib/${file}`, 'utf8');
      return (new RegExp(WORDS, 'i').test(source) ? source.split('\n') : [])
        .filter((line) => !/^\s*(\/[/*]|\* |en: )/.test(line) && MATCHER.test(line))
        .map((line) => `${file}: ${line.trim()}`);
    });
  expect(found).toEqual([]);
});
