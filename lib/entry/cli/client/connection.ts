import { readFile } from 'node:fs/promises';
import { show } from '@/lib/core/show';
import { readDecoded } from '../read-files';
import type { Flags } from '../usage';
import { UsageError } from '../usage-error';

export interface Connection {
  /** Ends with /api/v1. */
  url: URL;
  token: string;
  /** Replaces the certificate authorities that Node.js trusts. */
  ca?: string;
}

function urlOf(given: string | undefined): URL {
  if (!given)
    throw new UsageError('set DECK_URL or --url to the address of Deck, such as https://deck.example');
  const url = URL.canParse(given) ? new URL(given) : undefined;
  if (url?.username || url?.password)
    throw new UsageError('the address of Deck cannot contain a user name or password');
  if (!url || !/^https?:$/.test(url.protocol))
    throw new UsageError(`${show(given)}: the address of Deck must start with https:// or http://`);
  return new URL(`${url.pathname.replace(/(\/api\/v1)?\/*$/, '')}/api/v1`, url);
}

/** There is no flag for the token itself, because other users can read a process's arguments. */
async function tokenOf(flags: Flags): Promise<string> {
  const given = process.env.DECK_TOKEN;
  const file = flags['token-file'] ?? (given ? undefined : process.env.DECK_TOKEN_FILE);
  if (file && /^deck_[\w-]{43}$/.test(file))
    throw new UsageError('give the path of a file that holds the token, not the token itself');
  const token = (file ? (await readDecoded(file)).text : (given ?? '')).trim();
  if (!file && token === '')
    throw new UsageError(
      'set DECK_TOKEN, DECK_TOKEN_FILE or --token-file (create a token under My account → API tokens)',
    );
  if (!/^deck_[\w-]+$/.test(token))
    throw new UsageError(
      `${file ?? 'DECK_TOKEN'}: not an API token of Deck. A token is one word that starts with deck_`,
    );
  return token;
}

async function authorityIn(file: string): Promise<string> {
  const text = await readFile(file, 'utf8');
  if (!text.includes('-----BEGIN CERTIFICATE-----'))
    throw new UsageError(`${file}: not a certificate in PEM format`);
  return text;
}

/** Reads Deck's address, the token and the certificate authority from flags and the environment. Throws `UsageError`. */
export async function connectionOf(flags: Flags): Promise<Connection> {
  const url = urlOf(flags.url ?? process.env.DECK_URL);
  const caFile = flags.ca ?? process.env.DECK_CA_FILE;
  return { url, token: await tokenOf(flags), ...(caFile && { ca: await authorityIn(caFile) }) };
}
