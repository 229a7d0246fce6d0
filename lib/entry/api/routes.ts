import { Readable } from 'node:stream';
import { webStream } from '@/lib/core/http/web-stream';
import type { AnyRequest, Context } from './request';
import type { ApiRoute } from './route';

const unmoved: readonly ApiRoute[] = [];

/** The routes that have no definition in `requests` yet. */
export const oldRoutes = unmoved.map(
  (old) =>
    ({
      ...old,
      input: old.body ?? old.query,
      output: old.response,
      audit: old.method === 'POST' && old.exempt !== 'reads' ? 'setting.configuration' : undefined,
      async run(input: Record<string, string>, actor: never, { http, once }: Context) {
        const inPath = ([name]: [string, unknown]) => old.path.includes(`{${name}}`);
        const params = Object.fromEntries(Object.entries(input).filter(inPath));
        const rest = Object.fromEntries(Object.entries(input).filter((each) => !inPath(each)));
        const result = await old.handle({ params, query: rest, body: rest, actor, once, request: http });
        return result instanceof Readable
          ? new Response(webStream(result), { headers: { 'Content-Type': `${old.download}` } })
          : result;
      },
    }) as AnyRequest & { id: string },
);
