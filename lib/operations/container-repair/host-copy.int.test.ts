// @needs hosts=0
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { forbids } from '@/lib/core/findings/finding';
import { put } from '@/lib/testing/local-cluster';
import { localContext } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { copyData, destinationFindings } from './host-copy';
import { problemsOf } from './problems';

const container = { id: 'a'.repeat(64), mounts: [] };

function repairWith(file: string) {
  const dir = dirForTest('deck-repair-');
  put(`${dir}/${file}`, 'rows');
  const ctx = localContext();
  const { exec } = ctx.conn;
  ctx.conn.exec = (command, options) => exec(`docker() { return 1; }\n${command}`, options);
  const args = {
    node: { ...nodeArgs('a1', 'agent'), dir },
    nodes: [],
    containerId: container.id,
    moves: [{ from: '/data', to: '/data', onHost: `${dir}/data` }],
    links: [{ path: `${dir}/link`, target: `${dir}/data` }],
  };
  return { dir, ctx, args };
}

test.each([
  ['elsewhere/file', []],
  ['data/.deck-copy/half', []],
  ['data/file', ['CONTAINER-REPAIR-OCCUPIED']],
  ['link', ['CONTAINER-REPAIR-OCCUPIED']],
])('with %s on the host, the repair is blocked by %j', async (file, rules) => {
  const { ctx, args } = repairWith(file);
  const findings = await destinationFindings(ctx, args, container);
  expect(findings.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});

test('nothing is copied into a destination that has been filled since the review', async () => {
  const { dir, ctx, args } = repairWith('data/file');
  expect(await outcome(copyData(ctx, args, container))).toBe('CONTAINER-REPAIR-OCCUPIED');
  expect(readFileSync(`${dir}/data/file`, 'utf8')).toBe('rows');
  expect(existsSync(`${dir}/data/.deck-copy`)).toBe(false);
});

test.each([
  [{}, []],
  [{ inside: [{ alias: 'd1', parameter: 'volumes', path: '/data' }] }, ['CONTAINER-DATA-INSIDE']],
  [{ foreign: 'other-agent-1' }, ['CONTAINER-FOREIGN']],
])('a container with %j has the errors %j', (seen, rules) => {
  const problems = problemsOf({ node: nodeArgs('a1', 'agent'), inside: [], held: [], ...seen });
  expect(problems.filter(forbids).map(({ rule }) => rule)).toEqual(rules);
});
