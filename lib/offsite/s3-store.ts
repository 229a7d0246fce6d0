import { createHash } from 'node:crypto';
import pMap, { pMapIterable } from 'p-map';
import { isAppError } from '@/lib/errors';
import type { PointFile } from '@/lib/restore-points/manifest';
import { elements, rejected, type S3Client, textOf } from './s3-client';
import { type Content, type Piece, piecesOf, type Store } from './store';

const PART_BYTES = 8 * 1024 * 1024;
const MOST_PARTS = 10_000;
const concurrency = 4;

/** Deck writes no other names, and others might not survive being put into a URL. */
const isOwnName = (path: string): boolean => path.split('/').every((name) => /^[\w-][\w.-]*$/.test(name));

const partBytes = ({ bytes }: PointFile): number => Math.max(PART_BYTES, Math.ceil(bytes / MOST_PARTS));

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

  async list(directory: string): Promise<Map<string, number>> {
    const sizes = new Map<string, number>();
    const prefix = `${this.prefix}${directory}/`;
    const tokens = new Set(['']);
    for (let token = ''; ; tokens.add(token)) {
      const query = { 'list-type': '2', prefix, ...(token && { 'continuation-token': token }) };
      const xml = (await this.client.send({ method: 'GET', query })).body.toString();
      if (!xml.includes('<ListBucketResult')) throw rejected('the response is not a bucket listing');
      for (const entry of elements(xml, 'Contents')) {
        const key = textOf(entry, 'Key');
        const path = key.slice(this.prefix.length);
        if (key.startsWith(prefix) && isOwnName(path)) sizes.set(path, Number(textOf(entry, 'Size')));
      }
      if (textOf(xml, 'IsTruncated') !== 'true') return sizes;
      token = textOf(xml, 'NextContinuationToken');
      if (tokens.has(token)) throw rejected('the storage does not support ListObjectsV2');
    }
  }

  read(files: Pick<PointFile, 'path' | 'bytes'>[]): Content {
    const { prefix } = this;
    function* ranges() {
      for (const { path, bytes } of files)
        for (let start = 0; start < bytes; start += PART_BYTES)
          yield { key: prefix + path, range: { start, bytes: Math.min(PART_BYTES, bytes - start) } };
    }
    return pMapIterable(ranges(), async (part) => (await this.client.send({ method: 'GET', ...part })).body, {
      concurrency,
    });
  }

  async write(files: PointFile[], content: Content): Promise<void> {
    const uploads = new Map<string, Upload>();
    const pieces = piecesOf(files, content, partBytes);
    try {
      await pMap(pieces, (piece) => this.put(piece, uploads), { concurrency });
    } catch (error) {
      // The source may be waiting for data, and the first error is the one to report.
      pieces.return(undefined).catch(() => {});
      for (const [key, { id }] of uploads)
        await id.then((uploadId) => this.abort(key, uploadId)).catch(() => {});
      throw error;
    }
  }

  private async put(
    { file, data: body, number, isLast }: Piece,
    uploads: Map<string, Upload>,
  ): Promise<void> {
    const key = this.prefix + file.path;
    if (number === 1 && isLast) return void (await this.client.send({ method: 'PUT', key, body }));
    const upload = uploads.get(key) ?? { id: this.startUpload(key), etags: [] };
    uploads.set(key, upload);
    const sent = upload.id.then(async (uploadId) => {
      const query = { partNumber: String(number), uploadId };
      return (await this.client.send({ method: 'PUT', key, query, body })).etag;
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

  async findDamaged(files: PointFile[]): Promise<PointFile[]> {
    const isWhole = async (file: PointFile): Promise<boolean> => {
      const hash = createHash('sha256');
      try {
        for await (const part of this.read([file])) hash.update(part);
      } catch (error) {
        if (isAppError(error) && error.code === 'RESTORE-POINT-DAMAGED') return false;
        throw error;
      }
      return hash.digest('hex') === file.sha256;
    };
    const whole = await pMap(files, isWhole, { concurrency });
    return files.filter((_, at) => !whole[at]);
  }

  async remove(paths: string[]): Promise<void> {
    await pMap(paths, (path) => this.client.send({ method: 'DELETE', key: this.prefix + path }), {
      concurrency,
    });
  }
}
