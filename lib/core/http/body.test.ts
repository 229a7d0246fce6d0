import { expect, test } from 'vitest';
import { limited } from './body';

test('passes a body up to the size limit, and aborts a larger one without reading the rest', async () => {
  let sent = 0;
  const long = () =>
    new ReadableStream<Uint8Array>({
      pull: (to) => (++sent > 1000 ? to.close() : to.enqueue(new Uint8Array(10))),
    });
  const short = new Response(new Uint8Array(100)).body as ReadableStream<Uint8Array>;
  expect((await new Response(limited(short, 100)).arrayBuffer()).byteLength).toBe(100);
  await expect(new Response(limited(long(), 100)).arrayBuffer()).rejects.toMatchObject({
    code: 'TOO-LARGE',
  });
  expect(sent).toBeLessThan(20);
});
