import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';

const components = [
  { name: '@scope/one', version: '1.0.0', purl: 'pkg:npm/%40scope/one@1.0.0' },
  { name: 'two', version: '1.0.0', purl: 'pkg:npm/two@1.0.0' },
  { name: 'two', version: '2.0.0', purl: 'pkg:npm/two@2.0.0' },
  { name: 'cookie', purl: 'pkg:npm/cookie' },
  { name: 'nodejs', version: '24.1.0', purl: 'pkg:generic/nodejs@24.1.0' },
];
const advisory = (range: string) => [
  { id: 1, title: 'Bad parsing', severity: 'high', url: 'https://example.com/1', vulnerable_versions: range },
];

/** Runs the command with the real npm client. A registry without `advisories` rejects audits. */
async function audit(advisories?: object) {
  const requests: unknown[] = [];
  const server = createServer(async (request, response) => {
    if (request.method !== 'POST') return response.writeHead(404).end('{}');
    requests.push(JSON.parse(gunzipSync(await buffer(request)).toString()));
    return advisories ? response.end(JSON.stringify(advisories)) : response.writeHead(405).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const work = mkdtempSync(path.join(tmpdir(), 'deck-audit-test-'));
  onTestFinished(() => {
    server.close();
    rmSync(work, { recursive: true });
  });
  const file = path.join(work, 'sbom.json');
  writeFileSync(file, JSON.stringify({ bomFormat: 'CycloneDX', components }));
  const env = {
    PATH: process.env.PATH,
    HOME: work,
    npm_config_registry: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    npm_config_noproxy: '127.0.0.1',
  };
  return new Promise<{ code: unknown; output: string; requests: unknown[] }>((resolve) => {
    execFile(process.execPath, ['scripts/audit.mjs', file], { env }, (error, output) =>
      resolve({ code: error?.code ?? 0, output, requests }),
    );
  });
}

test('the registry is asked about exactly the listed versions, and an advisory fails the audit', async () => {
  const { code, output, requests } = await audit({ two: advisory('<2.0.0') });
  expect(requests).toEqual([{ '@scope/one': ['1.0.0'], two: ['1.0.0', '2.0.0'] }]);
  expect(output).toContain('high: two 1.0.0: Bad parsing (affects <2.0.0) https://example.com/1');
  expect(code).toBe(1);
});

test('a clean audit names what it could not cover, and where to check it', async () => {
  const { code, output } = await audit({ minimist: advisory('<1.2.6') });
  expect(output).toContain('Audited 3 npm packages. Advisories: 0.');
  expect(output).toMatch(/without a stable version.*\n {2}cookie\n.*nodejs\.org.*\n {2}nodejs 24\.1\.0/);
  expect(code).toBe(0);
});

test.each([
  ['rejects audits', undefined, 'the registry offers no audits'],
  ['has no advisories at all', {}, 'even for a package with known advisories'],
])('a registry that %s never gives a clean result', async (_, advisories, reason) => {
  const { code, output } = await audit(advisories);
  expect(output).toMatch(new RegExp(`Nothing was audited: .*${reason}`));
  expect(output).not.toContain('Audited 3');
  expect(code).toBe(2);
});
