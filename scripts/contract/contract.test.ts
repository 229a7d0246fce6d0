import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { featureNames, features } from '@/lib/cluster/compatibility/features';
import { parameter } from '@/lib/core/config/catalogue';
import { metricNames } from '@/lib/core/dolphindb/perf-columns';
import { capabilities, capabilityOf } from '@/lib/protocols/dolphindb/capabilities';
import { functionsByCost, priceScript } from '@/lib/protocols/dolphindb/costs';
import { onlineSettings } from '@/lib/protocols/dolphindb/online-settings';
import { SECRET_FUNCTIONS } from '@/lib/protocols/dolphindb/secret-requests';
import { arityOf } from '@/lib/protocols/dolphindb/signature';
import parameters from '../../lib/core/config/parameters.json';
import {
  computedCalls,
  correctedSignatures,
  languageFunctions,
  undocumentedColumns,
  undocumentedFunctions,
} from './exceptions';
import { type Call, scan } from './scan';

const reference: Record<
  string,
  { markdown: string; signatures?: { full: string; parameters?: { name: string }[] }[] }
> = JSON.parse(readFileSync('node_modules/dolphindb/docs.en.json', 'utf8'));
const sources = ['lib', 'app']
  .flatMap((dir) => readdirSync(dir, { recursive: true }).map((name) => `${dir}/${name}`))
  .filter(
    (file) =>
      file.endsWith('.ts') &&
      !/\.test\.ts$|\/(testing|fixtures|generated)\/|^lib\/protocols\/ssh\//.test(file),
  )
  // Its programs are in Python, Java and other languages, and Deck never runs them.
  .filter((file) => file !== 'lib/core/clients/snippets.ts')
  .map((file) => ({ file, source: readFileSync(file, 'utf8') }))
  .filter(({ source }) =>
    /\.(call|run)\(|dolphindb\/|DdbSession|\bfrom (get|load)\w+\(|\brecords\(/.test(source),
  );

const mentions = (name: string, word: string) =>
  new RegExp(`\\b${word}\\b`).test(reference[name]?.markdown.replaceAll('\\_', '_') ?? '');
const columnsOf = (name: string) =>
  Object.keys({
    ...capabilityOf(name)?.columns,
    ...capabilityOf(name)?.optional,
    ...capabilityOf(name)?.occasional,
  });
const knownColumns = new Set([
  'DB_OWNER_allowed',
  ...Object.keys(capabilities)
    .flatMap(columnsOf)
    .flatMap((each) => each.split('|')),
]);
const countsOf = (name: string) => [
  ...(capabilityOf(name)?.args ?? []),
  ...Object.keys(capabilityOf(name)?.newerArgs ?? {}).map(Number),
];

function againstReference(name: string, counts: number[]): string[] {
  if (name in undocumentedFunctions) return [];
  const signatures = correctedSignatures[name]
    ? [correctedSignatures[name]]
    : reference[name]?.signatures?.map(({ full }) => full);
  if (!signatures) return [`${name} is not in DolphinDB's reference`];
  return counts
    .filter((count) => !signatures.map(arityOf).some(({ min, max }) => min <= count && count <= max))
    .map((count) => `${name} is called with ${count} arguments, but the reference says ${signatures[0]}`);
}

function callProblems({ name = '', counts = [] }: Call, inScript: boolean): string[] {
  if (inScript && languageFunctions.includes(name)) return againstReference(name, counts);
  if (!capabilityOf(name)) return [`${name} has no entry in lib/protocols/dolphindb/capabilities.ts`];
  return counts
    .filter((count) => !countsOf(name).includes(count))
    .map(
      (count) =>
        `${name} is called with ${count} arguments, which lib/protocols/dolphindb/capabilities.ts does not list`,
    );
}

/** Returns the calls of a file, and what the capability table does not cover. */
function check(file: string, source: string) {
  const { calls, scriptCalls, columns } = scan(source);
  const computed = calls.filter(({ name, counts }) => !name || !counts);
  const declared = computedCalls[file] ?? [];
  const direct = [...calls.filter((call) => !computed.includes(call)), ...declared.flat()];
  const problems = [
    ...(computed.length === declared.length
      ? []
      : ['computed calls must be listed in scripts/contract/exceptions.ts']),
    ...direct.flatMap((call) => callProblems(call, false)),
    ...scriptCalls.flatMap((call) => callProblems(call, true)),
    ...columns
      .filter((name) => !knownColumns.has(name))
      .map((name) => `column ${name} is not in lib/protocols/dolphindb/capabilities.ts`),
  ];
  return {
    names: [...direct, ...scriptCalls].map(({ name }) => name),
    problems: problems.map((text) => `${file}: ${text}`),
  };
}

describe('Deck’s use of DolphinDB functions', () => {
  const checked = sources.map(({ file, source }) => check(file, source));

  test('is fully covered by the capability table', () => {
    expect([...new Set(checked.flatMap(({ problems }) => problems))]).toEqual([]);
  });

  test('includes every entry in the table, and every entry belongs to a feature', () => {
    const called = new Set(checked.flatMap(({ names }) => names));
    const needed = new Set<string>(featureNames.flatMap((name) => features[name].functions));
    expect(Object.keys(capabilities).filter((name) => !called.has(name) || !needed.has(name))).toEqual([]);
  });

  test('declares one cost for each entry in lib/protocols/dolphindb/costs.ts', () => {
    expect(Object.values(functionsByCost).flat().sort()).toEqual(Object.keys(capabilities).sort());
  });

  test('leaves the choice of the worker to the session', () => {
    expect(
      sources.filter(({ source }) => /\burgent: (true|false)/.test(source)).map(({ file }) => file),
    ).toEqual([]);
  });

  test.each([
    ['select top 1 * from getClusterChunksStatus() where now() > 0', 'scan'],
    ['getTabletsMeta("/a(1)/%", "t", true, -1)', 'scan'],
    ['getChunksMeta(top=-1)', 'scan'],
    ['getChunksMeta(top=500000)', 'scan'],
    ['getTabletsMeta("/a\\")/%", "t", false, 256)', 'ordinary'],
    ['select * from getRecentJobs()', 'ordinary'],
    ['select count(*) from loadTable("getChunksMeta()", "t") where now() > 0', 'ordinary'],
    ['select count(*) from t', 'ordinary'],
    ['getRecentJobs(200)', 'constant'],
    ['if (size(jobs)) cancelConsoleJob(jobs)', 'constant'],
  ])('prices %s as %s', (script, cost) => {
    expect(priceScript(script).cost).toBe(cost);
  });

  test.each([
    ["session.call('dropEverything')", 'dropEverything has no entry'],
    ["other.call('cancelJob', [id, true])", 'cancelJob is called with 2 arguments'],
    ['session.call(name, [])', 'computed calls'],
    ["session.call('cancelJob', [...ids])", 'computed calls'],
    ["const script = 'getNewThing(1)'; session.run(script)", 'getNewThing has no entry'],
    ['session.run(\'regexReplace(x, "a,b")\')', 'regexReplace is called with 2 arguments'],
    ["session.run('select colour from getConsoleJobs()')", 'column colour'],
    ["records(await session.run('getConsoleJobs()')).map((job) => job.colour)", 'column colour'],
    [
      "const rows = records(await session.run('getConsoleJobs()')); rows.map(({ colour }) => colour)",
      'column colour',
    ],
  ])('fails the contract check after adding %s', (source, problem) => {
    expect(check('lib/new.ts', source).problems).toEqual([expect.stringContaining(problem)]);
  });
});

describe('DolphinDB’s function reference', () => {
  test('lists every function in the capability table with matching argument counts', () => {
    expect(Object.keys(capabilities).flatMap((name) => againstReference(name, countsOf(name)))).toEqual([]);
  });

  test('mentions every result column that Deck reads, except those listed as undocumented', () => {
    const read = [
      ...Object.keys(capabilities).flatMap((name) =>
        columnsOf(name).map((column) => [name, column] as const),
      ),
      ...metricNames.map((column) => ['getClusterPerf', column] as const),
      ['getUserAccess', 'DB_OWNER_allowed'] as const,
    ];
    const absent = read.filter(
      ([name, column]) => !column.split('|').some((spelling) => mentions(name, spelling)),
    );
    expect(absent.map((pair) => pair.join('.'))).toEqual(Object.keys(undocumentedColumns));
  });

  test('shows a secret parameter in no function that Deck may call unencrypted', () => {
    const takesSecret = (name: string): boolean =>
      /\(.*(passw|pwd|secret|ticket|token)/i.test(reference[name]?.signatures?.[0]?.full ?? '');
    const unprotected = Object.keys(capabilities).filter(
      (name) => (takesSecret(name) || /ticket|token/i.test(name)) && !SECRET_FUNCTIONS.has(name),
    );
    // A login protects itself, and the others know tokens only by their ids.
    expect(unprotected).toEqual(['login', 'listAccessTokens', 'revokeAccessToken']);
  });

  test('has none of the functions that are listed as undocumented', () => {
    expect(
      Object.keys(undocumentedFunctions).filter((name) => name in reference || !capabilityOf(name)),
    ).toEqual([]);
  });

  test('documents how to change every setting that is marked as changeable online', () => {
    const online = parameters.map(({ name }) => name).filter((name) => parameter(name)?.onlineEffective);
    expect(online.filter((name) => !(name in onlineSettings) && !mentions('setDynamicConfig', name))).toEqual(
      [],
    );
    for (const [name, { setter }] of Object.entries(onlineSettings))
      expect(parameter(name)?.onlineFunction, name).toBe(setter);
  });

  test('shows each online setting as the last required argument of its own setter', () => {
    const all = Object.entries(onlineSettings);
    expect(new Set(all.map(([, { setter }]) => setter)).size).toBe(all.length);
    for (const [name, { setter, leading = [] }] of all)
      expect(arityOf(reference[setter]?.signatures?.[0]?.full ?? '').min, name).toBe(leading.length + 1);
  });
});
