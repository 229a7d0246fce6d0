import { NOTE } from '@/lib/core/errors/fixed-notes';
import { adviceFor, NOT_TLS, networkSymptoms, type Symptom, UNTRUSTED } from '@/lib/core/errors/symptoms';
import type { Text } from '@/lib/core/text';

const withoutTls: Text = {
  en: 'The server does not seem to use TLS on this port. Clear “Use TLS”, or enter its TLS port, which is usually 6514.',
  zh: '服务器的该端口似乎未启用 TLS。请取消勾选“使用 TLS”，或填写其 TLS 端口（通常为 6514）。',
};

const symptoms: Symptom[] = [
  [
    /ECONNREFUSED/,
    {
      en: 'Nothing listens on this “TCP port”. Many syslog servers listen only on UDP, which Deck does not use. Enable a TCP input (rsyslog: imtcp).',
      zh: '该“TCP 端口”上没有服务在监听。许多 syslog 服务器只监听 UDP，而 Deck 不使用 UDP。请启用 TCP 输入（rsyslog：imtcp）。',
    },
  ],
  [NOT_TLS, withoutTls],
  [new RegExp(`${NOTE.noHandshake}|before secure TLS connection`), withoutTls],
  [
    UNTRUSTED,
    {
      en: 'Deck does not trust the server’s certificate. Paste its CA and any intermediate certificates into “CA certificate”.',
      zh: 'Deck 不信任服务器的证书。请将其 CA 及中间证书粘贴到“CA 证书”中。',
    },
  ],
  [
    /alert (certificate|bad certificate|unknown ca|handshake failure)/,
    {
      en: 'The server requires a client certificate that it trusts. Check “Client certificate” and “Client key”.',
      zh: '服务器要求提供其信任的客户端证书。请检查“客户端证书”和“客户端私钥”。',
    },
  ],
  [
    new RegExp(NOTE.replied),
    {
      en: 'A different service listens on this port, such as an HTTP collector. In “TCP port”, enter the port of a syslog input.',
      zh: '该端口上是其他服务（如 HTTP 采集器）。请在“TCP 端口”中填写 syslog 输入的端口。',
    },
  ],
  [
    new RegExp(`${NOTE.closedEarly}|ECONNRESET|EPIPE`),
    {
      en: 'The server hung up. Check that “Use TLS” and “Framing” match its input, whether it requires a “Client certificate”, and that it allows Deck’s address as a sender.',
      zh: '服务器断开了连接。请确认“使用 TLS”和“分帧方式”与其输入配置一致、是否需要“客户端证书”，以及是否允许 Deck 的地址发送日志。',
    },
  ],
  [
    new RegExp(NOTE.notRead),
    {
      en: 'The server is stalled, or a load balancer keeps the connection open. Check the server’s queue, and enter the server itself in “Host”.',
      zh: '服务器处理停滞，或负载均衡器未关闭连接。请检查服务器的队列，并在“主机”中直接填写该服务器。',
    },
  ],
  ...networkSymptoms({ en: 'Host', zh: '主机' }, { en: 'TCP port', zh: 'TCP 端口' }),
];

/** Returns the setting to change, given why sending failed. */
export const syslogAdvice = (failure: string): Text | undefined => adviceFor(failure, symptoms);
