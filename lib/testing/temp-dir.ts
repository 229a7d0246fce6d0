import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, onTestFinished } from 'vitest';

function tempDir(prefix: string, atEnd: (remove: () => void) => void): string {
  const dir = mkdtempSync(join(tmpdir(), prefix));
  atEnd(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** Returns an empty directory that is removed after the last test. Call it at the top of a test file. */
export const dirForFile = (prefix: string) => tempDir(prefix, afterAll);

/** Returns an empty directory that is removed after the current test. Call it in a test or its `beforeEach`. */
export const dirForTest = (prefix: string) => tempDir(prefix, onTestFinished);
