import { afterEach, expect, test, vi } from 'vitest';
import { fetchEvents } from './fetch-events';

afterEach(() => vi.unstubAllGlobals());

async function read(response: Response): Promise<unknown[]> {
  vi.stubGlobal('fetch', async () => response);
  const events: unknown[] = [];
  for await (const event of fetchEvents('/events', new AbortController().signal)) events.push(event);
  return events;
}

test('events and characters may be split anywhere, and a cut-off event is left out', async () => {
  const body = new ReadableStream({
    start(controller) {
      for (const byte of Buffer.from(
        'event: a\ndata: "查询"\n\n: heartbeat\n\nevent: b\ndata: 2\n\nevent: c\ndata: 3',
      ))
        controller.enqueue(Uint8Array.of(byte));
      controller.close();
    },
  });
  expect(await read(new Response(body))).toEqual([
    { event: 'a', data: '查询' },
    { event: 'b', data: 2 },
  ]);
});

test('a refusal keeps the server’s error', async () => {
  const error = { code: 'NOT-FOUND', text: { en: 'Gone.', zh: '不存在。' } };
  await expect(read(Response.json({ error }, { status: 404 }))).rejects.toMatchObject({ shown: error });
});
