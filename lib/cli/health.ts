import { once } from 'node:events';
import http, { type IncomingMessage } from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';
import type { Invocation } from './invocation';
import { printable } from './printable';

const WITHIN_MS = 5000;
const LOOPBACK: Record<string, string> = { '0.0.0.0': '127.0.0.1', '::': '::1' };

/** Prints /healthz of a running Deck; exits with 1 unless it is healthy. The container image has no curl. */
export async function health({ flags }: Invocation): Promise<number> {
  const given = flags.host || process.env.HOST || '127.0.0.1';
  const host = LOOPBACK[given] ?? given;
  const port = flags.port || process.env.PORT || '3000';
  // The certificate names Deck's public address, not this one; the request holds no secret.
  const options = {
    host,
    port,
    path: '/healthz',
    rejectUnauthorized: false,
    signal: AbortSignal.timeout(WITHIN_MS),
  };
  const ask = async (client: typeof http | typeof https) => {
    const [response] = (await once(client.get(options), 'response')) as [IncomingMessage];
    return { status: response.statusCode, body: await text(response) };
  };
  try {
    const plain = await ask(http);
    const { status, body } = plain.status === 307 ? await ask(https) : plain;
    process.stdout.write(`${printable(body)}\n`);
    return status === 200 ? 0 : 1;
  } catch (error) {
    process.stderr.write(
      `deck: no response from ${host}:${port} (${(error as NodeJS.ErrnoException).code}).\n`,
    );
    return 1;
  }
}
