import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Readable, Writable } from 'node:stream';
import { afterAll, beforeAll, expect } from 'vitest';
import { handleApi } from '@/lib/api/handle';
import { Api } from '@/lib/cli/client/api';
import type { Context } from '@/lib/cli/client/context';
import { Output } from '@/lib/cli/client/output';
import type { Flags } from '@/lib/cli/usage';
import type { RoleName } from '@/lib/core/access/roles';
import { createToken } from '@/lib/identity/tokens/tokens';
import { db } from '@/lib/platform/db/client';

type Recorded = Context & Record<'stdout' | 'stderr', string[]> & { env: Record<string, string> };

/** Serves /api/v1 on loopback for a test file that has a database. The result makes the context of one command. */
export function withClient(): (flags?: Flags, role?: RoleName) => Recorded {
  const tokens = { viewer: '', operator: '', administrator: '' };
  const server = createServer(async (request, response) => {
    const { method, headers, url } = request;
    const left = new AbortController();
    response.once('close', () => response.writableFinished || left.abort());
    const init = {
      signal: left.signal,
      method,
      headers,
      duplex: 'half',
      body: method === 'POST' ? Readable.toWeb(request) : null,
    };
    const answer = await handleApi(new Request(`http://deck${url}`, init as RequestInit));
    response.writeHead(answer.status, Object.fromEntries(answer.headers));
    // A client may leave a stream of events at any time.
    await answer.body?.pipeTo(Writable.toWeb(response)).catch(() => response.destroy());
  });
  beforeAll(async () => {
    for (const role of Object.keys(tokens) as RoleName[]) {
      await db().user.create({ data: { id: role, name: role, username: role, email: role, role } });
      tokens[role] = (
        await createToken({ name: 'ci', role, clusterIds: null, days: 90 }, { userId: role, userName: role })
      ).secret;
    }
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  afterAll(() => server.close().closeAllConnections());
  return (flags = {}, role = 'operator') => {
    const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/api/v1`);
    const out = new Output(false, 'en');
    const stdout: string[] = [];
    const stderr: string[] = [];
    out.line = (text) => stdout.push(out.t(text));
    out.progress = (text) => stderr.push(out.t(text));
    return {
      api: new Api({ url, token: tokens[role], source: { from: 'DECK_TOKEN' } }),
      out,
      flags: { 'known-hosts': '/dev/null', ...flags },
      env: { DECK_URL: url.origin, DECK_TOKEN: tokens[role] },
      stdout,
      stderr,
    };
  };
}

/** Matches the `Failure` with this code and a remedy that contains `remedy`. */
export const failed = (code: string, remedy?: string): object => ({
  problem: { code, ...(remedy && { remedy: { en: expect.stringContaining(remedy) } }) },
});
