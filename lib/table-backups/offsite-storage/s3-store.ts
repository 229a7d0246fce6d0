import pMap, { pMapIterable } from 'p-map';
import type { PointFile } from '@/lib/table-backups/restore-points/manifest';
import { hasCode, isProtected, isUnreadable, rejected } from './errors';
import { findDamagedByReading } from './find-damaged';
import { elements, MAX_REQUESTS, type S3Client, textOf } from './s3-client';
import {
  type Content,
  type Listing,
  type NewFile,
  type Piece,
  piecesOf,
  type Removal,
  type Store,
} from './store';

const PART_BYTES = 8 * 1024 * 1024;
const MAX_PARTS = 10_000;
const BUFFERED_BYTES = 3 * PART_BYTES;
/** The storage classes of AWS, OSS, COS and OBS that must be restored before reading. GLACIER_IR needs no restore. */
const COLD = /^GLACIER$|ARCHIVE|COLD$/i;

/** Deck writes no other names, and others might not survive being put into a URL. */
const isOwnName = (path: string): boolean => path.split('/').every((name) => /^[\w-][\w.-]*$/.test(name));

const partBytes = ({ bytes }: NewFile): number => Math.max(PART_BYTES, Math.ceil(bytes / MAX_PARTS));

/** Small files need many requests at once to hide the latency. Large ones would use too much memory. */
function concurrencyFor(files: NewFile[]): number {
  const largest = files.reduce((max, { bytes }) => Math.max(max, Math.min(bytes, PART_BYTES)), 1);
  return Math.min(MAX_REQUESTS, Math.floor(BUFFERED_BYTES / largest));
}

interface Upload {
  id: Promise<string>;
  etags: Promise<string>[];
}

/** A prefix in a bucket. Only a few parts are in memory at a time. */
export class S3Store implements Store {
  private readonly prefix: string;

  constructor(
    private readonly client: S3Client,
    prefix: string,
  ) {
    this.prefix = prefix && `${prefix}/`;
  }

  async list(directory: string, pageSize?: number): Promise<Listing> {
    const listing = Object.assign(new Map<string, number>(), { cold: new Set<string>() });
    const prefix = `${this.prefix}${directory}/`;
    const visited = new Set<string>();
    for (let position: Record<string, string> = { 'list-type': '2' }; ; ) {
      const xml = await this.page({ ...position, prefix, ...(pageSize && { 'max-keys': `${pageSize}` }) });
      let key = '';
      for (const entry of elements(xml, 'Contents')) {
        key = textOf(entry, 'Key');
        const path = key.slice(this.prefix.length);
        if (!key.startsWith(prefix) || !isOwnName(path)) continue;
        listing.set(path, Number(textOf(entry, 'Size')));
        if (COLD.test(textOf(entry, 'StorageClass'))) listing.cold.add(path);
      }
      if (textOf(xml, 'IsTruncated') !== 'true') return listing;
      // Storage that lacks ListObjectsV2 responds with a page of ListObjects, which has no token.
      const token = textOf(xml, 'NextContinuationToken');
      const marker = textOf(xml, 'NextMarker') || key;
      position = token ? { 'list-type': '2', 'continuation-token': token } : { marker };
      if (visited.has(token || marker)) throw rejected('the storage repeats a page of its listing');
      visited.add(token || marker);
    }
  }

  private async page(query: Record<string, string>): Promise<string> {
    const { 'list-type': version, ...older } = query;
    const get = async (query: Record<string, string>) =>
      (await this.client.send({ method: 'GET', query })).body.toString();
    const xml = await get(query).catch((error: unknown) => {
      if (!version || query['continuation-token'] || !hasCode(error, 'OFFSITE-REJECTED')) throw error;
      return get(older);
    });
    if (xml.includes('<ListBucketResult')) return xml;
    const seen = 'the response is not a bucket listing';
    throw this.client.blameEndpoint(seen) ?? rejected(seen);
  }

