import { handleConsole } from '@/lib/api/console';
import { handleApi } from '@/lib/api/handle';
import { type AnyRequest, paramsIn, takesQuery } from '@/lib/api/request';
import { allRequests, apiRoutes } from '@/lib/api/requests';
import { probed } from './probe';
import { type Rule, ruleOf } from './rules';
import type { Answer } from './surface';

type Input = Record<string, unknown>;

/** One way to make one request. */
export interface Entry {
  /** Such as `route listHosts` and `API GET /runs/{runId}`. */
  name: string;
  id: string;
  request: AnyRequest;
  rule: Rule;
  /** The console's entries take the user from the mocked `next/headers`. */
  call(input: Input, token?: string): Promise<Answer & { headers?: Headers }>;
}

/** Sends a request and reads its response. A stream is closed after its first events. */
async function answerOf(
  address: string,
  request: AnyRequest,
  fields: Input,
  handle: (http: Request) => Promise<Response>,
  sent: HeadersInit = {},
): Promise<Answer & { headers: Headers }> {
  const left = new AbortController();
  const query = takesQuery(request) ? new URLSearchParams(JSON.parse(JSON.stringify(fields))) : '';
  const body = takesQuery(request) ? undefined : JSON.stringify(fields);
  const init = { method: request.method, headers: sent, signal: left.signal, body };
  const response = await handle(new Request(`http://deck${address}?${query}`, init));
  const { headers } = response;
  if (headers.get('content-type')?.includes('event-stream')) setImmediate(() => left.abort());
  const text = Buffer.from(await response.arrayBuffer()).toString();
  return { text, headers, code: response.ok ? undefined : JSON.parse(text).error.code };
}

const withParams = (path: string | undefined, input: Input): Input => ({
  ...Object.fromEntries(paramsIn(path).map((name) => [name, '1'])),
  ...input,
});

function consoleEntry([id, request]: [string, AnyRequest]): Entry {
  const probe = probed(request);
  const handle = (http: Request) => handleConsole(http, { params: Promise.resolve({ name: id }) });
  return {
    name: `route ${id}`,
    id,
    request,
    rule: ruleOf(request),
    call: (input) => probe(() => answerOf(`/api/${id}`, request, withParams(request.path, input), handle)),
  };
}

/** Every request through each way in. The API takes only the fields of a path from `input`, and those under `rest`. */
export function allEntries(): Entry[] {
  const api = apiRoutes.map((route): Entry => {
    const probe = probed(route);
    return {
      name: `API ${route.method} ${route.path}`,
      id: route.id,
      request: route,
      rule: ruleOf(route, paramsIn(route.path)),
      call(input, token) {
        const path = route.path.replace(/\{(\w+)\}/g, (_, name: string) => String(input[name] ?? 1));
        const headers: HeadersInit = token ? { authorization: `Bearer ${token}` } : {};
        return probe(() =>
          answerOf(`/api/v1${path}`, route, (input.rest ?? {}) as Input, handleApi, headers),
        );
      },
    };
  });
  return [...api, ...[...allRequests].map(consoleEntry)];
}
