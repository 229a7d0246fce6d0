// Advice to change a cluster's files or end its processes by hand must name the test that follows it.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FOLLOWED, HARMLESS } from '@/lib/testing/manual-procedures';
import { textsIn } from '@/lib/testing/remedy-texts';

/** These are about Deck's own machine, hosts that have no cluster yet, or Deck's code. */
const ELSEWHERE =
  /\.test\.|testing\/|generated|(platform|deck-recovery|data-migrations|inventory|lib\/cli)\/|deck\.json|^docs\/(zh|adr|dev|administer|assumptions|start\/install|reference\/(codes|commands|performance))/;

const order = (verbs: string, what: string): RegExp =>
  new RegExp(`(^|[,:;] |\\b(or|and|then|first|instead|also|otherwise) )(${verbs}) [^,;]{0,60}(${what})`, 'i');

const BY_HAND = [
  /(^|[“`]|[Rr]un:? | {2})(kill|pkill|rm|mv|cp|ln) [-$/]|with SIGTERM/,
  order('stop|end|kill', '\\b(process|processes|loop)\\b'),
  order(
    'delete|remove|move|rename',
    '\\b((?<!Compose |override |config )files?|director(y|ies)|folders?|logs|metadata|chunks)\\b|\\.(key|log|meta|deck)\\b',
  ),
  order('copy|put', '\\b(keys|key files|metadata|raft|(files|it) back)\\b|\\.(key|crt)\\b'),
  order('edit|change|add', 'cluster\\.(nodes|cfg)|config files'),
];

const isByHand = (text: string): boolean =>
  text
    .replaceAll(/^\s*(\d\.|-) |\*\*/g, '')
    .split(/(?<=\.) /)
    .some((sentence) => !/^(Do not|Never) /.test(sentence) && BY_HAND.some((each) => each.test(sentence)));

const read = (file: string) => readFileSync(file, 'utf8');

const texts = ['app', 'components', 'lib', 'server', 'docs']
  .flatMap((top) => readdirSync(top, { recursive: true, encoding: 'utf8' }).map((file) => `${top}/${file}`))
  .filter((file) => /\.(tsx?|mjs|md)$|^lib\/.*\.json$/.test(file) && !ELSEWHERE.test(file))
  .flatMap((file) =>
    file.endsWith('.md')
      ? read(file).split(/[\n|]/)
      : // Titles and labels have no full stop.
        textsIn(read(file)).flatMap(({ en }) => (/\.( |$)/.test(en) ? en : [])),
  );

const phrases = [...FOLLOWED.flatMap(([, , ...advice]) => advice), ...HARMLESS];

test.each([
  ['Stop the node, then delete its raft directory.', true],
  ['3. Run `kill -9 PID`.', true],
  ['If that fails, edit cluster.nodes on every host.', true],
  ['Do not move or delete any metadata files.', false],
  ['Deck moves the files.', false],
])('"%s" is a manual procedure: %s', (text, expected) => {
  expect(isByHand(text)).toBe(expected);
});

test('every manual procedure is listed in lib/testing/manual-procedures.ts', () => {
  const unlisted = texts.filter((text) => isByHand(text) && !phrases.some((each) => text.includes(each)));
  expect(unlisted, 'advise an operation instead, or name the test that follows it').toEqual([]);
});

test('the listed advice and its tests exist', () => {
  expect(phrases.filter((each) => !texts.some((text) => text.includes(each)))).toEqual([]);
  expect(FOLLOWED.filter(([file, title]) => !read(file).includes(title))).toEqual([]);
});