  read(files: NewFile[]): Content {
    const { prefix } = this;
    function* ranges() {
      for (const { path, bytes } of files)
        for (let start = 0; start < bytes; start += PART_BYTES)
          yield { key: prefix + path, range: { start, bytes: Math.min(PART_BYTES, bytes - start) } };
    }
    return pMapIterable(ranges(), async (part) => (await this.client.send({ method: 'GET', ...part })).body, {
      concurrency: concurrencyFor(files),
    });
  }

  async write(files: NewFile[], content: Content): Promise<void> {
    const uploads = new Map<string, Upload>();
    const pieces = piecesOf(files, content, partBytes);
    try {
      await pMap(pieces, (piece) => this.put(piece, uploads), { concurrency: concurrencyFor(files) });
    } catch (error) {
      // The source may be waiting for data, and the first error is the one to report.
      pieces.return(undefined).catch(() => {});
      for (const [key, { id }] of uploads)
        await id.then((uploadId) => this.abort(key, uploadId)).catch(() => {});
      throw error;
    }
  }

  private async put(
    { file, data: body, number, isLast, sha256: bodySha256 }: Piece,
    uploads: Map<string, Upload>,
  ): Promise<void> {
    const key = this.prefix + file.path;
    if (number === 1 && isLast)
      return void (await this.client.send({ method: 'PUT', key, body, bodySha256 }));
    const upload = uploads.get(key) ?? { id: this.startUpload(key), etags: [] };
    uploads.set(key, upload);
    const sent = upload.id.then(async (uploadId) => {
      const query = { partNumber: String(number), uploadId };
      // The signed MD5 protects the part, so it is not hashed a third time.
      const { headers } = await this.client.send({
        method: 'PUT',
        key,
        query,
        body,
        bodySha256: 'UNSIGNED-PAYLOAD',
      });
      return String(headers.etag ?? '');
    });
    upload.etags[number - 1] = sent;
    await sent;
    if (!isLast) return;
    const parts = (await Promise.all(upload.etags)).map(
      (etag, at) => `<Part><PartNumber>${at + 1}</PartNumber><ETag>${etag}</ETag></Part>`,
    );
    const xml = `<CompleteMultipartUpload>${parts.join('')}</CompleteMultipartUpload>`;
    await this.client.send({
      method: 'POST',
      key,
      query: { uploadId: await upload.id },
      body: Buffer.from(xml),
    });
    uploads.delete(key);
  }

  private async startUpload(key: string): Promise<string> {
    const { body } = await this.client.send({ method: 'POST', key, query: { uploads: '' } });
    return textOf(body.toString(), 'UploadId');
  }

  private async abort(key: string, uploadId: string): Promise<void> {
    await this.client.send({ method: 'DELETE', key, query: { uploadId } });
  }

  async abortUploads(directory: string): Promise<void> {
    const prefix = `${this.prefix}${directory}/`;
    const { body } = await this.client.send({ method: 'GET', query: { prefix, uploads: '' } });
    for (const upload of elements(body.toString(), 'Upload')) {
      const key = textOf(upload, 'Key');
      if (key.startsWith(prefix) && isOwnName(key)) await this.abort(key, textOf(upload, 'UploadId'));
    }
  }

  findDamaged(files: PointFile[], reasons?: Map<string, string>): Promise<PointFile[]> {
    return findDamagedByReading(this, files, reasons);
  }

  async isArchived(path: string): Promise<boolean> {
    try {
      await this.client.send({ method: 'GET', key: this.prefix + path, range: { start: 0, bytes: 1 } });
      return false;
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      return error.code === 'OFFSITE-ARCHIVED';
    }
  }

  async remove(paths: string[]): Promise<Removal> {
    const removal: Removal = { refused: [], isVersioned: false };
    const removeOne = async (path: string): Promise<void> => {
      try {
        const { headers } = await this.client.send({ method: 'DELETE', key: this.prefix + path });
        if (headers['x-amz-delete-marker'] === 'true') removal.isVersioned = true;
      } catch (error) {
        if (!isProtected(error)) throw error;
        removal.refused.push(path);
      }
    };
    await pMap(paths, removeOne, { concurrency: MAX_REQUESTS });
    return removal;
  }
}
