// @needs hosts=1

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { bundled } from '@/e2e/support/bundle';
import { states, until } from '@/lib/testing/runs/plans';
import { type DatabaseEnv, emptyDatabaseEnv } from '@/lib/testing/test-database';
import type { RunView } from './view';

let program: string;
let database: DatabaseEnv;
let world: string;

beforeAll(async () => {
  program = await bundled('lib/testing/runs/crash-child.ts');
  database = await emptyDatabaseEnv();
  world = path.join(database.DECK_DATA, 'world');
  mkdirSync(path.join(world, 'effects'), { recursive: true });
});
afterAll(() => rmSync(database.DECK_DATA, { recursive: true, force: true }));

interface Outcome {
  interrupted: string[];
  view: RunView;
}

function deck(mode: 'create' | 'resume', haltAt?: number) {
  const args = ['--conditions=react-server', program, mode, world, String(haltAt ?? '')];
  const child = spawn(process.execPath, args, {
    env: { ...process.env, ...database },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let out = '';
  let err = '';
  child.stdout.on('data', (chunk) => {
    out += chunk;
  });
  child.stderr.on('data', (chunk) => {
    err += chunk;
  });
  const exit = new Promise<Outcome | undefined>((resolve, reject) => {
    child.on('close', (code, signal) => {
      if (signal === 'SIGKILL') resolve(undefined);
      else if (code === 0) resolve(JSON.parse(out.slice(out.lastIndexOf('{"interrupted"'))) as Outcome);
      else reject(new Error(`exit ${code}: ${err}`));
    });
  });
  return { child, exit };
}

const effects = () => readdirSync(path.join(world, 'effects'));

async function killWhen(child: ChildProcess, exit: Promise<unknown>, fact: () => boolean): Promise<void> {
  await until(async () => fact(), 'moment to kill');
  child.kill('SIGKILL');
  await exit;
}

test('a run killed with SIGKILL in each stage succeeds after restart and resume, with no effect applied twice', async () => {
  const first = deck('create', 1);
  await killWhen(first.child, first.exit, () => effects().length >= 1);
  for (const goal of [4, 7]) {
    const next = deck('resume', goal);
    await killWhen(next.child, next.exit, () => effects().length >= goal);
  }
  const last = await deck('resume').exit;
  expect(last?.interrupted).toHaveLength(1);
  expect(last?.view.status).toBe('succeeded');
  expect(last?.view.attempt).toBe(4);
  expect(new Set(Object.values(states(last!.view)))).toEqual(new Set(['succeeded', 'skipped']));
  expect(Object.values(states(last!.view))).toContain('skipped');
  expect(effects().sort()).toEqual(['a1', 'a2', 'a3', 'b1', 'b2', 'b3', 'c1', 'c2', 'c3']);
});
