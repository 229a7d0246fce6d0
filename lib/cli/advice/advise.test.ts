import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import { checks } from '@/lib/alerts/checks/list';
import { jsonSchema } from '@/lib/api/json-schema';
import { inputOf } from '@/lib/api/requests/operations';
import { Problem } from '@/lib/api/schemas';
import { commandOf } from '@/lib/api/step-command';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { codeTargets } from '@/lib/core/remedies/code-targets';
import { forScripts } from '@/lib/core/remedies/for-scripts';
import { joinTexts, type Remedy } from '@/lib/core/text';
import type { Kind } from '@/lib/registry/kinds';
import { sourcesExcept, textsIn } from '@/lib/testing/remedy-texts';
import { Output } from '../client/output';
import { inputOf as fromFlags, type Schema } from '../client/run-input';
import { readArguments } from '../commands/arguments';
import { flagsOf } from '../commands/command';
import { resolve } from '../commands/resolve';
import { findCommand, firstWords } from '../commands/table';
import operationHelp from '../help/operations.generated.json';
import { advise } from './advise';
import { shortest } from './shortest';

const NAME = "行情 o'clock";
const subject = { cluster: NAME, run: 'r1' };
const plain = { en: 'Do it.', zh: '请处理。' };

/** Every text that can reach the command line, as the API sends it. */
const texts: Remedy[] = [
  ...sourcesExcept(
    /\.test\.|testing\/|generated|identity\/|webhook-advice|api\/handle|cli\/(advice|commands|help)/,
  ).flatMap(({ source }) => textsIn(source.replaceAll('\\"', '"'))),
  ...Object.values(checks).flatMap(({ remedy }) => remedy ?? []),
  ...[...codeTargets.values()].map((targets) => ({ ...plain, targets })),
].map((text) => forScripts(text));

/** Throws unless a shell and the parser accept the line, and its operation accepts the input. */
async function paste(line: string): Promise<void> {
  const printed = execFileSync('sh', ['-c', `deck() { printf '%s\\0' "$@"; }; ${line}`], {
    encoding: 'utf8',
  });
  const { words, flags } = readArguments(printed.split('\0').slice(0, -1));
  if (flags.help) expect(findCommand(words), line).toBeDefined();
  else resolve(words, flags);
  if (words[0] !== 'run') return;
  expect(operationHelp).toHaveProperty([words[1]]);
  if (flags.help) return;
  const schema = inputOf(words[1] as Kind);
  expect(flags.cluster, line).toBeDefined();
  schema.parse(await fromFlags(flags, jsonSchema(schema, 'input') as Schema));
}

