import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { containerPaths, dataMount } from '@/lib/core/topology/compose';
import { mergedProject, writeProject } from '@/lib/operations/deploy/write-project';
import { localContext } from '@/lib/testing/local-host';
import { dirForFile } from '@/lib/testing/temp-dir';
import { replacePrograms } from './replace-programs';
import { restoreBinaries } from './restore-binaries';

const base = dirForFile('deck-image-');
const dir = join(base, "it's");
const text = (name: string) => readFileSync(join(dir, name), 'utf8');
const record = () => JSON.parse(text('.deck.json')).package;

const command = ['-mode', 'agent', '-home', `${dir}/data`];
const config = stringify({ name: 'demo', services: { agent: { command, image: '$IMAGE' } } });

/** A minimal fake Docker without containers. Its images are the files in a folder. */
const docker = `#!/bin/sh
for last; do :; done
case "$1 $2" in
"image inspect") [ -e "${base}/images/\${last##*:}" ] && echo "sha256:$(printf %s "$last" | sha256sum | cut -c1-64)" ;;
"compose config") [ "$IMAGE" ] || . ./.env; [ ! -e pinned ] || IMAGE=x:v3.00.4; cat <<END
${config}
END
esac`;

const owner = { clusterId: 'c1', clusterName: 'demo' };
const at = { dir, places: containerPaths(dir), project: dir };
const image = (version: string) => {
  const size = { sizeBytes: 0, unpackedBytes: 0 };
  return { id: version, version, variant: '', fileName: `r.example:5000/ddb:v${version}`, ...size };
};
const old = image('3.00.4');
const fresh = image('3.00.5');
const compose = 'services:\n  controller:\n    image: $' + '{IMAGE}\n  agent:\n    image: $' + '{IMAGE}\n';
const project = {
  ...owner,
  ...at,
  package: old,
  files: [
    { name: 'compose.yaml' as const, content: compose },
    { name: '.env' as const, content: `IMAGE=${old.fileName}\n` },
  ],
};
const upgrade = { ...owner, ...at, zip: '', package: fresh };
const path = process.env.PATH;

beforeAll(() => {
  mkdirSync(join(base, 'images'), { recursive: true });
  mkdirSync(join(dir, '.deck'), { recursive: true });
  writeFileSync(join(dir, '.deck.json'), JSON.stringify({ cluster: { id: 'c1', name: 'demo' } }));
  writeFileSync(join(base, 'docker'), docker);
  chmodSync(join(base, 'docker'), 0o755);
  for (const { version } of [old, fresh]) writeFileSync(join(base, 'images', `v${version}`), '');
  process.env.PATH = `${base}:${path}`;
});
afterAll(() => {
  process.env.PATH = path;
});

test('records an installation’s image, replaces it without changing other settings, and restores the old one', async () => {
  const ctx = localContext();
  expect(await writeProject.check?.(ctx, project)).toBe('needed');
  await writeProject.apply(ctx, project);
  expect(await writeProject.check?.(ctx, project)).toBe('done');
  writeFileSync(join(dir, '.env'), `export IMAGE="${old.fileName}"\nMINE=1`);
  const before = record();
  expect(before).toMatchObject({ version: '3.00.4', binarySha256: expect.stringMatching(/^[0-9a-f]{64}$/) });

  expect(await replacePrograms.check?.(ctx, upgrade)).toBe('needed');
  await replacePrograms.apply(ctx, upgrade);
  expect(text('.env')).toBe(`MINE=1\nIMAGE=${fresh.fileName}\n`);
  expect(record()).toMatchObject({ version: '3.00.5', fileName: fresh.fileName });
  expect(await replacePrograms.check?.(ctx, upgrade)).toBe('done');
  // A run interrupted before the step was recorded repeats it.
  await replacePrograms.apply(ctx, upgrade);

  await restoreBinaries.apply(ctx, { ...owner, ...at, version: '3.00.4' });
  expect(text('.env')).toBe(`MINE=1\nIMAGE=${old.fileName}\n`);
  expect(record()).toEqual(before);
  expect(existsSync(join(dir, '.deck/upgrade'))).toBe(false);
});

test('fails without recording a replacement if the image is missing on the host or hard-coded in compose.yaml', async () => {
  const ctx = localContext();
  const unknown = { ...upgrade, package: image('3.00.6') };
  await expect(replacePrograms.apply(ctx, unknown)).rejects.toMatchObject({ code: 'UPGRADE-IMAGE' });
  expect(record().version).toBe('3.00.4');
  await restoreBinaries.apply(ctx, { ...owner, ...at, version: '3.00.4' });
  expect(text('.env')).toContain(old.fileName);

  expect(await replacePrograms.preflight(ctx, upgrade)).toEqual([]);
  writeFileSync(join(dir, 'pinned'), '');
  expect(await replacePrograms.preflight(ctx, upgrade)).toMatchObject([{ rule: 'UPGRADE-IMAGE-FIXED' }]);
});

test('a project that gains a service keeps its own settings, and its data mounts stop creating directories', () => {
  const present =
    '# mine\nservices:\n  agent:\n    mem_limit: 8g\n    volumes:\n      - /ssd:/ssd\n      - ./a:/a\n';
  const services = { controller: { image: 'x' }, agent: { volumes: ['/ssd', '/hdd'].map(dataMount) } };
  const merged = mergedProject(present, JSON.stringify({ services }));
  expect(merged).toContain('# mine');
  expect(parse(merged).services).toEqual({
    controller: { image: 'x' },
    agent: { mem_limit: '8g', volumes: [dataMount('/ssd'), './a:/a', dataMount('/hdd')] },
  });
  expect(mergedProject(merged, JSON.stringify({ services }))).toBe(merged);
});
