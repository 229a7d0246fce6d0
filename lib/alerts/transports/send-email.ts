import 'server-only';
import { NOTE } from '@/lib/core/errors/fixed-notes';
import { singleLine, visibleLines } from '@/lib/core/show';
import type { EmailConfig, Outcome } from '../channels/channel-schemas';
import type { Notice } from '../delivery/compose';
import { hide } from './hide';

const lineChars = 200;
/** The timeout of the whole SMTP conversation, as a multiple of the timeout of one reply. */
const CONVERSATION = 4;

interface SmtpError extends Error {
  code?: string;
  response?: string;
  responseCode?: number;
  recipient?: string;
  command?: string;
}

function failure(error: unknown, timeoutMs: number): string {
  const { code, command, response, message, name } = error as SmtpError;
  if (name === 'AbortError' || name === 'TimeoutError' || code === 'EABORT')
    return `not finished within ${(timeoutMs * CONVERSATION) / 1000} s`;
  const line = (response ?? message ?? '').split(/\r?\n/)[0] ?? '';
  // The command tells a rejected sender from a rejected recipient.
  return [code, code === 'EENVELOPE' && command, line].filter(Boolean).join(' · ').slice(0, lineChars);
}

/** Sends a message over its own SMTP connection. `timeoutMs` applies to each reply. Returns the server's last line and never throws. */
export async function sendEmail(
  config: EmailConfig,
  password: string | undefined,
  notice: Notice,
  timeoutMs: number,
): Promise<Outcome> {
  const { createTransport } = await import('nodemailer');
  const began = performance.now();
  const { host, port, tls, user, from, to } = config;
  const transport = createTransport({
    host,
    port,
    secure: tls === 'tls',
    requireTLS: tls === 'starttls',
    ignoreTLS: tls === 'none',
    ...(user ? { auth: { user, pass: password ?? '' } } : {}),
    connectionTimeout: timeoutMs,
    greetingTimeout: timeoutMs,
    socketTimeout: timeoutMs,
    dnsTimeout: timeoutMs,
    socketCloseTimeout: 0,
    disableFileAccess: true,
    disableUrlAccess: true,
  });
  const done = (ok: boolean, answer: string): Outcome => ({
    ok,
    answer: hide(answer, [password]),
    ms: Math.round(performance.now() - began),
  });
  try {
    const subject = singleLine(notice.subject);
    const text = visibleLines(notice.text);
    const signal = AbortSignal.timeout(timeoutMs * CONVERSATION);
    const sent = await transport.sendMail({ from, to, subject, text, signal });
    const refused =
      sent.rejected.length > 0 ? ` · ${NOTE.someRefused} ${sent.rejected.length} of ${to.length}` : '';
    const { rejectedErrors = [] } = sent as { rejectedErrors?: SmtpError[] };
    const isDeferred = (address: string): boolean =>
      rejectedErrors.some(
        ({ recipient, responseCode = 0 }) =>
          recipient?.toLowerCase() === address.toLowerCase() && responseCode < 500,
      );
    const deferred = to.filter(isDeferred);
    const line = (sent.response.split(/\r?\n/)[0] ?? '').slice(0, lineChars);
    const permanent = rejectedErrors.filter(({ responseCode = 0 }) => responseCode >= 500);
    const addresses = permanent.map(({ recipient }) => recipient).join(', ');
    const rejection = permanent[0] && `${failure(permanent[0], timeoutMs)} · ${addresses}`;
    return {
      ...done(true, `${line}${refused}`),
      ...(deferred.length > 0 && { deferred }),
      ...(rejection && { rejection: hide(rejection, [password]) }),
    };
  } catch (error) {
    return done(false, failure(error, timeoutMs));
  } finally {
    transport.close();
  }
}
