import { createHash } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { AwsV4Signer } from 'aws4fetch';
import type { Dispatcher } from 'undici';
import { type AppError, isAppError } from '@/lib/core/errors/errors';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { failureText } from '@/lib/core/errors/symptoms';
import { sha256 } from '@/lib/core/hashes/sha256';
import { outbound } from '@/lib/core/http/outbound';
import { proxyNote } from '@/lib/core/http/proxy-variable';
import { damagedPoint } from '@/lib/table-backups/restore-points/manifest';
import {
  archived,
  bucketTwice,
  denied,
  full,
  hasCode,
  immutable,
  needsHostName,
  overloaded,
  rejected,
  unreachable,
} from './errors';
import { RateLimit } from './rate-limit';
import { RequestWindow } from './request-window';
import { withAdvice } from './s3-advice';
import type { S3Location } from './schemas';

export interface S3Request {
  method: 'GET' | 'PUT' | 'POST' | 'DELETE';
  /** Omit it for the bucket itself. */
  key?: string;
  query?: Record<string, string>;
  body?: Buffer;
  /** The hash of `body`, if it is known. */
  bodySha256?: string | undefined;
  range?: { start: number; bytes: number };
}

interface S3Response {
  body: Buffer;
  headers: Dispatcher.ResponseData['headers'];
}

export const MAX_REQUESTS = 16;
const RETRY_MS = [500, 2000, 8000];
/** A request has no total deadline, because its share of a slow link is unknown. The caller's signal bounds it. */
const SILENCE_MS = 120_000;
const SLOW_DOWN =
  /^(SlowDown\w*|Throttling\w*|TooManyRequests\w*|\w*(Request|Qps|Rate)LimitExceeded|UserNetworkTooSlow)$/;
/** Alibaba OSS, Tencent COS and Huawei OBS. */
const NO_PATH_STYLE = ['SecondLevelDomainForbidden', 'PathStyleDomainForbidden', 'VirtualHostDomainRequired'];
const LOCKED = ['FileImmutable', 'ObjectLocked'];
const NO_SPACE = [
  'QuotaExceeded',
  'InsufficientStorageSpace',
  'XMinioStorageFull',
  'XMinioAdminBucketQuotaExceeded',
];
const MAX_XML_BYTES = 8 * 1024 * 1024;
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

/** Signed requests to one bucket. Redirects are not followed. Call `close` when done. */
export class S3Client {
  private readonly dispatcher: Promise<Dispatcher> = outbound().then((http) => http.proxyDispatcher());
  private readonly signingKeys = new Map<string, ArrayBuffer>();
  private readonly window = new RequestWindow(MAX_REQUESTS);

  constructor(
    private readonly location: S3Location,
    private readonly secretKey: string,
    private readonly signal: AbortSignal,
    private readonly retryMs = RETRY_MS,
    private readonly limit = new RateLimit(),
  ) {
    setMaxListeners(0, signal);
  }

  close(): Promise<void> {
    return this.dispatcher.then((each) => each.destroy());
  }

  /** Retries network and server errors for seconds, and overload for minutes. Throws the errors of `./errors` and RESTORE-POINT-DAMAGED. */
  async send(call: S3Request): Promise<S3Response> {
    const delays = [...this.retryMs];
    const busyDelays = [...delays, ...delays.slice(-1).flatMap((last) => Array<number>(10).fill(4 * last))];
    // Errors and overload each have their own pauses and count, and p-retry has only one of each.
    for (let isRepeat = false; ; isRepeat = true) {
      try {
        return await this.window.run(() => this.attempt(call, isRepeat));
      } catch (error) {
        this.signal.throwIfAborted();
        const isBusy: boolean = hasCode(error, 'OFFSITE-BUSY');
        if (isBusy) this.window.narrow();
        else if (isAppError(error)) throw error;
        const delay = (isBusy ? busyDelays : delays).shift();
        if (delay === undefined) throw isBusy ? error : this.noResponse(error);
        await sleep(delay * (0.5 + Math.random()), undefined, { signal: this.signal });
      }
    }
  }

  /** A host may be named like its bucket by chance, so this explains a failure and is no rule for the form. */
  blameEndpoint(seen: string): AppError | undefined {
    const { endpoint, bucket } = this.location;
    const without = endpoint.replace(`://${bucket}.`, '://');
    return without === endpoint ? undefined : bucketTwice(bucket, without, seen);
  }

  /** Adds the route that the request took, and the setting to change. */
  private explained(errorFor: (seen: string) => AppError, seen: string): AppError {
    return withAdvice(errorFor(seen + proxyNote(this.urlOf({ method: 'GET' }))), this.location.pathStyle);
  }

  private noResponse(error: unknown): AppError {
    const seen = `${this.location.endpoint}: ${failureText(error)}`;
    const isWrongName = !this.location.pathStyle && /ENOTFOUND|EAI_AGAIN|ALTNAME/.test(seen);
    return (isWrongName && this.blameEndpoint(seen)) || this.explained(unreachable, seen);
  }

