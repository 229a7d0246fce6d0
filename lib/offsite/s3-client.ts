import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { AwsV4Signer } from 'aws4fetch';
import { type Dispatcher, request } from 'undici';
import { AppError, isAppError } from '@/lib/errors';
import { proxyDispatcher } from '@/lib/proxy';
import { damagedPoint } from '@/lib/restore-points/manifest';
import { sha256 } from '@/lib/sha256';
import type { S3Location } from './schemas';
import { deadlineFor } from './store';

export interface S3Request {
  method: 'GET' | 'PUT' | 'POST' | 'DELETE';
  /** Omit it for the bucket itself. */
  key?: string;
  query?: Record<string, string>;
  body?: Buffer;
  range?: { start: number; bytes: number };
}

const RETRY_MS = [500, 2000, 8000];
const SILENCE_MS = 120_000;
const MOST_XML_BYTES = 8 * 1024 * 1024;
const ENTITIES: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** Returns the content of every element with this name. S3's responses are too simple to need a parser. */
export function elements(xml: string, name: string): string[] {
  return xml
    .split(`<${name}>`)
    .slice(1)
    .map((part) => part.split(`</${name}>`, 1)[0] ?? '');
}

/** Returns the text of the first element with this name, or an empty string. */
export const textOf = (xml: string, name: string): string =>
  (elements(xml, name)[0] ?? '').replace(/&(?:#(\d{1,3}|x[0-9a-f]{1,2})|(\w+));/gi, (entity, code, word) =>
    code ? String.fromCharCode(Number(`0${code}`)) : (ENTITIES[word] ?? entity),
  );

export const rejected = (seen: string): AppError =>
  new AppError('OFFSITE-REJECTED', {
    en: 'The object storage rejected a request.',
    zh: '对象存储拒绝了请求。',
    seen,
    remedy: {
      en: 'Check the off-site target’s endpoint, bucket, region and path-style addressing setting. Check that the storage has free space.',
      zh: '请检查该目标的 Endpoint、存储桶、区域和寻址方式，并确认存储还有剩余空间。',
    },
  });

const denied = (seen: string): AppError =>
  new AppError('OFFSITE-DENIED', {
    en: 'The object storage denied access.',
    zh: '对象存储拒绝访问。',
    seen,
    remedy: {
      en: 'Check the access key, the secret key and their permissions on the bucket. Check that the clock of Deck’s host is correct.',
      zh: '请检查 Access Key、Secret Key 及其对存储桶的权限，并确认 Deck 所在主机的时间准确。',
    },
  });

export const unreachable = (seen: string): AppError =>
  new AppError('OFFSITE-UNREACHABLE', {
    en: 'The off-site storage did not respond, or it returned an unexpected response.',
    zh: '异地存储目标未正常响应。',
    seen,
    remedy: {
      en: 'Check that the storage is running and that Deck can reach it. If the storage uses a private certificate authority, set the NODE_EXTRA_CA_CERTS environment variable for Deck.',
      zh: '请确认存储服务正在运行，且 Deck 可以访问。若存储使用私有 CA，请为 Deck 设置环境变量 NODE_EXTRA_CA_CERTS。',
    },
  });

/** Signed requests to one bucket. Redirects are not followed. Call `close` when done. */
export class S3Client {
  private readonly dispatcher: Dispatcher = proxyDispatcher();
  private readonly signingKeys = new Map<string, ArrayBuffer>();

  constructor(
    private readonly location: S3Location,
    private readonly secretKey: string,
    private readonly signal: AbortSignal,
    private readonly retryMs = RETRY_MS,
  ) {}

  close(): Promise<void> {
    return this.dispatcher.destroy();
  }

  /** Retries network and server errors. Throws OFFSITE-UNREACHABLE, OFFSITE-DENIED, OFFSITE-REJECTED and RESTORE-POINT-DAMAGED. */
  async send(call: S3Request): Promise<{ body: Buffer; etag: string }> {
    for (let attempt = 0; ; attempt++) {
      try {
        return await this.attempt(call);
      } catch (error) {
        this.signal.throwIfAborted();
        if (isAppError(error)) throw error;
        const { message, code } = error as NodeJS.ErrnoException;
        if (attempt >= this.retryMs.length)
          throw unreachable(`${this.location.endpoint}: ${message || code}`);
        await sleep(this.retryMs[attempt], undefined, { signal: this.signal });
      }
    }
  }

  private urlOf({ key = '', query = {} }: S3Request): string {
    const { endpoint, bucket, pathStyle } = this.location;
    const base = pathStyle ? `${endpoint}/${bucket}` : endpoint.replace('://', `://${bucket}.`);
    const search = Object.entries(query).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
    return `${base}/${key}${search.length > 0 ? '?' : ''}${search.join('&')}`;
  }

  private async attempt(call: S3Request): Promise<{ body: Buffer; etag: string }> {
    const { method, key, body, range } = call;
    const url = this.urlOf(call);
    const { headers } = await new AwsV4Signer({
      ...{ method, url, service: 's3', region: this.location.region, cache: this.signingKeys },
      accessKeyId: this.location.accessKey,
      secretAccessKey: this.secretKey,
      headers: {
        'x-amz-content-sha256': sha256(body ?? ''),
        // Buckets with Object Lock require it.
        ...(body && { 'content-md5': createHash('md5').update(body).digest('base64') }),
        ...(range && { range: `bytes=${range.start}-${range.start + range.bytes - 1}` }),
      },
    }).sign();
    const response = await request(url, {
      ...{ method, body, headers: Object.fromEntries(headers), dispatcher: this.dispatcher },
      ...{ headersTimeout: SILENCE_MS, bodyTimeout: SILENCE_MS },
      signal: AbortSignal.any([
        this.signal,
        AbortSignal.timeout(deadlineFor(body?.length ?? range?.bytes ?? 0)),
      ]),
    });
    const status = response.statusCode;
    const parts: Buffer[] = [];
    let bytes = 0;
    for await (const part of response.body) {
      bytes += part.length;
      if (bytes > Math.max(range?.bytes ?? 0, MOST_XML_BYTES))
        throw rejected(`HTTP ${status}: the response is too long`);
      parts.push(part);
    }
    const content = Buffer.concat(parts);
    const isOk = status >= 200 && status < 300;
    if (isOk && range && bytes !== range.bytes) throw damagedPoint(`${key}: wrong size`);
    const xml = isOk && range ? '' : content.toString();
    // Completing a multipart upload can fail with status 200.
    if (isOk && !xml.includes('<Error>')) return { body: content, etag: String(response.headers.etag ?? '') };
    const code = textOf(xml, 'Code');
    const seen = `${method} ${key ?? this.location.bucket}: HTTP ${status} ${code} ${textOf(xml, 'Message')}`
      .trim()
      .slice(0, 500);
    if (method === 'DELETE' && status === 404) return { body: content, etag: '' };
    if (range && (code === 'NoSuchKey' || status === 416)) throw damagedPoint(seen);
    if (status === 401 || status === 403) throw denied(seen);
    if (isOk || status >= 500 || status === 429 || code === 'RequestTimeout') throw new Error(seen);
    throw rejected(seen);
  }
}
