import { afterEach, beforeEach, expect, test } from 'vitest';
import type { AppError } from '@/lib/core/errors/errors';
import { fakeS3 } from '@/lib/testing/fake-s3';
import { S3Client } from './s3-client';
import type { S3Location } from './schemas';

let s3: Awaited<ReturnType<typeof fakeS3>>;
beforeEach(async () => {
  s3 = await fakeS3();
});
afterEach(() => s3.close());

async function remedy(change: Partial<S3Location> = {}): Promise<string | undefined> {
  const client = new S3Client({ ...s3.location, ...change }, 'secret', new AbortController().signal, []);
  const error = await client.send({ method: 'PUT', key: 'a', body: Buffer.from('a') }).catch((e) => e);
  await client.close();
  return (error as AppError).detail.remedy?.en;
}

const xml = (code: string, message = '', more = '') =>
  `<Error><Code>${code}</Code><Message>${message}</Message>${more}</Error>`;

test.each([
  [400, xml('AuthorizationHeaderMalformed', '', '<Region>cn-north-1</Region>'), '“Region” to cn-north-1'],
  [400, xml('AuthorizationHeaderMalformed', "the region 'a' is wrong; expecting 'NL'"), '“Region” to NL'],
  [301, xml('PermanentRedirect', '', '<Endpoint>s3.b.example</Endpoint>'), '“Endpoint” to s3.b.example'],
  [403, xml('AccessDenied', '', '<Endpoint>oss-b.example</Endpoint>'), '“Endpoint” to oss-b.example'],
  [400, xml('InvalidArgument', 'S3 API Requests must be made to API port.'), 'web console'],
  [400, xml('PublicEndpointForbidden'), 'internal endpoint'],
  [403, xml('InvalidAccessKeyId'), '“Access key”'],
  [403, xml('SignatureDoesNotMatch'), 'Host header'],
  [403, xml('RequestTimeTooSkewed'), 'NTP'],
  [403, xml('AccessDenied'), 's3:PutObject'],
  [403, xml('AccessDenied'), 's3:ListBucketMultipartUploads on the bucket'],
  [404, xml('NoSuchBucket'), 'Create the bucket'],
  [413, '<html><title>413 Request Entity Too Large</title></html>', 'client_max_body_size'],
  [400, 'Client sent an HTTP request to an HTTPS server.', 'with https://'],
  [400, '<html><title>400 The plain HTTP request was sent to HTTPS port</title></html>', 'with https://'],
  [405, '<html>Not Allowed</html>', 'S3 API'],
  [302, '', 'redirect'],
])('HTTP %i %s names the setting to change', async (status, body, expected) => {
  s3.quirks.intercept = () => ({ status, body });
  expect(await remedy()).toContain(expected);
});

test('a wrong scheme or port names the endpoint', async () => {
  expect(await remedy({ endpoint: s3.location.endpoint.replace('http:', 'https:') })).toContain(
    'with http://',
  );
  s3.close();
  expect(await remedy()).toMatch(/Nothing listens.*“Endpoint”/);
});
