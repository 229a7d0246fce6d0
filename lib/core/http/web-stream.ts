import type { Readable } from 'node:stream';

/**
 * Returns a response body that destroys its source when it is cancelled. Next cancels the body of a HEAD request at
 * once, which can make `Readable.toWeb` throw an uncaught exception on Node.js 20.
 */
export function webStream(source: Readable): ReadableStream<Uint8Array> {
  const chunks: AsyncIterator<Uint8Array | string> = source[Symbol.asyncIterator]();
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await chunks.next();
      if (done) controller.close();
      else controller.enqueue(typeof value === 'string' ? Buffer.from(value) : value);
    },
    cancel: () => void source.destroy(),
  });
}
