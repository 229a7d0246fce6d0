import { Readable } from 'node:stream';
import { webStream } from '@/lib/core/http/web-stream';

/** Returns a response that the browser saves as a text file with this name. */
export function download(name: string, type: string, text: BodyInit | Readable): Response {
  const body = text instanceof Readable ? webStream(text) : text;
  return new Response(body, {
    headers: {
      'Content-Type': `${type}; charset=utf-8`,
      'Content-Disposition': `attachment; filename="${name}"`,
    },
  });
}
