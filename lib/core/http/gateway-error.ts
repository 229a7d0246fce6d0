import type { Text } from '@/lib/core/text';

interface GatewayError {
  code: string;
  text: Text;
  remedy: Text;
  seen?: string;
}

/** What a reverse proxy in front of Deck means by the statuses that it sends itself. The console and the `deck` command show these. */
const known: [statuses: number[], error: GatewayError][] = [
  [
    [413],
    {
      code: 'PROXY-TOO-LARGE',
      text: {
        en: 'A proxy in front of Deck rejected the request because of its size.',
        zh: 'Deck 前面的代理因请求过大而将其拒绝。',
      },
      remedy: {
        en: 'Raise the proxy’s limit for request bodies, then try again. nginx: client_max_body_size 0. ingress-nginx: proxy-body-size. Apache: LimitRequestBody.',
        zh: '请调大代理的请求体大小限制后重试。nginx：client_max_body_size 0；ingress-nginx：proxy-body-size；Apache：LimitRequestBody。',
      },
    },
  ],
  [
    [408, 504, 524],
    {
      code: 'PROXY-TIMEOUT',
      text: {
        en: 'A proxy in front of Deck stopped waiting. Deck may still have carried out the request.',
        zh: 'Deck 前面的代理等待超时，但 Deck 可能已经执行了该请求。',
      },
      remedy: {
        en: 'Check the result before you try again. Raise the proxy’s timeout (nginx: proxy_read_timeout 300s).',
        zh: '请先确认结果，再决定是否重试，并调大代理的超时时间（nginx：proxy_read_timeout 300s）。',
      },
    },
  ],
  [
    [502, 503],
    {
      code: 'PROXY-NO-UPSTREAM',
      text: {
        en: 'A proxy in front of Deck got no valid response from Deck.',
        zh: 'Deck 前面的代理未收到 Deck 的有效响应。',
      },
      remedy: {
        en: 'Check that Deck is running, and that the proxy uses its scheme, address and port (nginx: proxy_pass). The proxy’s error log has the cause.',
        zh: '请确认 Deck 正在运行，且代理使用的协议、地址和端口正确（nginx：proxy_pass）。具体原因见代理的错误日志。',
      },
    },
  ],
  [
    [401, 403, 405, 406],
    {
      code: 'PROXY-BLOCKED',
      text: {
        en: 'The request was blocked before Deck could handle it.',
        zh: '请求在 Deck 处理之前被拦截。',
      },
      remedy: {
        en: 'Try again. If it happens again, check that DECK_URL is the address at which you reach Deck, and that no proxy or web application firewall blocks requests to Deck, such as POST requests.',
        zh: '请重试。若再次出现，请确认 DECK_URL 与您访问 Deck 的地址一致，且代理或 Web 应用防火墙未拦截发往 Deck 的请求（如 POST 请求）。',
      },
    },
  ],
  [
    [414, 431],
    {
      code: 'PROXY-HEADERS',
      text: { en: 'The request’s address or headers are too long.', zh: '请求的地址或请求头过长。' },
      remedy: {
        en: 'Raise the proxy’s limit (nginx: large_client_header_buffers). In a browser, deleting this domain’s cookies may be enough.',
        zh: '请调大代理的限制（nginx：large_client_header_buffers）。在浏览器中，也可尝试清除该域名的 Cookie。',
      },
    },
  ],
];

/** Returns the error for a response that does not carry one of Deck's own. */
export function gatewayError(status: number | undefined): GatewayError | undefined {
  const error = known.find(([statuses]) => statuses.includes(status ?? 0))?.[1];
  return error && { ...error, seen: `HTTP ${status}` };
}
