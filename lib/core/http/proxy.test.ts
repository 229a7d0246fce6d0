import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { request } from 'undici';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { service } from '@/lib/cli/service';
import { bypassesProxy } from './no-proxy';
import { proxyDispatcher } from './proxy';

let server: Server;
let port: number;

/** One server plays both parts: a proxy is sent the whole URL, and a receiver only the path. */
beforeEach(async () => {
  server = createServer(({ url = '', headers }, response) => {
    response.end(url.startsWith('/') ? 'direct' : `proxy ${url} ${headers.host}`);
  });
  server.on('connect', (_, client) => client.end('HTTP/1.1 403 Forbidden\r\n\r\n'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  port = (server.address() as AddressInfo).port;
  for (const name of ['http_proxy', 'https_proxy', 'no_proxy'])
    for (const spelling of [name, name.toUpperCase()]) vi.stubEnv(spelling, '');
  vi.stubEnv('http_proxy', `127.0.0.1:${port}`);
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  server.close();
});

async function get(noProxy: string, scheme = 'http'): Promise<string> {
  vi.stubEnv('no_proxy', noProxy);
  const dispatcher = proxyDispatcher();
  try {
    return await (await request(`${scheme}://127.0.0.1:${port}/a?b`, { dispatcher })).body.text();
  } finally {
    await dispatcher.destroy();
  }
}

test.each(['127.0.0.0/8', 'a.example; 127.0.0.0/24', '127.*', 'a.example,*', '"127.0.0.1"', ''])(
  'NO_PROXY=%s bypasses the proxy',
  async (noProxy) => {
    expect(await get(noProxy)).toBe('direct');
  },
);

test.each(['10.0.0.0/8', '127.0.0.0/99', '127.0.0.1:1', '0.0.1', '::1/128'])(
  'with NO_PROXY=%s, plain HTTP goes to the proxy without a tunnel',
  async (noProxy) => {
    expect(await get(noProxy)).toBe(`proxy http://127.0.0.1:${port}/a?b 127.0.0.1:${port}`);
  },
);

test('HTTPS is tunnelled', async () => {
  await expect(get('a.example', 'https')).rejects.toThrow('Proxy response (403)');
});

test.each(['socks5://127.0.0.1:1', 'http://u:s3cret#x@127.0.0.1:1', 'http://u:s3cret%@127.0.0.1:1'])(
  'the unusable proxy address %s is reported by its variable, without the password',
  async (address) => {
    vi.stubEnv('http_proxy', address);
    const error = await get('a.example').catch((thrown: unknown) => thrown);
    expect(String(error)).toContain('HTTP_PROXY is not a valid address');
    expect(`${error}${JSON.stringify(error)}`).not.toContain('s3cret');
  },
);

test('the systemd unit gets the proxy variables, and one with a password stays out of it', async () => {
  vi.stubEnv('NO_PROXY', '10.0.0.0/8');
  vi.stubEnv('HTTPS_PROXY', 'http://u:s3cret@127.0.0.1:1');
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  await service({ flags: {} } as Parameters<typeof service>[0]);
  const unit = String(write.mock.calls[0]?.[0]);
  expect(unit).toContain(`Environment=http_proxy=127.0.0.1:${port}`);
  expect(unit).toContain('Environment=NO_PROXY=10.0.0.0/8');
  expect(unit).toContain('add the line HTTPS_PROXY=...');
  expect(unit).not.toContain('s3cret');
});

test.each([
  ['bank.example', 'https://bucket.s3.bank.example', true],
  ['*.Bank.example', 'https://s3.bank.example', true],
  ['bank.example', 'https://otherbank.example', false],
  ['bank.example:443', 'https://bank.example', true],
  ['fd00::/8', 'http://[fd12::1]:9000', true],
  ['[fd12::1]:9000', 'http://[fd12::1]:9000', true],
  ['10.*', 'http://100.0.0.1', false],
])('NO_PROXY=%s covers %s: %s', (list, url, expected) => {
  expect(bypassesProxy(list, new URL(url))).toBe(expected);
});
