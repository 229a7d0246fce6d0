import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { withAdvice } from './symptoms';

/** Explains why a connection to a directory or provider failed. */
export function connectionError(address: string, thrown: unknown): AppError {
  let error = thrown as NodeJS.ErrnoException;
  // fetch wraps the socket's error once, and a proxy's twice.
  for (let depth = 0; depth < 3 && error.cause instanceof Error; depth++) error = error.cause;
  return withAdvice(classify(address, error), `${address} ${error.code} ${error.message}`);
}

function classify(address: string, error: NodeJS.ErrnoException): AppError {
  const code = typeof error.code === 'string' ? error.code : '';
  const seen = show(error.message || code);
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return new AppError('SIGN-IN-CERTIFICATE', {
      en: `The certificate of ${address} was issued for another host name.`,
      zh: `${address} 的证书是为其他主机名签发的。`,
      seen: error.message.slice(0, 400),
      remedy: { en: 'Use a host name that the certificate lists.', zh: '请使用证书中列出的主机名。' },
    });
  if (/^CERT_(HAS_EXPIRED|NOT_YET_VALID)/.test(code))
    return new AppError('SIGN-IN-CERTIFICATE', {
      en: `The certificate of ${address} has expired or is not valid yet.`,
      zh: `${address} 的证书已过期或尚未生效。`,
      seen,
      remedy: {
        en: 'Renew the certificate, or correct Deck’s clock.',
        zh: '请更新证书，或校准 Deck 的时钟。',
      },
    });
  if (/CERT|UNABLE_TO_VERIFY|INVALID_CA/.test(code))
    return new AppError('SIGN-IN-CERTIFICATE', {
      en: `Deck does not trust the certificate of ${address}.`,
      zh: `Deck 不信任 ${address} 的证书。`,
      seen,
      remedy: {
        en: 'In the “CA certificate” field, paste your root CA certificate and any intermediate certificates.',
        zh: '请将根 CA 及中间 CA 的证书粘贴到“CA 证书”中。',
      },
    });
  if (/^ERR_SSL|^EPROTO$|^ECONNRESET$/.test(code) || /Connection closed|Socket error/.test(error.message))
    return new AppError('SIGN-IN-UNREACHABLE', {
      en: `${address} closed the connection. The protocol in the URL may not match the server’s TLS setup.`,
      zh: `${address} 关闭了连接。URL 中的协议可能与服务器的 TLS 设置不匹配。`,
      seen,
      remedy: {
        en: 'Check that the protocol in the URL matches the port. The usual ports are 636 for ldaps://, 389 for ldap:// and 443 for https://.',
        zh: '请确认协议与端口匹配。通常 ldaps:// 使用 636，ldap:// 使用 389，https:// 使用 443。',
      },
    });
  return new AppError('SIGN-IN-UNREACHABLE', {
    en: `Deck cannot reach ${address}, or the connection timed out.`,
    zh: `Deck 无法连接 ${address}，或对方未及时响应。`,
    seen,
    remedy: {
      en: 'Check the host name, the port and the firewall between Deck and the server.',
      zh: '请检查主机名、端口以及 Deck 与该服务器之间的防火墙。',
    },
  });
}
