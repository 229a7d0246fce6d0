import { AppError } from '@/lib/core/errors/errors';

/** Enough for a spec with thousands of nodes, or for all config files of a cluster. */
const MAX_JSON_BYTES = 4_000_000;

const tooLarge = (max: number) =>
  new AppError('TOO-LARGE', {
    en: 'The request is too large.',
    zh: '请求内容过大。',
    seen: `> ${max} bytes`,
  });

/** Streams a body and throws TOO-LARGE once it exceeds `max` bytes. The sender may not have declared a length. */
export function limited(body: ReadableStream<Uint8Array>, max: number): ReadableStream<Uint8Array> {
  let bytes = 0;
  const meter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, controller) {
      bytes += chunk.length;
      if (bytes > max) throw tooLarge(max);
      controller.enqueue(chunk);
    },
  });
  return body.pipeThrough(meter);
}

/** Like `limited`, but throws at once if the declared length is too large. */
export function bodyWithin(request: Request, max: number): ReadableStream<Uint8Array> {
  if (Number(request.headers.get('content-length')) > max) throw tooLarge(max);
  return limited(request.body ?? new Blob([]).stream(), max);
}

/** Returns the request's JSON object, or `{}` for an empty body. Throws TOO-LARGE before buffering it, and INVALID for anything but an object. */
export async function readJson(request: Request): Promise<object> {
  if (!request.body) return {};
  const text = await new Response(bodyWithin(request, MAX_JSON_BYTES)).text();
  try {
    const value: unknown = text === '' ? {} : JSON.parse(text);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value;
  } catch {
    // Reported below. The parser's message would echo the request body.
  }
  throw new AppError('INVALID', {
    en: 'The request body must be a JSON object.',
    zh: '请求内容应为 JSON 对象。',
  });
}
