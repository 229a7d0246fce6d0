// The order of tests under a time budget: what is cut off is far from recent work, and has passed most recently.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { textOf } from '../own-files.mjs';
import { digest, root } from '../prepare.mjs';

/** @import { TestFile } from './select.mjs' */
/** @typedef {{ commit: string, changed: string[], lastPass?: (test: TestFile) => number }} History */

const RECENT_COMMITS = 20;

/** @param {string[]} args */
const git = (...args) =>
  spawnSync('git', ['-c', 'safe.directory=*', ...args], { cwd: root, encoding: 'utf8' }).stdout;

/** @returns {History} */
export function recentHistory() {
  const names =
    git('diff', '--name-only', 'HEAD') + git('log', `-${RECENT_COMMITS}`, '--name-only', '--format=');
  return { commit: git('rev-parse', 'HEAD'), changed: [...new Set(names.split('\n').filter(Boolean))] };
}

/**
 * A test is near a changed file if it is that file, imports it or is in its folder. Browser tests all share one
 * folder, so their name must match one of the file's folders instead.
 * @param {string} file
 * @param {string[]} changed
 */
function isNear(file, changed) {
  const folder = path.dirname(file);
  const imported = [...textOf(file).matchAll(/from '([@.][^']*?)(?:\.\w+)?'/g)].map(([, target = '']) =>
    target.startsWith('@/') ? target.slice(2) : path.join(folder, target),
  );
  const [name] = path.basename(file).split('.');
  /** @type {(each: string) => boolean} */
  const sharesSubject = (each) =>
    folder === 'e2e'
      ? path
          .dirname(each)
          .split('/')
          .some((word) => `-${name}-`.includes(`-${word}-`) || word.startsWith(`${name}`))
      : isInside(each, folder);
  return changed.some(
    (each) => each === file || imported.includes(each.replace(/\.\w+$/, '')) || sharesSubject(each),
  );
}

/** @type {(file: string, folder: string) => boolean} */
const isInside = (file, folder) => file.startsWith(`${folder}/`);

/**
 * Returns groups of tests: those near recent changes, and then the rest. Both begin with the tests that have gone
 * longest without a pass. The commit decides the order within a group.
 * @param {TestFile[]} tests
 * @param {History} history
 * @returns {TestFile[][]}
 */
export function byRisk(tests, { commit, changed, lastPass = () => 0 }) {
  const code = changed.filter((file) => !file.endsWith('.md'));
  const shuffled = tests.toSorted((a, b) => digest([commit, a.file]).localeCompare(digest([commit, b.file])));
  const near = shuffled.filter(({ file }) => isNear(file, code));
  return [near, shuffled.filter((test) => !near.includes(test))].flatMap((part) =>
    [...new Set(part.map(lastPass))]
      .sort((a, b) => a - b)
      .map((at) => part.filter((test) => lastPass(test) === at)),
  );
}
