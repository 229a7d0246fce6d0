import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { operationHelp } from '@/lib/entry/api/routes/operation-help';
import { helpText } from '../help/main';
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
  ['deck status --cluster', '--cluster needs a value'],
  ['deck run --yes=false', '--yes takes no value'],
  ['deck status prod deck_secret', 'argument deck_… '],
])('%s is answered with %s', (line, advice) => {
  expect(() => parsed(line)).toThrow(advice);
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

function checkAdvice(line: string): void {
  const { words, flags } = readArguments(argvOf(line));
  const [first = '', second = 'X'] = words;
  if (first === 'run' && /^[a-z]/.test(second)) expect(operationHelp).toHaveProperty(second);
  const call = findCommand(words);
  if (!call && words.length === 1 && firstWords.includes(first)) return;
  // A message can name a command without any of its arguments.
  const omitted = call?.args.length === 0 ? (call.command.positionals ?? []) : [];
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
