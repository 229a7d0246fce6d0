import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type HttpSink, httpSink } from '@/lib/testing/alerts/http-sink';
import { type SmtpFake, smtpFake } from '@/lib/testing/alerts/smtp-fake';
import type { EmailConfig } from './channel-schemas';
import { signature } from './presets';
import { sendEmail } from './send-email';
import { sendWebhook } from './send-webhook';

const notice = { subject: 'Node down 节点宕机', text: 'dnode1 未在运行。\n.\nend', body: { version: 1 } };
let sink: HttpSink;
let smtp: SmtpFake;

beforeEach(async () => {
  [sink, smtp] = await Promise.all([httpSink(), smtpFake()]);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await Promise.all([sink.close(), smtp.close()]);
});

const post = (secret?: string, timeoutMs = 5000) =>
  sendWebhook('json', { url: sink.url, ...(secret ? { secret } : {}) }, notice, timeoutMs);

test('a webhook receives the JSON payload, signed with the secret and the current timestamp', async () => {
  const before = Math.floor(Date.now() / 1000);
  expect(await post('s3cret-key')).toMatchObject({ ok: true, answer: 'HTTP 200 OK · ok' });
  const [{ body, headers }] = sink.posted as [HttpSink['posted'][number]];
  expect(JSON.parse(body)).toEqual({ version: 1 });
  expect(headers['content-type']).toContain('application/json');
  expect(Number(headers['x-deck-timestamp'])).toBeGreaterThanOrEqual(before);
  expect(headers['x-deck-signature']).toBe(
    signature('s3cret-key', String(headers['x-deck-timestamp']), body),
  );
});

test('keeps only the status and first line of the response, with secrets masked', async () => {
  sink.answer = (response) => {
    response.writeHead(403).end(`bad key s3cret-key\nsecond line ${'x'.repeat(100_000)}`);
  };
  expect(await post('s3cret-key')).toMatchObject({ ok: false, answer: 'HTTP 403 Forbidden · bad key ***' });
});

test('a redirect is not followed', async () => {
  const other = await httpSink();
  sink.answer = (response) => void response.writeHead(302, { location: other.url }).end('go there');
  expect(await post()).toMatchObject({ ok: false, answer: 'HTTP 302 Found · redirects are not followed' });
  expect(other.posted).toEqual([]);
  await other.close();
});

test('times out if the server does not respond or never finishes its response', async () => {
  sink.answer = () => undefined;
  expect(await post(undefined, 300)).toMatchObject({ ok: false, answer: 'no response within 0.3 s' });
  sink.answer = (response) => void response.writeHead(200).write('a');
  expect(await post(undefined, 300)).toMatchObject({ ok: false });
});

test('reports a refused connection as ECONNREFUSED', async () => {
  await sink.close();
  expect((await post()).answer).toContain('ECONNREFUSED');
});

test('a webhook uses the proxy set in the environment, unless NO_PROXY exempts it', async () => {
  const target = new URL(sink.url);
  const tunnels: string[] = [];
  const proxy = createServer().on('connect', ({ url, headers }, client) => {
    client.on('error', () => undefined);
    if (!headers['proxy-authorization']) return void client.end('HTTP/1.1 407 Who are you\r\n\r\n');
    tunnels.push(String(url));
    client.write('HTTP/1.1 200 OK\r\n\r\n');
    client.pipe(connect(Number(target.port), '127.0.0.1')).pipe(client);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  vi.stubEnv('no_proxy', 'intranet.example');
  vi.stubEnv('http_proxy', address);
  expect(await post()).toMatchObject({ ok: false, answer: expect.stringContaining('407') });
  vi.stubEnv('http_proxy', `http://deck:pw@${address}`);
  expect(await post()).toMatchObject({ ok: true });
  vi.stubEnv('no_proxy', '127.0.0.1');
  expect(await post()).toMatchObject({ ok: true });
  proxy.close();
  expect([tunnels, sink.posted.length]).toEqual([[target.host], 2]);
});

const config = (more: Partial<EmailConfig> = {}): EmailConfig => ({
  ...{ host: '127.0.0.1', port: smtp.port, tls: 'none', user: '', from: 'deck@bank.example' },
  to: ['ops@bank.example', 'dba@bank.example'],
  ...more,
});

test('sends an email with mixed English and Chinese text to every recipient', async () => {
  const outcome = await sendEmail(config(), undefined, notice, 5000);
  expect(outcome).toMatchObject({ ok: true, answer: '250 2.0.0 queued as 1' });
  const [mail] = smtp.mails;
  expect(mail).toMatchObject({ from: 'deck@bank.example', to: ['ops@bank.example', 'dba@bank.example'] });
  expect(mail?.data).toMatch(/^Subject: =\?UTF-8\?/m);
  expect(mail?.data).toContain('\r\n..\r\nend');
  const body = mail?.data.replaceAll('=\r\n', '').split('\r\n\r\n')[1] ?? '';
  expect(decodeURIComponent(body.replaceAll('=', '%'))).toContain('dnode1 未在运行。');
});

test('authenticates with the SMTP account and keeps the password out of the error', async () => {
  smtp.account = { user: 'deck', password: 'right-Password-1' };
  const login = config({ user: 'deck' });
  expect(await sendEmail(login, 'right-Password-1', notice, 5000)).toMatchObject({ ok: true });
  const wrong = await sendEmail(login, 'wrong-Password-1', notice, 5000);
  expect(wrong).toMatchObject({ ok: false, answer: expect.stringMatching(/^EAUTH · 535 5\.7\.8 wrong: /) });
  expect(wrong.answer).not.toContain('wrong-Password-1');
  expect(wrong.answer).not.toContain(Buffer.from('\0deck\0wrong-Password-1').toString('base64'));
});

test('sends no email if encryption is required and the server does not support TLS', async () => {
  for (const tls of ['starttls', 'tls'] as const)
    expect(await sendEmail(config({ tls }), undefined, notice, 1500), tls).toMatchObject({ ok: false });
  expect(smtp.mails).toEqual([]);
});

test('times out if the mail server does not respond', async () => {
  smtp.silent = true;
  expect(await sendEmail(config(), undefined, notice, 300)).toMatchObject({ ok: false });
});

test('the SMTP timeout applies to each reply, not to the whole delivery', async () => {
  smtp.delayMs = 200;
  expect(await sendEmail(config(), undefined, notice, 1200)).toMatchObject({ ok: true });
});
