import { readdirSync, readFileSync } from 'node:fs';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { helpText } from '../help/main';
import operationHelp from '../help/operations.generated.json';
import { readArguments } from './arguments';
import { flagsOf } from './command';
import { resolve } from './resolve';
import { type Call, commands, findCommand, firstWords } from './table';

const argvOf = (line: string): string[] =>
  line
    .replace(/ [<>|].*/, '')
    .match(/(?:'[^']*'|"[^"]*"|\S)+/g)
    ?.slice(1) ?? [];

function parsed(line: string): Call {
  const { words, flags } = readArguments(argvOf(line));
  return resolve(words, flags);
}

test.each(commands)('$name loads, accepts its examples, and has help in both languages', async (command) => {
  expect(await command.load()).toBeTypeOf('function');
  expect(command.examples.map(([line]) => parsed(line).command)).toContain(command);
  for (const locale of ['en', 'zh'] as const) {
    const help = await helpText(command.name.split(' '), locale);
    expect(help).toContain(command.summary[locale]);
    for (const [line] of command.examples) expect(help).toContain(line);
    for (const flag of flagsOf(command)) expect(help).toContain(`--${flag}`);
  }
});

test('the overview names every command', async () => {
  const words = (await helpText([], 'en')).split(/[\s,]+/);
  expect(words).toEqual(expect.arrayContaining(firstWords));
  expect(words).not.toContain('undefined');
});

test('a noun alone lists', () => {
  expect(parsed('deck hosts --json')).toMatchObject({ command: { name: 'hosts list' }, args: [] });
});

test.each([
  ['deck stauts', '"deck status"?'],
  ['deck list', '"deck clusters list"?'],
  ['deck get host', '"deck hosts list"?'],
  ['deck cluster restart prod', '"deck restart"?'],
  ['deck cancel r1', '"deck runs cancel"?'],
  ['deck runs cancle r1', '"deck runs cancel"?'],
  ['deck status -o json', '"--json"?'],
  ['deck deploy f --dryrun', '"--dry-run"?'],
  ['deck export --cluster prod', 'Give CLUSTER as an argument'],
  ['deck whoami', '"deck login" shows who'],
  ['deck restart prod --rolling', 'already rolling'],
  ['deck status --cluster', '--cluster needs a value'],
  ['deck run --yes=false', '--yes takes no value'],
  ['deck status prod deck_secret', 'argument deck_… '],
])('%s is answered with %s', (line, advice) => {
  expect(() => parsed(line)).toThrow(advice);
});

test.each([
  'deck logs prod n1 --since 1h',
  'deck stauts',
  'deck export',
  'deck run --yes=false',
  'deck version x',
])('%s is also answered in Chinese', (line) => {
  const text = { zh: expect.stringMatching(/\p{sc=Han}/u) };
  expect(() => parsed(line)).toThrow(expect.objectContaining({ text: expect.objectContaining(text) }));
});

/** Finds the commands in a source file's messages. X stands for an inserted value. */
function adviceIn(file: string): string[] {
  const source = readFileSync(file, 'utf8')
    .replace(/^\s*(\/\/|\/?\*|import ).*/gm, '')
    .replace(/(?<=[\w}])\$\{[^{}`]*\}/g, '')
    .replace(/\$\{[^{}`]*\}/g, 'X');
  const quoted = source.match(/(?<=["“`]|: |：)deck [a-z][\w =./:|-]*/g) ?? [];
  // In running text, a command ends at the first ordinary word after its name.
  const inProse =
    source.match(
      /(?<=(?:[Rr]un|[Uu]se|with|from|执行|用) )deck (?:run )?[a-z-]+(?: (?:--[a-z-]+|[A-Z]+\b))*/g,
    ) ?? [];
  // Open items build their commands from single words.
  const built = [...source.matchAll(/\bway\((?:\{.*?\}|label), ('.*?)\)/g)].flatMap(([, list = '']) => {
    const words = list.split(', ').filter((word) => !word.startsWith('...'));
    return ['approve', 'withdraw'].map(
      (verb) =>
        `deck ${words.map((word) => (word === 'verb' ? verb : (/^'(.*)'$/.exec(word)?.[1] ?? 'X'))).join(' ')}`,
    );
  });
  return [...quoted, ...inProse, ...built].map((line) => line.replace(/\.( .*)?$/, '').trim());
}

/** With `isWhole`, the line must have all the arguments of its command. */
function checkAdvice(line: string, isWhole = false): void {
  const { words, flags } = readArguments(argvOf(line));
  if (words.length === 0 && (flags.help || flags.version)) return;
  const mayOmit = !isWhole || flags.help;
  const [first = '', second = 'X'] = words;
  if (first === 'run' && /^[a-z]/.test(second)) expect(operationHelp).toHaveProperty(second);
  if (!isWhole && ['COMMAND', '命令'].includes(first)) return;
  const call = findCommand(words);
  if (mayOmit && !call && words.length === 1 && firstWords.includes(first)) return;
  if (call && flags.help) return;
  // A message can name a command without any of its arguments.
  const omitted = mayOmit && call?.args.length === 0 ? (call.command.positionals ?? []) : [];
  resolve([...words, ...omitted.map(({ name }) => name)], flags);
}

test('the parser accepts every command that a message advises', () => {
  const files = ['app', 'components', 'lib', 'server']
    .flatMap((dir) => readdirSync(dir, { recursive: true, encoding: 'utf8' }).map((name) => `${dir}/${name}`))
    .filter((file) => /(?<!\.test)\.(tsx?|mjs|json)$/.test(file) && !/\/(testing|generated)\//.test(file));
  const advice = new Set(files.flatMap(adviceIn));
  expect(advice.size).toBeGreaterThan(50);
  for (const line of advice) expect.soft(() => checkAdvice(line), line).not.toThrow();
  for (const line of ['deck runs wait X --yes', 'deck run reboot', 'deck runs stop X'])
    expect(() => checkAdvice(line)).toThrow();
});

/** Finds the calls of `deck` in shell text, also behind sudo, a pipe, a path or `npm run`. */
function callsIn(script: string): string[] {
  const text = script
    .replace(/\\\n/g, ' ')
    .replace(/(^|\s)#.*/g, '')
    .replace(/npm run (?:-s )?deck --|(?:node )?\S*bin\/deck(?:\.m?js)?(?= )|npx dolphindb-deck/g, 'deck')
    // The Linux user and the container are called deck too.
    .replace(/\bsudo(?: -u \S+)?(?: env)?|docker (?:compose )?(?:exec|run) .*(?= deck )/g, ';');
  const call =
    /(?:^|[;|&(]|\b(?:if|then|do|run:) )[ \t]*(?:[$-] )?(?:\w+=\S+ +)*(deck(?: +(?!\d>)(?:'[^']*'|"[^"]*"|[^\s;|&()<>'"])+)+)/gm;
  return [...text.matchAll(call)].map(([, line = '']) => line);
}

function examplesIn(markdown: string): { line: string; isFenced: boolean }[] {
  const found: ReturnType<typeof examplesIn> = [];
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'code' || token.type === 'codespan')
      found.push(...callsIn(token.text).map((line) => ({ line, isFenced: token.type === 'code' })));
  });
  return found;
}

test.each([
  '| a |\n| --- |\n| `deck stauts` |',
  '1. Run:\n\n   ```sh\n   deck restart prod \\\n     --nope\n   ```',
  '```\ndeck restart # without a cluster\n```',
  '`sudo -u deck A=1 /opt/deck/bin/deck backup --nope`',
  '`echo x | docker exec -i deck deck create-admin --nope`',
  '`id=$(npm run -s deck -- run reboot)`',
])('the wrong example in %j is noticed', (markdown) => {
  const [example] = examplesIn(markdown);
  expect(example).toBeDefined();
  expect(() => checkAdvice(example.line, example.isFenced)).toThrow();
});

test('the parser accepts every example of the manual and the READMEs', () => {
  const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' })
    // The code reference repeats the messages, and exists only after a build.
    .filter((name) => name.endsWith('.md') && !name.endsWith('/codes.md'))
    .map((name) => `docs/${name}`);
  const examples = ['README.md', 'README.zh.md', ...pages].flatMap((file) =>
    examplesIn(readFileSync(file, 'utf8')).map((example) => ({ file, ...example })),
  );
  expect(examples.length).toBeGreaterThan(300);
  for (const { file, line, isFenced } of examples)
    expect.soft(() => checkAdvice(line, isFenced), `${file}: ${line}`).not.toThrow();
});
