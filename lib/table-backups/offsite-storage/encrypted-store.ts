import { createCipheriv, createDecipheriv } from 'node:crypto';
import { damagedPoint, type PointFile } from '@/lib/table-backups/restore-points/manifest';
import {
  AgeIdentity,
  CHUNK_BYTES,
  decryptChunk,
  derive,
  encryptChunk,
  encryptedSize,
  plainSize,
  START_BYTES,
  TAG_BYTES,
} from './age';
import { findDamagedByReading } from './find-damaged';
import { ENCRYPTED_SUFFIX } from './layout';
import {
  ByteReader,
  type Content,
  type Listing,
  type NewFile,
  piecesOf,
  type Removal,
  type Store,
} from './store';

const HASH_NAME = /(?<=\/)[0-9a-f]{64}$/;
const NO_IV = Buffer.alloc(16);

/** Encrypts the files of another store with age. Its callers see the names, sizes and contents of an unencrypted target. */
export class EncryptedStore implements Store {
  private readonly identity: AgeIdentity;
  private readonly nameKey: Buffer;

  constructor(
    private readonly inner: Store,
    secret: Uint8Array,
  ) {
    this.identity = new AgeIdentity(secret);
    this.nameKey = derive(secret, '', 'dolphindb-deck object names');
  }

  /** A hash would let the provider confirm a guess of the content. Equal files must still get equal names, so there is no IV. */
  private convertName(path: string, create: typeof createCipheriv | typeof createDecipheriv): string {
    return path.replace(HASH_NAME, (name) =>
      create('aes-256-cbc', this.nameKey, NO_IV).setAutoPadding(false).update(name, 'hex', 'hex'),
    );
  }

  private storedPath(path: string): string {
    return this.convertName(path, createCipheriv) + ENCRYPTED_SUFFIX;
  }

  private plainPath(stored: string): string {
    return this.convertName(stored.slice(0, -ENCRYPTED_SUFFIX.length), createDecipheriv);
  }

  private stored(files: NewFile[]): NewFile[] {
    return files.map(({ path, bytes }) => ({ path: this.storedPath(path), bytes: encryptedSize(bytes) }));
  }

  async list(directory: string, pageSize?: number): Promise<Listing> {
    const inner = await this.inner.list(directory, pageSize);
    const sizes = new Map<string, number>();
    const cold = new Set<string>();
    for (const [stored, bytes] of inner) {
      if (!stored.endsWith(ENCRYPTED_SUFFIX)) continue;
      const path = this.plainPath(stored);
      sizes.set(path, plainSize(bytes));
      if (inner.cold?.has(stored)) cold.add(path);
    }
    return Object.assign(sizes, { cold });
  }

  async *read(files: NewFile[]): Content {
    const reader = new ByteReader(this.inner.read(this.stored(files)));
    try {
      for (const { path, bytes } of files) {
        const key = this.identity.openFile(await reader.take(START_BYTES, path));
        if (!key)
          throw damagedPoint(`${path}: damaged, or encrypted with a different key`, { isWrongKey: true });
        for (let left = bytes, index = 0; left > 0 || index === 0; index++) {
          const size = Math.min(left, CHUNK_BYTES);
          left -= size;
          const plain = decryptChunk(key, await reader.take(size + TAG_BYTES, path), index, left === 0);
          if (!plain) throw damagedPoint(`${path}: cannot be decrypted`);
          yield plain;
        }
      }
    } finally {
      await reader.close();
    }
  }

  private async *encrypted(files: NewFile[], content: Content): Content {
    let key: Buffer = Buffer.alloc(0);
    for await (const { data, number, isLast } of piecesOf(files, content, () => CHUNK_BYTES)) {
      if (number === 1) {
        const file = this.identity.startFile();
        key = file.key;
        yield file.start;
      }
      yield encryptChunk(key, data, number - 1, isLast);
    }
  }

  write(files: NewFile[], content: Content): Promise<void> {
    return this.inner.write(this.stored(files), this.encrypted(files, content));
  }

  findDamaged(files: PointFile[], reasons?: Map<string, string>): Promise<PointFile[]> {
    return findDamagedByReading(this, files, reasons);
  }

  async remove(paths: string[]): Promise<Removal> {
    const removal = await this.inner.remove(paths.map((path) => this.storedPath(path)));
    return { ...removal, refused: removal.refused.map((path) => this.plainPath(path)) };
  }

  async isArchived(path: string): Promise<boolean> {
    return (await this.inner.isArchived?.(this.storedPath(path))) ?? false;
  }

  async abortUploads(directory: string): Promise<void> {
    await this.inner.abortUploads?.(directory);
  }
}
