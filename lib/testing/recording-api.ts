import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { afterAll } from 'vitest';

interface RecordingApi {
  env: { DECK_URL: string; DECK_TOKEN: string };
  requests: string[];
}

const REFUSAL = { error: { code: 'FORBIDDEN', text: { en: 'Refused.', zh: '已拒绝。' } } };

/** Serves fixed answers by path on loopback, refuses other paths, and never answers `null`. Call it at the top of a test file. */
export async function recordingApi(answers: [RegExp, object | null][]): Promise<RecordingApi> {
  const requests: string[] = [];
  const server = createServer(async (request, response) => {
    const { method, url = '', headers } = request;
    const key = headers['idempotency-key']?.toString().replace(/^[\da-f-]{36}$/, 'random');
    requests.push([method, url, key && `key=${key}`, await text(request)].filter(Boolean).join(' '));
    const answer = answers.find(([path]) => path.test(url.replace(/\?.*/, '')))?.[1];
    if (answer !== null) response.writeHead(answer ? 200 : 403).end(JSON.stringify(answer ?? REFUSAL));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  afterAll(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  return { env: { DECK_URL: `http://127.0.0.1:${port}`, DECK_TOKEN: 'deck_recorded' }, requests };
}
