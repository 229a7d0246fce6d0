import { createWriteStream, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { AppError } from '@/lib/core/errors/errors';
import { BACKUP_FORMAT, MANIFEST, PACKAGE_ENTRY, sha256OfFile } from '@/server/database/backup.mjs';
import { openZip } from './backup-zip';

const Manifest = z.object({
  format: z.literal(BACKUP_FORMAT),
  createdAt: z.iso.datetime(),
  sha256: z.record(z.string(), z.string()),
});

/** Only the file names of a backup are extracted, so no entry can escape `directory`. */
async function extract(file: string, directory: string): Promise<string[]> {
  const zip = await openZip(file);
  const names: string[] = [];
  try {
    mkdirSync(path.join(directory, 'packages'), { mode: 0o700 });
    for await (const entry of zip.eachEntry()) {
      const name = entry.fileName;
      if (![MANIFEST, 'deck.db', 'key'].includes(name) && !PACKAGE_ENTRY.test(name))
        throw new Error('it contains unexpected files');
      const target = createWriteStream(path.join(directory, name), { mode: 0o600, flush: true });
      await pipeline(await zip.openReadStreamPromise(entry), target);
      names.push(name);
    }
    return names;
  } finally {
    zip.close();
  }
}

/** Unpacks a backup into an empty directory and verifies every file. Returns when it was taken; throws DECK-BACKUP-DAMAGED. */
export async function unpackBackup(file: string, directory: string): Promise<string> {
  try {
    const names = await extract(file, directory);
    if (!names.includes(MANIFEST)) throw new Error(`${MANIFEST} is missing`);
    const { data } = Manifest.safeParse(JSON.parse(readFileSync(path.join(directory, MANIFEST), 'utf8')));
    if (!data) throw new Error('unknown format');
    for (const name of new Set(['deck.db', ...names, ...Object.keys(data.sha256)])) {
      if (!names.includes(name)) throw new Error(`${name} is missing`);
      if (name !== MANIFEST && (await sha256OfFile(path.join(directory, name))) !== data.sha256[name])
        throw new Error(`wrong checksum of ${name}`);
    }
    return data.createdAt;
  } catch (cause) {
    // A missing file or a full disk is not a damaged backup.
    if (!(cause instanceof Error) || 'syscall' in cause) throw cause;
    throw new AppError('DECK-BACKUP-DAMAGED', {
      en: `${file} is damaged or is not a backup of Deck (${cause.message}). Nothing was changed.`,
      zh: `${file} 已损坏或不是 Deck 的备份（${cause.message}），未做任何更改。`,
      cause,
    });
  }
}
