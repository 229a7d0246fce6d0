import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
// @ts-expect-error The package has no types.
import Provider from 'oidc-provider';
import { privateCa } from './private-ca.ts';

const CLIENT = { clientId: 'deck', clientSecret: 'client+secret/of deck' };
const FORM =
  '<!doctype html><form method="post"><label>Account <input name="account"></label><button>Allow</button></form>';

export type IdentityProvider = Awaited<ReturnType<typeof startIdentityProvider>>;

/** Starts oidc-provider on loopback under a private CA. It rotates refresh tokens. `settings` override its configuration. */
export async function startIdentityProvider(redirectUri: string, settings: object = {}) {
  const dir = mkdtempSync(path.join(tmpdir(), 'deck-oidc-'));
  const { ca, certFile, keyFile } = privateCa(dir);
  const server = createServer({ cert: readFileSync(certFile), key: readFileSync(keyFile) });
  rmSync(dir, { recursive: true });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const issuer = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  /** Claims by account id. */
  const accounts = new Map<string, Record<string, unknown>>();
  /** Requests whose path matches get HTTP 503. */
  const outage: { paths?: RegExp } = {};
  const key = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' });
  const provider = new Provider(issuer, {
    clients: [
      {
        client_id: CLIENT.clientId,
        client_secret: CLIENT.clientSecret,
        redirect_uris: [redirectUri],
        grant_types: ['authorization_code', 'refresh_token'],
      },
    ],
    claims: { profile: ['preferred_username'], email: ['email'], groups: ['groups', 'realm_access'] },
    jwks: { keys: [key] },
    cookies: { keys: ['cookie key'] },
    features: { devInteractions: { enabled: false } },
    pkce: { required: () => true },
    ttl: Object.fromEntries(
      ['AccessToken', 'Grant', 'IdToken', 'Interaction', 'RefreshToken', 'Session'].map((name) => [
        name,
        3600,
      ]),
    ),
    rotateRefreshToken: true,
    renderError: (context: { body: unknown }, error: object) => {
      context.body = error;
    },
    findAccount: (_: unknown, sub: string) =>
      accounts.has(sub) ? { accountId: sub, claims: () => ({ sub, ...accounts.get(sub) }) } : undefined,
    ...settings,
  });

  const interact = async (request: IncomingMessage, response: ServerResponse) => {
    if (request.method === 'GET') return response.setHeader('Content-Type', 'text/html').end(FORM);
    const accountId = new URLSearchParams(await text(request)).get('account') ?? '';
    if (!accounts.has(accountId))
      return provider.interactionFinished(request, response, { error: 'access_denied' });
    const grant = new provider.Grant({ accountId, clientId: CLIENT.clientId });
    grant.addOIDCScope((await provider.interactionDetails(request, response)).params.scope);
    const result = { login: { accountId }, consent: { grantId: await grant.save() } };
    return provider.interactionFinished(request, response, result);
  };
  const serve = provider.callback();
  server.on('request', (request, response) => {
    if (outage.paths?.test(request.url ?? '')) response.writeHead(503).end();
    else if (request.url?.startsWith('/interaction/')) void interact(request, response);
    else serve(request, response);
  });
  const remove = () => {
    server.closeAllConnections();
    server.close();
  };
  return { issuer, ca, ...CLIENT, accounts, outage, remove };
}
