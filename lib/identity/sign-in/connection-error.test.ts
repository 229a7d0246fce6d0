import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectionError } from './connection-error';
import { request } from './oidc/request';
import type { OidcConfig } from './schemas';

test.each([
  ['https://sso.invalid', 'ENOTFOUND', 'getaddrinfo ENOTFOUND sso.invalid', 'cannot resolve'],
  ['ldaps://dc1', 'ECONNRESET', 'read ECONNRESET', 'without a certificate'],
  ['ldaps://dc1:389', 'ECONNRESET', 'read ECONNRESET', 'matches the port'],
  [
    'ldaps://dc1',
    'ERR_SSL_UNSUPPORTED_PROTOCOL',
    'ssl_choose_client_version:unsupported protocol',
    'TLS 1.2',
  ],
])('%s with %s gets its own remedy', (address, code, message, remedy) => {
  const error = connectionError(address, Object.assign(new Error(message), { code }));
  expect(error.detail.remedy?.en).toContain(remedy);
});

test('a proxy that refuses the connection is named as the cause', async () => {
  const proxy = createServer().on('connect', (_, socket) => socket.end('HTTP/1.1 403 Forbidden\r\n\r\n'));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  vi.stubEnv('https_proxy', address);
  vi.stubEnv('no_proxy', 'other.invalid');
  onTestFinished(() => {
    vi.unstubAllEnvs();
    proxy.close();
  });
  await expect(request({ ca: '' } as OidcConfig, `https://${address}`)).rejects.toMatchObject({
    detail: { remedy: { en: expect.stringContaining('NO_PROXY') } },
  });
});
