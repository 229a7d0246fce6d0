import { readFileSync } from 'node:fs';
import { beforeEach, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { ownFiles } from '../own-files.mjs';
import { root } from '../prepare.mjs';
import { runsOnShipped } from '../shipped-node.mjs';
import { batchesOf, expectedSeconds } from './batches.mjs';
import { testCommand } from './commands.mjs';
import { parseDeclaration } from './declaration.mjs';
import { parseOptions } from './options.mjs';
import { selectTests } from './select.mjs';
import { shardOf } from './shard.mjs';

const own = ownFiles();
const select = (...args: string[]) => selectTests(own, parseOptions(args, root));
const filesOf = (tests) => [...new Set(tests.map(({ file }) => file))];
const commandsOf = (...args: string[]) =>
  batchesOf(select(...args)).map(({ setup, tests }) => testCommand(setup, filesOf(tests), 'out').join(' '));

beforeEach(() => {
  vi.stubEnv('DECK_TEST_DATABASE', '');
});

test('CI takes every test file and a case of three long suites, strictly and within 75 minutes', () => {
  const args = /^exec npm test --silent -- (.*) </m.exec(readFileSync('.ci/run', 'utf8'))[1].split(' ');
  const { core, resume, strict, budgetMs } = parseOptions(args, root);
  expect([core, resume, strict, budgetMs < 75 * 60_000]).toEqual([true, undefined, true, true]);
  const tests = batchesOf(select(...args), { commit: 'a', changed: [] }).flatMap((batch) => batch.tests);
  const files = filesOf(tests);
  expect(own.filter((file) => /\.(test|spec)\./.test(file) && !files.includes(file))).toEqual([]);
  expect(tests.flatMap(({ setup }) => (setup.title ? setup.suite : [])).sort()).toEqual([
    'e2e/cancelled-runs',
    'e2e/migrations',
    'e2e/standby',
  ]);
});

test('the GitHub workflow takes every test in shards, strictly and without a budget', () => {
  const { strategy, steps } = parse(readFileSync('.github/workflows/test.yml', 'utf8')).jobs.test;
  const { shard: shards } = strategy.matrix;
  const line = steps
    .find(({ run }) => run?.startsWith('npm test'))
    .run.replace(/\$\{\{ strategy.job-total }}/, shards.length);
  const parts = shards.map((at) =>
    parseOptions(
      line
        .replace(/\$\{\{ matrix.shard }}/, at)
        .split(' ')
        .slice(3),
      root,
    ),
  );
  expect(parts.filter(({ strict, resume, budgetMs }) => !strict || resume || budgetMs)).toEqual([]);
  const namesOf = (tests) => tests.map(({ file, setup }) => `${file} ${setup.variant}`).sort();
  expect(namesOf(parts.flatMap((part) => selectTests(own, part)))).toEqual(namesOf(select('--all')));
});

test('the quick check needs hosts only for the journey, and no server', () => {
  const tests = select();
  expect(filesOf(tests)).toEqual(
    expect.arrayContaining([
      'scripts/verify.mjs',
      'app/access.int.test.ts',
      'e2e/compatibility/released-data.int.test.ts',
      ...own.filter((file) => /(?<!\.int)\.test\.ts$/.test(file)),
    ]),
  );
  expect(filesOf(tests.filter(({ setup }) => setup.hosts > 0))).toEqual(['e2e/journey.spec.ts']);
  expect(new Set(tests.flatMap(({ programs }) => programs))).toEqual(
    new Set(['chromium', 'sandbox', 'openssl', 'perl', 'python', 'rsync', 'shellcheck', 'unzip']),
  );
});

test('each file runs in the sandbox that it declares', () => {
  const files = ['e2e/cluster-file.spec.ts', 'e2e/navigation.spec.ts', 'e2e/containers.engine.spec.ts'];
  expect(commandsOf(...files, 'server/tls.test.ts')).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/ENGINE= .* with 6 .*=out e2e\/cluster-file.spec.ts$/),
      expect.stringMatching(/ENGINE= .* with 3 .*=out e2e\/navigation.spec.ts$/),
      expect.stringMatching(/ENGINE=docker .* with 1 .*=out e2e\/containers.engine.spec.ts$/),
      expect.stringMatching(/^(?!.*sandbox.sh).*--project=unit .* server\/tls.test.ts$/),
    ]),
  );
});

test('a long suite runs in full only if a path names it', () => {
  const of = (path: string) => commandsOf(path).find((line) => line.includes('--config=e2e/migrations'));
  expect(of('e2e')).toContain('--grep=');
  expect(of('./e2e/migrations/')).not.toContain('--grep=');
});

test('--all repeats tests on PostgreSQL and on the Node.js of the release', () => {
  const variants = (file: string) => select('--all', file).flatMap(({ setup }) => setup.variant ?? []);
  expect(variants('lib/runs/engine.int.test.ts')).toEqual(['postgresql']);
  expect(variants('server/tls.test.ts')).toEqual(runsOnShipped ? [] : ['shipped-node']);
});

test('only the quick check stays on the Node.js that started it', () => {
  expect(select('--all').filter(({ quick, setup }) => quick === setup.onShippedNode)).toEqual([]);
});

