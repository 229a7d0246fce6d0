// The order of tests under a time budget: what is cut off is far from recent work, and has passed most recently.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { textOf } from '../own-files.mjs';
import { digest, root } from '../prepare.mjs';

/** @import { TestFile } from './select.mjs' */
/**
 * @typedef {{ file: string, at: number }} Change
 * @typedef {{ commit: string, changed: Change[], lastPass?: (test: TestFile) => number }} History
 */

const RECENT_COMMITS = 20;

/** @param {string[]} args */
const git = (...args) =>
  spawnSync('git', ['-c', 'safe.directory=*', ...args], { cwd: root, encoding: 'utf8' }).stdout;

/** @returns {History} */
export function recentHistory() {
  const uncommitted = `${Date.now() / 1000}\n${git('diff', '--name-only', 'HEAD')}`;
  const commits = git('log', `-${RECENT_COMMITS}`, '--name-only', '--format=%x00%ct').split('\0');
  const changed = [uncommitted, ...commits].flatMap((text) => {
    const [seconds, ...files] = text.split('\n').filter(Boolean);
    return files.map((file) => ({ file, at: Number(seconds) * 1000 }));
  });
  return { commit: git('rev-parse', 'HEAD'), changed };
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
  /** @type {(test: TestFile) => string[]} A wide change must not fill the budget again once its tests have passed. */
  const untested = (test) =>
    changed.flatMap(({ file, at }) => (at > lastPass(test) && !file.endsWith('.md') ? file : []));
  const shuffled = tests.toSorted((a, b) => digest([commit, a.file]).localeCompare(digest([commit, b.file])));
  const near = shuffled.filter((test) => isNear(test.file, untested(test)));
  return [near, shuffled.filter((test) => !near.includes(test))].flatMap((part) =>
    [...new Set(part.map(lastPass))]
      .sort((a, b) => a - b)
      .map((at) => part.filter((test) => lastPass(test) === at)),
  );
}
