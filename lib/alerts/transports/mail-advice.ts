import { NOTE } from '@/lib/core/errors/fixed-notes';
import { adviceFor, NOT_TLS, networkSymptoms, type Symptom } from '@/lib/core/errors/symptoms';
import type { Text } from '@/lib/core/text';

const symptoms: Symptom[] = [
  [
    NOT_TLS,
    {
      en: 'This port does not start with TLS. Set “Encryption” to STARTTLS, or use port 465.',
      zh: '该端口不支持直接 TLS。请将“加密方式”改为 STARTTLS，或改用 465 端口。',
    },
  ],
  [
    /Greeting never received|ETIMEDOUT · Timeout|Invalid greeting|EPROTOCOL · [^45]|Connection closed/,
    {
      en: 'No mail server greeted Deck. Port 465 needs “Encryption” set to implicit TLS. Otherwise check that “Port” is the SMTP port, not that of IMAP or POP3.',
      zh: '未收到邮件服务器的问候。465 端口须将“加密方式”设为直接 TLS；其他情况请确认“端口”是 SMTP 端口，而非 IMAP 或 POP3 端口。',
    },
  ],
  [
    /^ETLS · [45]\d\d/,
    {
      en: 'The server does not offer STARTTLS on this port. Use port 587, or change “Encryption”.',
      zh: '服务器在该端口上不提供 STARTTLS。请改用 587 端口，或更改“加密方式”。',
    },
  ],
  [
    /must issue a STARTTLS|STARTTLS is required|encryption required|· 538/i,
    {
      en: 'The server requires TLS. Set “Encryption” to STARTTLS.',
      zh: '服务器要求加密。请将“加密方式”改为 STARTTLS。',
    },
  ],
  [
    /5\.7\.139|SmtpClientAuthentication/,
    {
      en: 'Microsoft 365 does not allow this mailbox to sign in to SMTP with a password. Have “Authenticated SMTP” enabled for it, or use an internal relay.',
      zh: 'Microsoft 365 不允许该邮箱使用密码登录 SMTP。请为其启用“经过身份验证的 SMTP”，或改用内部中继服务器。',
    },
  ],
  [
    /authentication not enabled|Unrecognized authentication type|^EAUTH · 50[234]/i,
    {
      en: 'The server accepts no password on this connection. Set “Encryption” to STARTTLS on port 587, or clear “User” for a relay that needs no login.',
      zh: '服务器在该连接上不接受密码认证。请改用 587 端口并将“加密方式”设为 STARTTLS；若中继服务器无需登录，请清空“用户名”。',
    },
  ],
  [
    /^EAUTH/,
    {
      en: 'Check “User” and “Password”. The user is usually the whole address. QQ Mail, 163 and Gmail need SMTP enabled and an authorization code or app password instead of the login password.',
      zh: '请检查“用户名”和“密码”。用户名通常是完整的邮箱地址。QQ 邮箱、163 邮箱和 Gmail 须开启 SMTP，并使用授权码（应用专用密码）而非登录密码。',
    },
  ],
  [
    /Helo command rejected|helohost/i,
    {
      en: 'The server rejects the name of Deck’s host. Give that host a fully qualified name, or sign in with “User” and “Password”.',
      zh: '服务器拒绝了 Deck 所在主机的名称。请为该主机设置完整域名，或填写“用户名”和“密码”登录。',
    },
  ],
  [
    /· 530|authentication (is )?required|not authenticated|must authenticate|need.* auth|relay(ing)? (access )?(denied|not)|(unable to|denies|not allowed) relay|Client host rejected/i,
    {
      en: 'The server does not relay mail for Deck. Enter “User” and “Password”, or have the address of Deck’s host added to the server’s allowed relay clients.',
      zh: '服务器拒绝为 Deck 转发邮件。请填写“用户名”和“密码”，或将 Deck 所在主机的地址加入服务器的中继白名单。',
    },
  ],
  [
    /MAIL FROM · 5|sender address rejected|send ?as|mail from (address|account|must)|"From" header/i,
    {
      en: 'The server rejects the sender. Set “From” to the mailbox of “User”, or to an address that it may send as.',
      zh: '服务器拒绝了发件人。请将“发件人”设为“用户名”对应的邮箱，或该用户有权代发的地址。',
    },
  ],
  [
    new RegExp(String.raw`RCPT TO · 5|${NOTE.someRefused} \d`),
    {
      en: 'The server rejected a recipient. Check the addresses in “To”.',
      zh: '服务器拒绝了收件人。请检查“收件人”中的地址。',
    },
  ],
  [
    /· 5\d\d.*(spam|DT:SPM)/i,
    {
      en: 'The server’s spam filter rejected the message. Add the address in “From” to its allowed senders.',
      zh: '邮件被服务器的反垃圾策略拒绝。请将“发件人”地址加入白名单。',
    },
  ],
  [
    /Connection timeout|connect ETIMEDOUT/,
    {
      en: 'The server did not respond. Check “Port” and the firewall. Many clouds block port 25, so try 465 or 587. Mail does not use HTTP_PROXY.',
      zh: '服务器没有响应。请检查“端口”和防火墙。许多云平台封禁 25 端口，可改用 465 或 587。邮件不经过 HTTP_PROXY。',
    },
  ],
  ...networkSymptoms({ en: 'Mail server (SMTP)', zh: '邮件服务器（SMTP）' }, { en: 'Port', zh: '端口' }),
];

/** Returns the setting to change, given the `answer` of `sendEmail`. */
export const mailAdvice = (answer: string): Text | undefined => adviceFor(answer, symptoms);
