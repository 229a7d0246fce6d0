import { PassThrough, Readable } from 'node:stream';
import { sendResponse } from 'next/dist/server/send-response';
import { expect, test } from 'vitest';
import { eventStream } from './sse';
import { webStream } from './web-stream';

/** Passes a body to Next as the response to a HEAD request. */
const answerHead = (body: ReadableStream): Promise<void> =>
  sendResponse(
    { method: 'HEAD' } as never,
    { originalResponse: new PassThrough() } as never,
    new Response(body),
  );

test('a HEAD request ends an event stream', async () => {
  let signal: AbortSignal | undefined;
  await answerHead(
    eventStream(new AbortController().signal, 1024, (out) => {
      signal = out.signal;
    }),
  );
  expect(signal?.aborted).toBe(true);
});

test.each([0, 1, 5])(
  'a HEAD request closes a download after %i turns, without an exception',
  async (turns) => {
    const source = new PassThrough();
    source.write('ready');
    const body = webStream(source);
    for (let turn = 0; turn < turns; turn++) await Promise.resolve();
    await answerHead(body);
    await expect.poll(() => source.closed).toBe(true);
  },
);

test('a download arrives whole, or fails with its source', async () => {
  expect(await new Response(webStream(Readable.from(['行情', Buffer.from('!')]))).text()).toBe('行情!');
  const source = new PassThrough();
  const text = new Response(webStream(source)).text();
  source.write('half', () => source.destroy(new Error('host lost')));
  await expect(text).rejects.toThrow('host lost');
});
