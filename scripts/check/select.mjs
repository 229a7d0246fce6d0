// Chooses the test files of a check, and works out how each one runs.
import path from 'node:path';
import { textOf } from '../own-files.mjs';
import { runsOnShipped } from '../shipped-node.mjs';
import { CORE_FILES } from './core.mjs';
import { parseDeclaration } from './declaration.mjs';
import { shardOf } from './shard.mjs';

/**
 * Files with the same set-up can share a sandbox and a process.
 * @typedef {object} Setup
 * @property {'verify' | 'unit' | 'integration' | 'e2e'} layer
 * @property {number} hosts
 * @property {boolean} [docker]
 * @property {string} [kind]
 * @property {string} [version]
 * @property {boolean} [isolated] each file gets its own modules, because it mocks some or simulates a browser
 * @property {'postgresql' | 'shipped-node'} [variant] a second run, with this program
 * @property {boolean} [onShippedNode] it runs on the Node.js of the release, if that is installed
 * @property {string} [suite] the folder of a long suite
 * @property {string} [title] only cases that match this pattern run
 *
 * @typedef {object} TestFile
 * @property {string} file
 * @property {Setup} setup
 * @property {string[]} programs
 * @property {boolean} quick it is part of the quick check, which no budget cuts short
 * @property {boolean} core it is part of the core, which includes the quick check
 */

export const BUILD_CHECK = 'scripts/build-check.mjs';
export const ARCHIVE_TEST = 'e2e/archive.spec.ts';
const DEFAULT_HOSTS = 3;

/** @type {[RegExp, Setup['layer']][]} The first match counts. */
const LAYERS = [
  [/^scripts\/verify\.mjs$/, 'verify'],
  [/\.int\.test\.ts$|^e2e\/cancelled-runs\/.*\.walk\.ts$/, 'integration'],
  [/^(lib|e2e|scripts|server)\/.*\.test\.ts$|^e2e\/.*\.test\.tsx$/, 'unit'],
  [/^e2e\/.*\.(spec|walk)\.ts$|^scripts\/build-check\.mjs$/, 'e2e'],
];
/** The quick check has these beside verify and the unit tests. */
const QUICK = /^(app\/access|e2e\/compatibility\/|e2e\/journey\.spec\.ts|scripts\/build-check\.mjs)/;
const ALSO_ON_POSTGRESQL =
  /^(e2e\/compatibility\/.*|lib\/(runs\/(active|engine|log|pause-request)|identity\/auth\/sign-in|alerts\/alerts|audit-search\/export|monitoring\/status\/history))\.int\.test\.ts$/;

/** @type {(file: string, folder: string) => boolean} */
const isUnder = (file, folder) => folder === '' || `${file}/`.startsWith(`${folder}/`);
const usesPostgresql = () => process.env.DECK_TEST_DATABASE === 'postgresql';

/**
 * Returns nothing if the file has no test to run.
 * @param {string} file
 * @param {string[]} paths
 * @returns {TestFile[]}
 */
function asTest(file, paths) {
  const layer = LAYERS.find(([pattern]) => pattern.test(file))?.[1];
  if (!layer && /\.(test|spec)\.[cm]?[jt]sx?$/.test(file))
    throw new Error(`No test runner takes ${file}. See vitest.config.ts and playwright.config.ts.`);
  if (!layer) return [];
  const text = textOf(file);
  const isLight = layer === 'verify' || layer === 'unit' || file === BUILD_CHECK;
  const {
    hosts = isLight ? 0 : DEFAULT_HOSTS,
    docker,
    kind,
    version,
    programs,
    short,
    outsideCore,
  } = parseDeclaration(file, text);
  const suite = file.endsWith('.walk.ts') ? path.dirname(file) : undefined;
  const runsInFull = !suite || paths.some((each) => each === suite || each === file);
  if (!runsInFull && !short) return [];

  const quick = paths.length === 0 && (isLight || QUICK.test(file));
  if (hosts > 0) programs.push('sandbox');
  // The journey shows no Chinese page, so the quick check installs no fonts.
  if (layer === 'e2e' && !isLight) programs.push('chromium', ...(QUICK.test(file) ? [] : ['fonts']));
  if (usesPostgresql()) programs.push('postgresql');
  const isolated = /^(vi\.mock\(|\/\/ @vitest-environment )/m.test(text);
  const title = runsInFull ? undefined : short;
  // The quick check covers the Node.js that started it, which may be the oldest that Deck supports.
  const onShippedNode = !isLight && !QUICK.test(file);
  return [
    {
      file,
      quick,
      core: isLight || QUICK.test(file) || CORE_FILES.includes(file) || (hosts === 0 && !outsideCore),
      programs,
      setup: { layer, hosts, docker, kind, version, isolated, onShippedNode, suite, title },
    },
  ];
}

/**
 * @param {TestFile} test
 * @returns {Setup['variant']}
 */
function variantOf({ file, setup }) {
  if (setup.layer === 'unit' && !runsOnShipped) return 'shipped-node';
  return ALSO_ON_POSTGRESQL.test(file) && !usesPostgresql() ? 'postgresql' : undefined;
}

/**
 * @param {TestFile} test
 * @returns {TestFile[]}
 */
function withVariant(test) {
  const { file, setup, programs } = test;
  const variant = variantOf(test);
  if (!variant) return [test];
  return [
    test,
    {
      file,
      quick: false,
      core: false,
      programs: [...programs, variant],
      setup: { ...setup, variant, onShippedNode: true },
    },
  ];
}

/**
 * Throws if a path has no tests, or the core lacks a file.
 * @param {string[]} files all files of the repository
 * @param {import('./options.mjs').Options} options
 * @returns {TestFile[]}
 */
export function selectTests(files, { paths, core, all, only, shard }) {
  const lost = core && CORE_FILES.find((file) => !files.includes(file));
  if (lost) throw new Error(`The core needs ${lost}, which does not exist. Update scripts/check/core.mjs.`);
  const onlyCore = core && !all;
  const tests = files
    .filter((file) => paths.length === 0 || paths.some((each) => isUnder(file, each)))
    .flatMap((file) => asTest(file, paths))
    .filter((test) => (!only || only.includes(test.setup.layer)) && (!onlyCore || test.core));
  const empty = paths.find((each) => !tests.some(({ file }) => isUnder(file, each)));
  if (empty !== undefined)
    throw new Error(
      `There are no ${onlyCore ? 'core ' : ''}${only ? `${only.join(' or ')} ` : ''}tests under ${empty}.`,
    );
  const chosen = all
    ? tests.flatMap(withVariant)
    : tests.filter(({ quick }) => quick || core || only || paths.length > 0);
  return shard ? shardOf(chosen, shard) : chosen;
}
