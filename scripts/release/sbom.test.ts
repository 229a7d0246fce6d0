import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { writeInventory } from './inventory.mjs';
import { compiledIntoNode } from './native-components.mjs';
import { distComponents } from './npm-components.mjs';
import { purlOf } from './sbom.mjs';
import { removeSourceMaps } from './shipped-sources.mjs';

let project: string;
let dist: string;

function write(name: string, content: string | object) {
  const file = path.join(project, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content));
}

const read = (name: string) => readFileSync(path.join(dist, name), 'utf8');

const INSTALLED = {
  '@scope/server': { version: '1.0.0', license: 'MIT', dependencies: { twice: '1', unused: '1' } },
  '@scope/server/node_modules/twice': { version: '1.0.0', license: 'MIT OR Apache-2.0' },
  twice: { version: '2.0.0', license: 'MIT and ISC' },
  next: { version: '16.0.0' },
  styles: { version: '3.0.0' },
  traced: { version: '4.0.0' },
  unused: { version: '5.0.0' },
};

beforeEach(() => {
  project = mkdtempSync(path.join(tmpdir(), 'deck-sbom-'));
  dist = path.join(project, 'dist');
  const packages: Record<string, object> = { '': {} };
  for (const [folder, manifest] of Object.entries(INSTALLED)) {
    write(`node_modules/${folder}/package.json`, { name: folder.split('node_modules/').at(-1), ...manifest });
    write(`node_modules/${folder}/LICENSE`, `Terms of ${folder}`);
    packages[`node_modules/${folder}`] = { version: manifest.version, integrity: 'sha512-3q0=' };
  }
  write('package-lock.json', { packages });
  write('app/globals.css', '@import "styles";');
  write('.next/server/a.js.map', {
    sections: [{ map: { sources: ['../../node_modules/%40scope/server/a.js', '../../lib/own.ts'] } }],
  });
  write('.next/static/b.js.map', {
    sources: [
      'turbopack:///[project]/node_modules/@scope/server/node_modules/twice/b.js',
      'turbopack:///[project]/node_modules/next/dist/compiled/cookie/index.js',
    ],
  });
  write('dist/cli/main.mjs', '// node_modules/twice/index.js\nvar twice;');
  write('dist/node_modules/traced/package.json', { name: 'traced', version: '4.0.0' });
  write('dist/node_modules/traced/index.js', '');
  write('node_modules/traced/index.js.map', {
    sources: ['../.pnpm/@in+side@6.0.0_peer@1.0.0/node_modules/x.js'],
  });
});
afterEach(() => rmSync(project, { recursive: true }));

test('the SBOM and the licence file list what was bundled, copied or embedded, and nothing else', () => {
  writeInventory('npm', distComponents(project, dist), dist);
  const { components, dependencies } = JSON.parse(read('sbom.cdx.json'));
  expect(components).toMatchObject([
    { purl: 'pkg:npm/%40in/side@6.0.0', properties: [{ value: 'embedded' }] },
    {
      purl: 'pkg:npm/%40scope/server@1.0.0',
      licenses: [{ license: { id: 'MIT' } }],
      hashes: [{ alg: 'SHA-512', content: 'dead' }],
    },
    { purl: 'pkg:npm/cookie' },
    { purl: 'pkg:npm/next@16.0.0' },
    { purl: 'pkg:npm/styles@3.0.0' },
    { purl: 'pkg:npm/traced@4.0.0', properties: [{ value: 'copied' }] },
    { purl: 'pkg:npm/twice@1.0.0', licenses: [{ expression: 'MIT OR Apache-2.0' }] },
    { purl: 'pkg:npm/twice@2.0.0', licenses: [{ license: { name: 'MIT and ISC' } }] },
  ]);
  expect(dependencies).toContainEqual({
    ref: 'pkg:npm/%40scope/server@1.0.0',
    dependsOn: ['pkg:npm/twice@1.0.0'],
  });
  expect(dependencies).toContainEqual({ ref: 'pkg:npm/next@16.0.0', dependsOn: ['pkg:npm/cookie'] });
  const licences = read('THIRD-PARTY-LICENSES.txt');
  expect(licences.match(/^={78}$/gm)).toHaveLength(components.length);
  expect(licences).toContain('Terms of traced');
  expect(licences + read('sbom.cdx.json')).not.toContain(project);
});

test.each([
  ['node_modules/late/package.json', { name: 'late', version: '1.0.0' }],
  ['node_modules/traced/package.json', { name: 'traced', version: '4.0.1' }],
  ['runtime/lib/libz.so.1', ''],
])('the build fails if the list lacks %s', (file, content) => {
  const components = distComponents(project, dist);
  write(`dist/${file}`, content);
  expect(() => writeInventory('npm', components, dist)).toThrow(`The SBOM lacks: ${file}`);
});

test.each([
  ['.next/server/c.js.map', { sources: ['../node_modules/src/c.ts'] }, 'belongs to no installed package'],
  ['node_modules/twice/package.json', { name: 'twice', version: '2.0.1' }, 'not in package-lock.json'],
  ['dist/cli/main.mjs', 'var minified;', 'name no package'],
])('the build fails instead of guessing from %s', (file, content, message) => {
  write(file, content);
  expect(() => distComponents(project, dist)).toThrow(message);
});

test('source maps are not shipped', () => {
  write('dist/.next/static/a.js', 'run();\n//# sourceMappingURL=a.js.map');
  write('dist/.next/static/a.css', 'a{}\n/*# sourceMappingURL=a.css.map*/');
  write('dist/.next/static/a.js.map', '{}');
  removeSourceMaps(dist);
  expect(read('.next/static/a.js') + read('.next/static/a.css')).toBe('run();\na{}\n');
  expect(existsSync(path.join(dist, '.next/static/a.js.map'))).toBe(false);
});

test('a library that Node.js loads from a file is not listed as compiled in', () => {
  const versions = { node: '24.1.0', uv: '1.0.0', ares: '2.0.0', icu: '78', undici: '7.0.0', ngtcp2: '' };
  const options = { node_shared_libuv: true, icu_gyp_path: 'tools/icu/icu-system.gyp' };
  expect(compiledIntoNode({ versions, options }, 'node').map(({ purl }) => purl)).toEqual([
    'pkg:generic/c-ares@2.0.0',
    'pkg:npm/undici@7.0.0',
  ]);
});

test('package URLs are encoded, with sorted qualifiers', () => {
  expect(
    purlOf('deb', 'debian/libstdc++6', '1:12+u1', { distro: 'debian-12', upstream: '', arch: 'amd64' }),
  ).toBe('pkg:deb/debian/libstdc%2B%2B6@1:12%2Bu1?arch=amd64&distro=debian-12');
});
