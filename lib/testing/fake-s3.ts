import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

type Reply = { status?: number; body?: string | Buffer; headers?: Record<string, string> };

export const s3Error = (status: number, code: string): Reply => ({
  status,
  body: `<Error><Code>${code}</Code></Error>`,
});

/** What real storages do and SeaweedFS cannot be made to do. */
export interface Quirks {
  /** Responds to ListObjectsV2 with a page of ListObjects, or rejects it. */
  listing?: 'older' | 'rejects-v2';
  /** Keys that cannot be replaced or deleted, as under a retention policy of Alibaba OSS. */
  locked?: (key: string) => boolean;
  versioned?: boolean;
  /** Replaces a response before the request has any effect. */
  intercept?: (method: string, url: URL) => Reply | undefined;
  /** The response to the next CompleteMultipartUpload is lost. */
  loseCompletion?: boolean;
}

/** An S3 server in memory, on loopback, that checks no signature. Its bucket is `backups`. */
export async function fakeS3() {
  const objects = new Map<string, Buffer>();
  /** The storage class of objects that are not in STANDARD. Only GLACIER makes them unreadable. */
  const classes = new Map<string, string>();
  const uploads = new Map<string, Buffer[]>();
  const quirks: Quirks = {};

  function list(query: URLSearchParams): Reply {
    if (query.has('list-type') && quirks.listing === 'rejects-v2') return s3Error(501, 'NotImplemented');
    const after = query.get(quirks.listing ? 'marker' : 'continuation-token') ?? '';
    const keys = [...objects.keys()].filter(
      (key) => key.startsWith(query.get('prefix') ?? '') && key > after,
    );
    const page = keys.sort().slice(0, Number(query.get('max-keys') ?? 1000));
    const entries = page.map(
      (key) =>
        `<Contents><Key>${key}</Key><Size>${objects.get(key)?.length}</Size><StorageClass>${classes.get(key) ?? 'STANDARD'}</StorageClass></Contents>`,
    );
    const token = quirks.listing ? '' : `<NextContinuationToken>${page.at(-1)}</NextContinuationToken>`;
    const more = keys.length > page.length ? `<IsTruncated>true</IsTruncated>${token}` : '';
    return { body: `<ListBucketResult>${more}${entries.join('')}</ListBucketResult>` };
  }

  function read(key: string, range = ''): Reply {
    const [start = 0, end = 0] = range.match(/\d+/g)?.map(Number) ?? [];
    if (classes.get(key) === 'GLACIER') return s3Error(403, 'InvalidObjectState');
    const body = objects.get(key)?.subarray(start, end + 1);
    return body ? { status: 206, body } : s3Error(404, 'NoSuchKey');
  }

  function change(method: string, key: string, query: URLSearchParams, body: Buffer): Reply | undefined {
    if (query.has('uploads')) {
      uploads.set(key, []);
      return { body: '<UploadId>1</UploadId>' };
    }
    const parts = uploads.get(key);
    if (query.has('uploadId') && !parts) return s3Error(404, 'NoSuchUpload');
    if (parts && query.has('partNumber')) {
      parts[Number(query.get('partNumber')) - 1] = body;
      return { headers: { etag: '"part"' } };
    }
    if (objects.has(key) && quirks.locked?.(key)) return s3Error(409, 'FileImmutable');
    uploads.delete(key);
    classes.delete(key);
    if (method === 'DELETE') {
      if (!query.has('uploadId')) objects.delete(key);
      return { status: 204, headers: quirks.versioned ? { 'x-amz-delete-marker': 'true' } : {} };
    }
    objects.set(key, method === 'POST' ? Buffer.concat(parts ?? []) : body);
    if (method !== 'POST' || !quirks.loseCompletion) return {};
    quirks.loseCompletion = false;
    return undefined;
  }

  async function respond(request: IncomingMessage): Promise<Reply | undefined> {
    const { method = '' } = request;
    const url = new URL(request.url ?? '', 'http://s3');
    const body = await buffer(request);
    const key = url.pathname.replace('/backups/', '');
    const intercepted = quirks.intercept?.(method, url);
    if (intercepted) return intercepted;
    if (method !== 'GET') return change(method, key, url.searchParams, body);
    return key ? read(key, request.headers.range) : list(url.searchParams);
  }

  const server = createServer(async (request, response) => {
    const reply = await respond(request).catch(() => undefined);
    if (reply) response.writeHead(reply.status ?? 200, reply.headers).end(reply.body);
    else response.destroy();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const location = {
    kind: 's3' as const,
    endpoint,
    bucket: 'backups',
    prefix: '',
    region: 'us-east-1',
    pathStyle: true,
    accessKey: 'deck',
  };
  const close = (): void => {
    server.close();
    server.closeAllConnections();
  };
  return { location, objects, classes, quirks, close };
}
