import { expect, test } from 'vitest';
import { runPath } from './run-path';

test.each([
  ['/clusters/new/c/start', '/clusters/new/c/runs/r'],
  ['/clusters/new/c/runs/older', '/clusters/new/c/runs/r'],
  ['/clusters/c/config/nodes', '/clusters/c/config/nodes/runs/r'],
  ['/clusters/c/config/revisions/3', '/clusters/c/config/revisions/runs/r'],
  ['/clusters/c/upgrade', '/clusters/c/upgrade/runs/r'],
  ['/clusters/c/upgrade/runs/older', '/clusters/c/upgrade/runs/r'],
  ['/clusters/c/upgrade/compatibility', '/runs/r'],
  ['/clusters/c/config/setup', '/runs/r'],
  ['/clusters/c', '/runs/r'],
  ['/runs/r', '/runs/r'],
])('a run that starts on %s is followed at %s', (from, path) => {
  expect(runPath('r', from)).toBe(path);
});
