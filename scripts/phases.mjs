// The phases of `npm test`. Some run side by side: each worker takes the first of the list whose needs are met.
import { readFileSync } from 'node:fs';
import { findWeed, HOW_TO_GET_WEED } from './seaweedfs.mjs';
import { findShippedNode, HOW_TO_GET_NODE, runsOnShipped, SHIPPED_MAJOR } from './shipped-node.mjs';

/** A file that mocks a module needs a process of its own. */
const mocks = (file) => /^vi\.mock\(/m.test(readFileSync(file, 'utf8'));
const needsS3 = (file) => /\bseaweedFs\(/.test(readFileSync(file, 'utf8'));
/** Sockets, streams and timeouts are where versions of Node.js differ. */
const dependsOnNode = (file) =>
  /from 'node:(?:https?|net|tls|dgram|stream[/\w]*)'|AbortSignal|\blisten\(/.test(readFileSync(file, 'utf8'));
const node = process.execPath;
const hosts = (count) => ['bash', 'e2e/sandbox/sandbox.sh', 'with', String(count), '--'];
const sandbox = hosts(3);
const reporter = './scripts/reporter.mjs';

const step = (...words) => [node, 'scripts/step.mjs', ...words];
const vitest = (project, files, program = node) => [
  ...[program, 'node_modules/vitest/vitest.mjs', 'run', '--project', project],
  ...(files.some(mocks) ? [] : ['--no-isolate']),
  '--maxWorkers=1',
  // With the cache, file order would depend on the timings of earlier runs.
  ...['--no-cache', '--reporter=default', `--reporter=${reporter}`, ...files],
];

const browser = (files, output) => [
  ...[node, 'node_modules/@playwright/test/cli.js', 'test'],
  ...[`--reporter=list,${reporter}`, `--output=${output}`, ...files],
];
/** Container tests need only one host, which starts with its container engine. */
const containers = ['env', 'SANDBOX_ENGINE=docker', ...hosts(1)];

const UNIT = /^(lib|e2e|scripts|server)\/.*(?<!\.int)\.test\.ts$/;
/** The unit tests' second run, on the version that started the check. */
const SECOND_NODE = `node ${process.versions.node.split('.')[0]}`;

/** Test suites: their files, their prerequisites and the command that runs some of their files. Each suite that needs hosts gets its own. */
const SUITES = [
  {
    suite: 'integration',
    has: /(?<!\.engine)\.int\.test\.ts$/,
    needs: ['client', 'debian'],
    command: (files) => [...sandbox, ...vitest('integration', files)],
  },
  {
    suite: 'postgresql',
    takes: () => process.env.DECK_TEST_DATABASE !== 'postgresql',
    has: /^lib\/(runs\/(active|engine|log|pause-request)|identity\/auth\/sign-in|alerts\/alerts|platform\/audit\/export|monitoring\/status\/history)\.int\.test\.ts$/,
    needs: ['client', 'debian'],
    part: 'integration',
    command: (files) => ['env', 'DECK_TEST_DATABASE=postgresql', ...sandbox, ...vitest('integration', files)],
  },
  {
    suite: 'containers',
    has: /\.engine\.int\.test\.ts$/,
    needs: ['client', 'debian'],
    part: 'integration',
    command: (files) => [...containers, ...vitest('integration', files)],
  },
  {
    suite: 'unit',
    has: UNIT,
    needs: ['client', 'debian', 'node'],
    command: (files) => vitest('unit', files, findShippedNode()),
  },
  {
    suite: SECOND_NODE,
    has: UNIT,
    takes: (file, all) => !runsOnShipped && (all || dependsOnNode(file)),
    needs: ['client', 'debian', 'node'],
    part: 'unit',
    command: (files) => vitest('unit', files),
  },
  {
    suite: 'e2e',
    has: /^e2e\/[^/]+(?<!\.engine)\.spec\.ts$/,
    needs: ['build', 'debian'],
    command: (files, output) => [
      ...(files.includes('e2e/cluster-file.spec.ts') ? hosts(6) : sandbox),
      ...browser(files, output),
    ],
  },
  {
    suite: 'e2e containers',
    has: /^e2e\/[^/]+\.engine\.spec\.ts$/,
    needs: ['build', 'debian'],
    part: 'e2e',
    command: (files, output) => [...containers, ...browser(files, output)],
  },
];

/** Long walks through faults, launchers, versions and whole tasks, and slow tests of the test tools. Only `npm test -- --all` runs them. */
const SLOW = [
  'e2e/production.int.test.ts',
  'e2e/hand-built/hand-built.int.test.ts',
  'lib/cluster/rollout/unknown-launchers.int.test.ts',
  'e2e/upgrade-faults/cells.int.test.ts',
  'lib/operations/nodes/unfinished-change.int.test.ts',
  'lib/operations/plugins/plugins.int.test.ts',
  'lib/cluster/rollout/mixed-launchers.int.test.ts',
  'lib/cluster/rollout/starts.int.test.ts',
  'lib/operations/nodes/by-hand.int.test.ts',
  'e2e/config-encodings.spec.ts',
  'e2e/standalone-move.spec.ts',
  'e2e/standalone-take-over.spec.ts',
  'e2e/real/real.int.test.ts',
  'e2e/backup-model/backup-model.int.test.ts',
  'e2e/sandbox/hosts/hosts.int.test.ts',
  'e2e/simulator/licences.int.test.ts',
  'e2e/simulator/refusals.int.test.ts',
  'e2e/simulator/workloads.int.test.ts',
  'lib/cluster/rollout/launchers.int.test.ts',
  'lib/operations/nodes/high-availability.int.test.ts',
  'lib/protocols/dolphindb/versions.int.test.ts',
  'e2e/backup.spec.ts',
  'e2e/cluster-file.spec.ts',
  'e2e/cluster-file.engine.spec.ts',
  'lib/entry/api/running-cluster.int.test.ts',
  'lib/entry/cli/client/take-over.int.test.ts',
  'e2e/failures.spec.ts',
  'e2e/grow.spec.ts',
  'e2e/health.spec.ts',
  'e2e/licence.spec.ts',
  'e2e/resilience.spec.ts',
  'e2e/setup.spec.ts',
  'e2e/standalone.spec.ts',
  'e2e/upgrade.spec.ts',
];

/** Durations of the files that take 20 seconds or more while other workers run. Every check's reports contain these timings. */
const SECONDS = JSON.parse(readFileSync(new URL('test-seconds.json', import.meta.url), 'utf8'));
const USUAL = { unit: 0.6, integration: 5, postgresql: 5, containers: 20, e2e: 20, 'e2e containers': 20 };
/** Target duration of a part. Every part that needs hosts boots its own. */
const PART_SECONDS = 420;

/** Splits files into parts of similar duration, longest first, so that all workers finish at about the same time. */
function partsOf({ suite, has, takes = () => true, part = suite, ...rest }, files, all) {
  const secondsOf = (file) => SECONDS[file] ?? USUAL[suite] ?? USUAL.unit;
  const parts = [];
  const own = files.filter((name) => has.test(name) && takes(name, all));
  for (const file of own.sort((a, b) => secondsOf(b) - secondsOf(a))) {
    const seconds = secondsOf(file);
    const open = parts.find(
      (each) => mocks(each.files[0]) === mocks(file) && each.seconds + seconds <= PART_SECONDS,
    );
    if (open) Object.assign(open, { seconds: open.seconds + seconds, files: [...open.files, file] });
    else parts.push({ seconds, files: [file] });
  }
  return parts.map((each, at) => ({
    ...rest,
    ...each,
    suite,
    only: [part],
    needs: [...rest.needs, ...(each.files.some(needsS3) ? ['seaweedfs'] : [])],
    name: `${suite} ${at + 1}`,
  }));
}

/**
 * Returns the files of a phase that cannot run on this machine, and a note on how to enable them. Call it once the
 * phase's needs are met.
 */
export function skippedIn({ suite, files }, weed = findWeed, shipped = findShippedNode) {
  if (suite === SECOND_NODE && !shipped())
    return {
      files,
      note: `the unit tests ran on one version of Node.js only, not on ${SHIPPED_MAJOR}. ${HOW_TO_GET_NODE}`,
    };
  const s3 = files.filter(needsS3);
  if (s3.length === 0 || weed()) return { files: [] };
  return { files: s3, note: `the S3 tests in ${s3.join(', ')}. ${HOW_TO_GET_WEED}` };
}

/**
 * Returns the phases that run these test files, in order.
 * - `only`: the `--only` values that select the phase.
 * - `needs`: the phases that it depends on.
 * - `files`: the tests that it must report on.
 * @param {string[]} own
 * @param {{ all?: boolean, strict?: boolean, part?: string }} options the flags of `npm test`
 */
export function phases(own, { all = false, strict = false, part } = {}) {
  const optional = strict ? [] : ['--optional'];
  const files = own.filter((file) => all || !SLOW.includes(file));
  const tests = SUITES.flatMap((suite) => partsOf(suite, files, all)).sort((a, b) => b.seconds - a.seconds);
  const chosen = [
    { name: 'packages', only: ['verify', 'unit', 'integration', 'e2e'], command: () => step('packages') },
    {
      name: 'client',
      only: ['verify', 'unit', 'integration', 'e2e'],
      needs: ['packages'],
      command: () => step('client'),
    },
    { name: 'debian', only: ['unit', 'integration', 'e2e'], command: () => step('debian') },
    // `npm ci` would delete it, so it comes afterwards.
    {
      name: 'seaweedfs',
      only: ['integration', 'e2e'],
      needs: ['packages'],
      command: () => step('seaweedfs', ...optional),
    },
    // Two micromamba processes would compete for one package cache.
    {
      name: 'node',
      only: ['unit'],
      needs: ['packages', 'seaweedfs'],
      command: () => step('node', ...optional),
    },
    { name: 'build', only: ['e2e'], needs: ['client'], command: () => step('build') },
    {
      name: 'verify',
      only: ['verify'],
      needs: ['client'],
      command: () => [node, 'scripts/verify.mjs'],
    },
    { name: 'build check', only: [], needs: ['build'], command: () => [node, 'scripts/build-check.mjs'] },
    ...tests,
  ].filter(({ only }) => !part || only.includes(part));
  const isChosen = (name) => chosen.some((phase) => phase.name === name);
  return chosen.map(({ needs = [], ...phase }) => ({ files: [], ...phase, needs: needs.filter(isChosen) }));
}
