import type { IncomingMessage } from 'node:http';
import { AppError } from '@/lib/core/errors/errors';
import { gatewayError } from '@/lib/core/http/gateway-error';
import type { Text } from '@/lib/core/text';
import { addressOf } from './connection';
import { EXIT, Failure, failure } from './failure';

const UNTRUSTED = /CERT|SELF_SIGNED|UNABLE_TO_(VERIFY|GET)/;
/** What OpenSSL's versions say when the reply to a handshake is not TLS. */
const NOT_TLS = /wrong version number|packet length too long|record layer failure/;

const insteadUse = (address: string): Text => ({ en: `Use ${address} instead.`, zh: `请改用 ${address}。` });

/** Returns why a request got no response. */
export function unreachable(url: URL, error: NodeJS.ErrnoException): Failure {
  const { host, protocol } = url;
  const seen = error.message || error.code;
  // Never tried by itself, because the token would be sent unencrypted.
  if (NOT_TLS.test(error.message)) {
    const plain = new AppError('CLIENT-UNREACHABLE', {
      en: `${host} serves plain HTTP, not HTTPS.`,
      zh: `${host} 使用的是 HTTP，而不是 HTTPS。`,
      remedy: insteadUse(`http://${host}`),
    });
    return failure(plain, EXIT.noAccess);
  }
  if (!UNTRUSTED.test(error.code ?? '')) {
    const message = { en: `Deck did not respond at ${host}.`, zh: `${host} 上的 Deck 没有响应。` };
    // A TLS server hangs up on plain HTTP.
    const mayBeTls = protocol === 'http:' && /^(ECONNRESET|HPE_)/.test(error.code ?? '');
    const remedy = {
      en: `If Deck serves HTTPS, use https://${host}. Otherwise, check that Deck is running.`,
      zh: `如果 Deck 使用 HTTPS，请改用 https://${host}；否则请确认 Deck 正在运行。`,
    };
    return failure(
      new AppError('CLIENT-UNREACHABLE', { ...message, seen, ...(mayBeTls && { remedy }) }),
      EXIT.noAccess,
      true,
    );
  }
  const untrusted = new AppError('CLIENT-CERTIFICATE', {
    en: `The certificate of ${host} is not trusted.`,
    zh: `${host} 的证书不受信任。`,
    seen,
    remedy: {
      en: 'If Deck generated its certificate, specify self-signed/cert.pem from Deck’s data directory, or a current copy of it, with --ca or DECK_CA_FILE. For the service, that is /var/lib/deck/self-signed/cert.pem. If a private certificate authority (CA) issued the certificate, specify the CA’s PEM file, and use a host name that the certificate lists.',
      zh: '如果证书由 Deck 生成，请通过 --ca 或 DECK_CA_FILE 指定 Deck 数据目录下的 self-signed/cert.pem 或其最新副本；以服务方式运行时，路径为 /var/lib/deck/self-signed/cert.pem。如果证书由私有 CA 签发，请指定该 CA 的 PEM 文件，并使用证书中的主机名。',
    },
  });
  return failure(untrusted, EXIT.noAccess);
}

/** Returns how to correct the address, if the response shows a mistake in it. */
function correction(url: URL, { statusCode = 0, headers }: IncomingMessage): Text | undefined {
  const target = URL.parse(headers.location ?? '');
  if (url.protocol === 'http:' && target?.protocol === 'https:' && target.hostname === url.hostname)
    return insteadUse(target.origin);
  if (addressOf(url) !== url.origin && statusCode < 500 && statusCode !== 413)
    return {
      en: `Leave out the path of the page: use ${url.origin}.`,
      zh: `请去掉页面路径，改用 ${url.origin}。`,
    };
  return undefined;
}

/**
 * Returns why a response is not Deck's. Once Deck has answered at the address, an unknown page stands for an outage.
 * Redirects are not followed, because they would send the token elsewhere.
 */
export function notDeck(url: URL, response: IncomingMessage, hasAnswered: boolean): Failure {
  const { statusCode = 0, headers } = response;
  const remedy = hasAnswered ? undefined : correction(url, response);
  const ofProxy = !remedy && gatewayError(statusCode);
  if (ofProxy) return new Failure(ofProxy, EXIT.noAccess, statusCode >= 502 || statusCode === 408);
  const general = hasAnswered
    ? {
        en: 'Check that Deck is running, and that any proxy in front of it passes requests on.',
        zh: '请确认 Deck 正在运行，且其前面的代理（如有）能正常转发请求。',
      }
    : {
        en: 'Check the address and port, and whether it starts with http:// or https://.',
        zh: '请检查地址和端口，以及应使用 http:// 还是 https://。',
      };
  const error = new AppError('CLIENT-RESPONSE', {
    en: `The response from ${addressOf(url)} did not come from Deck’s API.`,
    zh: `${addressOf(url)} 的响应并非来自 Deck 的 API。`,
    seen: [`HTTP ${statusCode}`, headers.location].filter(Boolean).join(' → '),
    remedy: remedy ?? general,
  });
  return failure(error, EXIT.noAccess, hasAnswered || statusCode >= 502);
}