test.each(['verify', 'unit', 'integration', 'e2e'])('--only %s takes that layer', (layer) => {
  expect(new Set(select('--only', layer).map(({ setup }) => setup.layer))).toEqual(new Set([layer]));
});

test.each([
  ['lib/run', 'no tests under lib/run'],
  ['server docs', 'no tests under docs'],
  ['--core e2e/tour.spec.ts', 'no core tests under'],
  ['--budget soon', 'minutes'],
  ['--only browser', 'one of'],
  ['--al', '--al'],
  ...['0/2', '3/2', '2', '1/0', '1.5/2', '1/99999999999'].map((each) => [`--shard ${each}`, 'I/N']),
])('npm test -- %s is rejected', (line, message) => {
  expect(() => select(...line.split(' '))).toThrow(message);
});

test.each([1, 2, 7])('%i shards hold each test once, and take about equally long', (count) => {
  const all = select('--all');
  const shards = Array.from({ length: count }, (_, at) => shardOf(all, { index: at + 1, count }));
  expect(shards.flat()).toHaveLength(all.length);
  expect(new Set(shards.flat()).size).toBe(all.length);
  const seconds = shards.map(expectedSeconds);
  expect(Math.max(...seconds) / Math.min(...seconds)).toBeLessThan(1.05);
  expect(select('--all', '--shard', `${count}/${count}`)).toEqual(shards.at(-1));
});

test('a file keeps its shard on a machine with another Node.js or another order of files', () => {
  const firstRuns = (tests) => tests.filter(({ setup }) => setup.variant !== 'shipped-node');
  const all = select('--all');
  const shard = { index: 2, count: 3 };
  expect(shardOf(firstRuns(all).reverse(), shard)).toEqual(firstRuns(shardOf(all, shard)));
});

test('each kind of host has a test outside the core, in its own sandbox and with time to build it', () => {
  const tests = select('--all').filter(({ setup }) => setup.kind);
  expect(tests.map(({ setup, core }) => [setup.kind, core]).sort()).toEqual([
    ['old', false],
    ['uutils', false],
  ]);
  for (const each of tests) {
    expect(testCommand(each.setup, [each.file], 'out')).toContain(`SANDBOX_KIND=${each.setup.kind}`);
    const plain = { ...each, setup: { ...each.setup, kind: undefined } };
    expect(expectedSeconds([each])).toBeGreaterThan(expectedSeconds([plain]));
  }
});

test('a misspelt declaration is rejected', () => {
  expect(() => parseDeclaration('a.spec.ts', '// @needs kind=centos')).toThrow('needs "kind=centos"');
  expect(() => parseDeclaration('a.spec.ts', '// @needs host=6')).toThrow('a.spec.ts needs "host=6"');
  for (const line of ['//@needs zip', '// @need zip', '/** @needs zip */'])
    expect(() => parseDeclaration('a.spec.ts', line)).toThrow('must spell');
});

test.each(['components/a.test.ts', 'lib/a.test.tsx', 'lib/a.spec.ts'])(
  '%s is rejected, because nothing would run it',
  (file) => {
    expect(() => selectTests([file], { paths: [] })).toThrow('No test runner');
  },
);

test('under a budget, the quick check and the core come first, then tests near the changes, then an order that the commit decides', () => {
  const tests = select('--all');
  const changed = ['lib/monitoring/streams/read.ts', 'lib/runs/README.md'].map((file) => ({ file, at: 1 }));
  const order = (commit: string) => batchesOf(tests, { commit, changed }).flatMap((batch) => batch.tests);
  const quick = select().length;
  const first = order('a');
  expect(first.findLastIndex((each) => each.quick)).toBe(quick - 1);
  const core = select('--core').length;
  expect(first.findLastIndex((each) => each.core)).toBe(core - 1);
  const next = filesOf(first.slice(core, core + 20));
  expect(next).toContain('lib/monitoring/streams/streams.int.test.ts');
  expect(next).toContain('e2e/streams.spec.ts');
  expect(order('a')).toEqual(first);
  expect(order('b').slice(-20)).not.toEqual(first.slice(-20));
});

test('checks that each reach a third of the rest cover all of it in three turns, and then begin again', () => {
  const tests = select('--all').filter(({ core }) => !core);
  const passes = new Map();
  const lastPass = (each) => passes.get(each) ?? 0;
  const order = (commit: string, changed = []) =>
    batchesOf(tests, { commit, changed, lastPass }).flatMap((batch) => batch.tests);
  for (const turn of [1, 2, 3])
    for (const each of order(`commit ${turn}`).slice(0, Math.ceil(tests.length / 3))) passes.set(each, turn);
  expect(passes.size).toBe(tests.length);
  const turns = order('next').map(lastPass);
  expect(turns).toEqual(turns.toSorted());
  const changed = tests.find(({ file }) => file === 'e2e/tour.spec.ts');
  passes.set(changed, 4);
  expect(order('next', [{ file: changed.file, at: 5 }])[0]).toBe(changed);
  expect(order('next', [{ file: changed.file, at: 3 }]).at(-1)).toBe(changed);
});
