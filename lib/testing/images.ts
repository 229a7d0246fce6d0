import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { sha256 } from '@/lib/core/hashes/sha256';
import type { PlannedPackage } from '@/lib/inventory/packages/to-plan-package';
import { sandboxEnv } from '@/lib/testing/ssh/sandbox';
import { keepPackage } from './packages';
import { everywhere } from './sandbox';

/** Returns whether the sandbox's hosts have a container engine. */
export const hasEngine = (): boolean => sandboxEnv('SANDBOX_CAPABILITIES').split(',').includes('docker');

/** Removes all containers and cluster leftovers from the hosts. Containers would otherwise restart killed nodes. */
export async function emptyEngine(): Promise<void> {
  if (!hasEngine()) return;
  await everywhere('while ! docker info >/dev/null 2>&1; do sleep 0.2; done');
  await everywhere('docker ps -aq | xargs -r docker rm -f; rm -rf /opt/dolphindb*');
}

/** Builds a version's image in the sandbox, for hosts to pull. Returns it in the form that planners take. */
export function imageOf(version: string): PlannedPackage {
  execFileSync('bash', [sandboxEnv('SANDBOX_SH'), 'image', version]);
  const fileName = `dolphindb/dolphindb:v${version}`;
  const size = { sizeBytes: 0, unpackedBytes: 0 };
  return { id: fileName, version, variant: '', fileName, image: true, source: 'download', ...size };
}

interface Blob {
  digest: string;
}

/** Returns a version's image as a `docker save` file for Deck to upload. The file is at the package path for its id. */
export function savedImageOf(version: string): PlannedPackage & { path: string } {
  const pulled = imageOf(version);
  const images = join(sandboxEnv('SANDBOX_DIR'), 'images');
  const stored: { config: Blob; layers: Blob[] } = JSON.parse(
    readFileSync(join(images, 'tags', `v${version}`), 'utf8'),
  );
  const nameOf = ({ digest }: Blob) => digest.replace('sha256:', '');
  const config = nameOf(stored.config);
  const layers = stored.layers.map(nameOf);
  const folder = mkdtempSync(join(tmpdir(), 'deck-image-'));
  const manifest = [{ Config: config, RepoTags: [pulled.fileName], Layers: layers }];
  writeFileSync(join(folder, 'manifest.json'), JSON.stringify(manifest));
  const path = join(folder, 'image.tar');
  const files = ['-C', join(images, 'sha256'), config, ...layers, '-C', folder, 'manifest.json'];
  execFileSync('tar', ['-cf', path, ...files]);
  const bytes = readFileSync(path);
  const id = `saved-${version}`;
  keepPackage(id, path);
  return { ...pulled, id, source: 'upload', sha256: sha256(bytes), sizeBytes: bytes.length, path };
}
