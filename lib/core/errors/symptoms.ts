import type { Remedy, Text } from '@/lib/core/text';
import { NOTE } from './fixed-notes';

/** A pattern in the text of a failure, and the setting to change. `$1` stands for the pattern's first group. */
export type Symptom = [sign: RegExp, advice: Remedy];

/** Returns the advice of the first symptom that matches. It works on text, so stored failures get advice too. */
export function adviceFor(seen: string, symptoms: Symptom[]): Remedy | undefined {
  for (const [sign, advice] of symptoms) {
    const found = sign.exec(seen);
    const value = () => found?.[1] ?? '';
    if (found) return { ...advice, en: advice.en.replace('$1', value), zh: advice.zh.replace('$1', value) };
  }
  return undefined;
}

/** Returns the innermost cause of a network error in one line, with its code. */
export function failureText(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (error.cause instanceof Error) return failureText(error.cause);
  const { message, code } = error as NodeJS.ErrnoException;
  const line = message.trim().split('\n', 1)[0]?.slice(0, 250) ?? '';
  return typeof code === 'string' && !line.includes(code) ? `${line} (${code})`.trim() : line;
}

/** A server answered a TLS handshake in plain text. */
export const NOT_TLS = /wrong.version.number|packet.length.too.long|unknown.protocol/i;

export const UNTRUSTED = /self.signed|unable to (verify the first|get (local )?issuer) certificate/i;

/** Failures on the way through HTTP_PROXY or HTTPS_PROXY. They come first, because the proxy is then the peer. */
export const proxySymptoms: Symptom[] = [
  [
    new RegExp(`(HTTPS?_PROXY) ${NOTE.badProxy}`),
    {
      en: 'Set $1 to an address such as http://user:password@proxy:3128, and restart Deck. Percent-encode special characters in the password. SOCKS proxies and PAC files are not supported.',
      zh: '请将 $1 设为 http://user:password@proxy:3128 形式的地址，然后重启 Deck。密码中的特殊字符须进行百分号编码。不支持 SOCKS 代理和 PAC 文件。',
    },
  ],
  [
    new RegExp(String.raw`Proxy response \(407\).*${NOTE.viaProxy} (HTTPS?_PROXY)`),
    {
      en: 'The proxy requires a login. Put the right user and password in $1, as in http://user:password@proxy:3128, and restart Deck. Only Basic authentication is supported.',
      zh: '代理服务器要求认证。请在 $1 中填写正确的用户名和密码（如 http://user:password@proxy:3128），然后重启 Deck。仅支持 Basic 认证。',
    },
  ],
  [
    new RegExp(
      `(?:ECONNREFUSED|ENOTFOUND|EAI_AGAIN|E(?:HOST|NET)UNREACH|CONNECT_TIMEOUT).*${NOTE.viaProxy} (HTTPS?_PROXY)`,
    ),
    {
      en: 'Deck cannot reach the proxy. Correct its host and port in $1, or add the destination to NO_PROXY. Then restart Deck.',
      zh: 'Deck 无法连接代理服务器。请更正 $1 中的主机和端口，或将目标地址加入 NO_PROXY，然后重启 Deck。',
    },
  ],
  [
    new RegExp(`WRONG_VERSION_NUMBER.*${NOTE.viaProxy} (HTTPS?_PROXY)`),
    {
      en: 'The proxy or the destination does not use TLS. Most proxies need http:// in $1, even for HTTPS destinations. Otherwise start the destination’s address with http://.',
      zh: '代理服务器或目标服务未启用 TLS。即使目标是 HTTPS，$1 通常也应以 http:// 开头；否则请将目标地址改为以 http:// 开头。',
    },
  ],
  [
    new RegExp(
      String.raw`(?:Proxy response \(\d+\)|HTTP (?:403|50[234])(?: · |(?: [A-Za-z -]+)? · <)|${NOTE.noResponse}).*${NOTE.viaProxy} (HTTPS?_PROXY)`,
    ),
    {
      en: 'The proxy in $1 may block this destination or be unable to reach it. For an internal server, add its name or address range to NO_PROXY and restart Deck. Otherwise have the proxy allow this host and port.',
      zh: '$1 指定的代理服务器可能禁止访问或无法连接该目标。若是内网服务器，请将其名称或网段加入 NO_PROXY 后重启 Deck；否则请在代理上放行该主机和端口。',
    },
  ],
];