  private urlOf({ key = '', query = {} }: S3Request): string {
    const { endpoint, bucket, pathStyle } = this.location;
    const base = pathStyle ? `${endpoint}/${bucket}` : endpoint.replace('://', `://${bucket}.`);
    const search = Object.entries(query).map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
    return `${base}/${key}${search.length > 0 ? '?' : ''}${search.join('&')}`;
  }

  private async attempt(call: S3Request, isRepeat: boolean): Promise<S3Response> {
    const { method, key, body, range } = call;
    const { signal, limit } = this;
    const [{ request }, dispatcher] = await Promise.all([outbound(), this.dispatcher]);
    const url = this.urlOf(call);
    const signed = await new AwsV4Signer({
      method,
      url,
      service: 's3',
      region: this.location.region,
      cache: this.signingKeys,
      accessKeyId: this.location.accessKey,
      secretAccessKey: this.secretKey,
      headers: {
        'x-amz-content-sha256': call.bodySha256 ?? sha256(body ?? ''),
        // Buckets with Object Lock require it.
        ...(body && { 'content-md5': createHash('md5').update(body).digest('base64') }),
        ...(range && { range: `bytes=${range.start}-${range.start + range.bytes - 1}` }),
      },
    }).sign();
    // Each slice that is sent restarts the timeout. One large buffer would have to leave within it.
    const isLarge = body !== undefined && body.length > 64 * 1024;
    if (body && !isLarge) await limit.take(body.length, signal);
    const {
      statusCode: status,
      headers,
      ...response
    } = await request(url, {
      method,
      dispatcher,
      signal,
      headersTimeout: SILENCE_MS,
      bodyTimeout: SILENCE_MS,
      headers: { ...Object.fromEntries(signed.headers), ...(body && { 'content-length': `${body.length}` }) },
      body: isLarge ? Readable.from(limit.slices(body, signal), { highWaterMark: 1 }) : body,
    });
    const parts: Buffer[] = [];
    let bytes = 0;
    for await (const part of response.body) {
      bytes += part.length;
      if (bytes > Math.max(range?.bytes ?? 0, MAX_XML_BYTES))
        throw rejected(`HTTP ${status}: the response is too long`);
      parts.push(part);
      await limit.take(part.length, signal);
    }
    const content = Buffer.concat(parts);
    const isOk = status >= 200 && status < 300;
    if (isOk && range && bytes !== range.bytes) throw damagedPoint(`${key}: wrong size`);
    const xml = isOk && range ? '' : content.toString();
    const code = textOf(xml, 'Code');
    // The earlier attempt may have succeeded although its response was lost. Reading the file back settles it.
    const mayBeDone =
      isRepeat &&
      method !== 'DELETE' &&
      (LOCKED.includes(code) || (method === 'POST' && code === 'NoSuchUpload'));
    // Completing a multipart upload can fail with status 200.
    if ((isOk && !xml.includes('<Error>')) || mayBeDone || (method === 'DELETE' && status === 404))
      return { body: content, headers };
    throw this.errorOf(call, status, code, this.detailsOf(xml));
  }

  /** Returns the storage's message with the region or endpoint that it expects, or the start of another server's page. */
  private detailsOf(body: string): string {
    if (!body.includes('<Error>')) {
      const title = textOf(body, 'title') || body.slice(0, 2000).replace(/<[^>]*>/g, ' ');
      return title.trim() && `· ${title.replace(/\s+/g, ' ').trim().slice(0, 100)}`;
    }
    const { bucket, region } = this.location;
    const endpoint = textOf(body, 'Endpoint').replace(`${bucket}.`, '');
    const expected = textOf(body, 'Region');
    return [
      textOf(body, 'Message').slice(0, 200),
      endpoint && `(${NOTE.expectedEndpoint} ${endpoint})`,
      // MinIO names its region in every error.
      textOf(body, 'Code').startsWith('Authorization') &&
        expected &&
        expected !== region &&
        `(${NOTE.expectedRegion} ${expected})`,
    ]
      .filter(Boolean)
      .join(' ');
  }

  /** A plain Error means that a retry may help. */
  private errorOf({ method, key, range }: S3Request, status: number, code: string, message: string): Error {
    const { bucket } = this.location;
    const seen = [`${method} ${key ?? bucket}: HTTP ${status}`, code, message]
      .filter(Boolean)
      .join(' ')
      .slice(0, 500);
    if (range && (code === 'NoSuchKey' || status === 416)) return damagedPoint(seen);
    if (code === 'InvalidObjectState') return archived(seen);
    if (LOCKED.includes(code)) return immutable(seen);
    if (NO_PATH_STYLE.includes(code)) return needsHostName(seen);
    if (status === 507 || NO_SPACE.includes(code)) return full(bucket, seen);
    if (status === 429 || SLOW_DOWN.test(code)) return overloaded(seen);
    if (status === 401 || status === 403) return this.explained(denied, seen);
    if (status < 300 || (status >= 500 && status !== 501) || code === 'RequestTimeout')
      return new Error(seen);
    const isWrongBucket = key === undefined || /Bucket/.test(code);
    return (isWrongBucket && this.blameEndpoint(seen)) || this.explained(rejected, seen);
  }
}
