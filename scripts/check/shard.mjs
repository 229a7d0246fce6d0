// Divides a check between several machines or runs.
import { expectedSeconds } from './batches.mjs';

/** @import { TestFile } from './select.mjs' */
/** @typedef {{ index: number, count: number }} Shard The index starts at 1. */

/** @type {(test: TestFile) => string} */
const nameOf = ({ file, setup }) => `${file} ${setup.variant ?? ''}`;

/**
 * Returns one of `count` parts of about equal duration. Together they hold each test once.
 * @param {TestFile[]} tests
 * @param {Shard} shard
 * @returns {TestFile[]}
 */
export function shardOf(tests, { index, count }) {
  // A repeat on another Node.js exists only on some machines, so it must not move the other files.
  const ordered = tests.toSorted(
    (a, b) =>
      Number(a.setup.variant === 'shipped-node') - Number(b.setup.variant === 'shipped-node') ||
      expectedSeconds([b]) - expectedSeconds([a]) ||
      (nameOf(a) < nameOf(b) ? -1 : 1),
  );
  const seconds = Array.from({ length: count }, () => 0);
  return ordered.filter((test) => {
    const least = Math.min(...seconds);
    const at = seconds.indexOf(least);
    seconds[at] = least + expectedSeconds([test]);
    return at === index - 1;
  });
}