/** Failures that every kind of connection shares. `host` and `port` are the labels of its form's fields. */
export const networkSymptoms = (host: Text, port: Text): Symptom[] => [
  [
    /ENOTFOUND|EAI_AGAIN|EBADNAME|EDNS/,
    {
      en: `Deck’s host cannot resolve this name. Correct “${host.en}”, or add the name to DNS or /etc/hosts.`,
      zh: `Deck 所在主机无法解析该名称。请更正“${host.zh}”，或将该名称加入 DNS 或 /etc/hosts。`,
    },
  ],
  [
    /ECONNREFUSED/,
    {
      en: `Nothing listens on this port. Check “${port.en}” and that the service is running. In a container, localhost is the container itself.`,
      zh: `该端口上没有服务在监听。请检查“${port.zh}”，并确认服务正在运行。在容器中，localhost 指的是容器自身。`,
    },
  ],
  [
    /ALTNAME|does not match certificate/,
    {
      en: `The server’s certificate is for a different name. In “${host.en}”, use a name that the certificate lists.`,
      zh: `服务器证书与该名称不符。请在“${host.zh}”中使用证书列出的名称。`,
    },
  ],
  [
    /certificate (has expired|is not yet valid)/,
    {
      en: 'The server’s certificate is not valid today. Renew it, or correct the clock of Deck’s host.',
      zh: '服务器证书不在有效期内。请更新证书，或校准 Deck 所在主机的时间。',
    },
  ],
  [
    UNTRUSTED,
    {
      en: 'Deck does not trust the certificate. Set NODE_EXTRA_CA_CERTS to a PEM file with its CA and any intermediate certificates, and restart Deck.',
      zh: 'Deck 不信任该证书。请将 NODE_EXTRA_CA_CERTS 设为包含其 CA 及中间证书的 PEM 文件，然后重启 Deck。',
    },
  ],
  [
    /unsupported.protocol|alert.protocol.version|dh.key.too.small|legacy.renegotiation/i,
    {
      en: 'The server’s TLS is too old. Enable TLS 1.2 or later with current ciphers on the server.',
      zh: '服务器的 TLS 版本过旧。请在服务器上启用 TLS 1.2 或更高版本及较新的加密套件。',
    },
  ],
  [
    new RegExp(`E(HOST|NET)UNREACH|ETIMEDOUT|CONNECT_TIMEOUT|${NOTE.noConnection}|${NOTE.noResponse}`),
    {
      en: `The server did not respond. Check “${port.en}”, and that firewalls let Deck’s host reach it.`,
      zh: `服务器没有响应。请检查“${port.zh}”，并确认防火墙允许 Deck 所在主机访问。`,
    },
  ],
];

/** Failures of a connection to the URL in the field with this label. */
export const urlSymptoms = (field: Text): Symptom[] => [
  [
    NOT_TLS,
    {
      en: `This port does not use TLS. Start “${field.en}” with http://, or use the server’s HTTPS port.`,
      zh: `该端口未启用 TLS。请将“${field.zh}”改为以 http:// 开头，或改用服务器的 HTTPS 端口。`,
    },
  ],
  [
    /HTTP request (was sent )?to (an )?HTTPS|speaking plain HTTP/i,
    {
      en: `This port requires TLS. Start “${field.en}” with https://.`,
      zh: `该端口要求使用 TLS。请将“${field.zh}”改为以 https:// 开头。`,
    },
  ],
  [
    /other side closed|ECONNRESET|does not match the HTTP|HPE_/,
    {
      en: `The server did not answer in HTTP. Check the port in “${field.en}”, and whether it needs https://.`,
      zh: `服务器未按 HTTP 协议响应。请检查“${field.zh}”中的端口，以及是否应使用 https://。`,
    },
  ],
  [
    new RegExp(`CONNECT_TIMEOUT|ENETUNREACH|${NOTE.noResponse}`),
    {
      en: `The server did not respond. Check “${field.en}” and the firewall. If Deck’s host needs a proxy to reach the server, set HTTPS_PROXY and restart Deck.`,
      zh: `服务器没有响应。请检查“${field.zh}”和防火墙。若 Deck 所在主机须经代理访问，请设置 HTTPS_PROXY 后重启 Deck。`,
    },
  ],
  [
    /ENOTFOUND|EAI_AGAIN/,
    {
      en: `Deck’s host cannot resolve this name. Check “${field.en}” and DNS. If the host reaches the internet only through a proxy, set HTTPS_PROXY and restart Deck.`,
      zh: `Deck 所在主机无法解析该名称。请检查“${field.zh}”和 DNS。若该主机只能经代理访问互联网，请设置 HTTPS_PROXY 后重启 Deck。`,
    },
  ],
  ...networkSymptoms(field, field),
];

/** Returns advice if a field for a host name also holds a scheme, a port or a path. */
export function hostFieldProblem(host: string): Text | undefined {
  if (!/[/@]|^[^:]+:\d+\s*$/.test(host)) return undefined;
  return {
    en: 'Enter only the host name or IP address. The port has its own field.',
    zh: '请只填写主机名或 IP 地址，端口请填在单独的字段中。',
  };
}