describe('printed commands', () => {
  test.each(['en', 'zh'] as const)('no text in %s names HTTP, and its commands work', async (locale) => {
    const shown = texts.map((text) => ({ before: text[locale], after: advise(text, locale, subject) }));
    const http = /\b(GET|POST) \/|\/api\/v1|Authorization/;
    expect(shown.filter(({ after }) => http.test(after))).toEqual([]);
    const commands = new Set(
      shown.flatMap(({ before, after }) =>
        (after.match(/(?<=["“])deck [^"”]+/g) ?? []).filter((line) => !before.includes(line)),
      ),
    );
    expect(commands.size).toBeGreaterThan(30);
    for (const line of commands) if (!line.includes('${')) await paste(line);
  });

  test('the command of every next step works', async () => {
    const steps = [
      ...Object.entries(operationHelp).map(([operation, { example: input }]) => ({
        kind: 'operation',
        operation,
        input,
      })),
      ...['resume', 'pause', 'cancel'].map((action) => ({ kind: 'run', action, runId: 'r1' })),
      { kind: 'wait', runId: 'r1' },
      { kind: 'operation', operation: 'start', input: {}, obstacles: [{ isUrgent: true }] },
    ];
    for (const step of steps) await paste(shortest(commandOf(step as never, NAME) ?? ''));
  });

  test('each builder gives a command that the parser accepts, and that accepts no hazard', async () => {
    const values: Record<keyof typeof deckCommand, unknown[][]> = {
      operation: Object.entries(operationHelp).map(([operation, { example: input }]) => [
        { operation, input },
        NAME,
      ]),
      example: [[{ operation: 'rescan' }, NAME]],
      resume: [['r1'], ['r1', '--yes']],
      leaveMaintenance: [[NAME], [NAME, '--yes']],
      waive: [[NAME, 'recovery']],
      run: ['show', 'wait', 'pause', 'cancel', 'abandon'].map((verb) => [verb, 'r1']),
      request: ['approve', 'withdraw'].map((verb) => [verb, 'q1', NAME]),
      onCluster: ['status', 'start', 'rollback', 'backups create', 'backups list', 'requests list'].map(
        (name) => [name, NAME],
      ),
      firstBackup: [[NAME, '/a b']],
      logs: [[NAME, 'datanode1']],
      apply: [['my cluster.yaml']],
      pullConfig: [['my dir', NAME]],
      compareConfig: [[NAME, 'prod']],
      takeOver: [['[::1]:2222', NAME]],
      changeAddress: [[NAME, '10.0.0.1', '10.0.0.9']],
      grantReading: [[NAME, 'eve']],
      resetPassword: [[NAME]],
      help: [['config', 'apply']],
    };
    for (const [name, build] of Object.entries(deckCommand))
      for (const each of values[name]) {
        await paste(build(...each));
        expect(build(...each)).not.toMatch(/--(accept|confirm)/);
      }
  });

  const sources = sourcesExcept(/\.test\.|testing\/|generated|cli\/(commands|help|completion)\//);

  test('nothing else puts a value into a command', () => {
    const building = new RegExp(`\\bdeck (${firstWords.join('|')})\\b[^"”\`\\n:：]*\\$\\{|\\['deck',`);
    expect(
      sources
        .filter(({ source }) => building.test(source))
        .map(({ file }) => file)
        .sort(),
    ).toEqual([
      // It shortens a command that the builder has made.
      'cli/advice/shortest.ts',
      // It shows a wait's risk, so it is that wait's review.
      'cli/client/waits.ts',
      'core/commands/deck-command.ts',
    ]);
  });

  test('a command that a text spells out exists, and so do its flags and its operation', () => {
    const spelled = sources.flatMap(({ source }) =>
      [...source.matchAll(/(?<=["“]|[:：] ?)deck [a-z][\w =./-]*/g)].map(([line]) => line.trim()),
    );
    expect(spelled.length).toBeGreaterThan(50);
    for (const line of new Set(spelled)) {
      const { words, flags } = readArguments(line.split(' ').slice(1));
      const { command } = findCommand(words) ?? findCommand([...words, 'list']) ?? {};
      expect(command, line).toBeDefined();
      expect(flagsOf(command), line).toEqual(expect.arrayContaining(Object.keys(flags)));
      if (words[0] === 'run' && /^[a-z]/.test(words[1] ?? ''))
        expect(operationHelp, line).toHaveProperty([words[1]]);
    }
  });
});

test.each([
  ['run start --cluster lab --yes --wait', 'start lab'],
  [
    'run start --cluster lab --set aliases=a,b --set startAgents=true --yes --wait --override-freeze Outage',
    'start lab a b --override-freeze Outage',
  ],
  ["run upgrade-rollback --cluster 'a --yes' --yes --wait", "rollback 'a --yes'"],
  [
    'run upgrade-rollback --cluster lab --set keepMetadata=false --wait',
    'run upgrade-rollback --cluster lab --set keepMetadata=false --interactive --wait',
  ],
  [
    'run destroy-finalize --cluster old --yes --wait',
    'run destroy-finalize --cluster old --interactive --wait',
  ],
  ['runs resume r1 --wait', 'runs resume r1 --interactive --wait'],
  ['requests withdraw q1 --cluster lab', 'requests withdraw q1 --cluster lab'],
])('deck %s is shown in a form that asks', (long, asking) => {
  expect(shortest(`deck ${long}`)).toBe(`deck ${asking}`);
});

const rescan: Remedy = {
  en: 'Choose “Scan again…” on the cluster’s Overview.',
  zh: '请在集群的概览页选择“重新扫描…”。',
  targets: ['operation rescan', 'page hosts'],
};

test('the commands that act follow the unchanged text, except with --json', () => {
  const shown = (json: boolean, locale: 'en' | 'zh') =>
    new Output(json, locale, { cluster: 'lab' }).t(rescan);
  const command = 'deck run rescan --cluster lab --interactive --wait';
  expect(shown(false, 'en')).toBe(`${rescan.en} On the command line: "${command}".`);
  expect(shown(false, 'zh')).toBe(`${rescan.zh}对应的命令：“${command}”。`);
  expect(shown(true, 'en')).toBe(rescan.en);
});

test('targets reach the command line through the API’s schema', () => {
  const error = { code: 'X', text: plain, remedy: { ...rescan, otherCluster: true } };
  const received = JSON.parse(JSON.stringify(Problem.parse(forScripts(error))));
  expect(received.remedy).toEqual({ ...error.remedy, targets: ['operation rescan', 'GET /hosts'] });
  expect(new Output(false, 'en', { cluster: 'lab' }).describe(received)).toContain(
    'rescan --cluster CLUSTER',
  );
});

test('the advice about an open upgrade offers the rollback', () => {
  const [open = plain] = texts.filter(({ en }) => en.includes('make the earlier upgrade permanent'));
  for (const locale of ['en', 'zh'] as const)
    expect(advise(open, locale, { cluster: 'lab' })).toContain('deck rollback lab');
});

test('only `otherCluster` keeps the cluster out of a command, whatever the words', () => {
  const worded = { ...rescan, en: 'Check each server, then scan that cluster.' };
  expect(advise(worded, 'en', { cluster: 'lab' })).toContain('--cluster lab');
  const marked = joinTexts(plain, { ...rescan, otherCluster: true });
  expect(advise(marked, 'en', { cluster: 'lab' })).toContain('--cluster CLUSTER');
});

test('no remedy that speaks of another cluster gets a command for this one', () => {
  const other = /\b(that|other|another|existing) (cluster|server|one)\b|Overview of |has moved/;
  const speaking = texts.filter(({ en, targets }) => targets?.length && other.test(en));
  expect(speaking.length).toBeGreaterThan(8);
  const naming = speaking.filter((text) => advise(text, 'en', { cluster: 'this-one' }).includes('this-one'));
  expect(
    naming.map(({ en }) => en),
    'add `otherCluster: true` after `targets`',
    // This one repairs the current cluster.
  ).toEqual([expect.stringMatching(/^Check \.deck\.json/)]);
});
