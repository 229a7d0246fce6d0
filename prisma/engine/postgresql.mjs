// Connections to PostgreSQL. Plain JavaScript, because start-up and backups need them before any TypeScript can run.
import { refusal } from './refusal.mjs';

/** The advisory lock that every writer holds, so that writes happen one after another, as in SQLite (ADR 047). */
export const WRITE_LOCK = 0x6465636b;
const CONNECT_MS = 5000;

/**
 * Returns DECK_DATABASE_URL, or undefined if Deck uses SQLite. Errors never repeat the URL, which may hold a password.
 * @param {Record<string, string | undefined>} [env]
 * @returns {string | undefined}
 */
export function postgresqlUrl({ DECK_DATABASE_URL: url } = process.env) {
  if (!url) return undefined;
  if (/^postgres(ql)?:\/\//.test(url) && URL.canParse(url)) return url;
  throw refusal(
    'DECK_DATABASE_URL must look like postgresql://USER:PASSWORD@HOST:5432/DATABASE. Percent-encode characters such as # and / in the password.',
    'DECK_DATABASE_URL 的格式应为 postgresql://USER:PASSWORD@HOST:5432/DATABASE。密码中的 # 和 / 等字符需使用百分号编码。',
  );
}

/**
 * Returns the server and database of a URL, without the login.
 * @param {string} url
 */
export const describeUrl = (url) => `${new URL(url).host}${new URL(url).pathname}`;

/**
 * Returns the driver's settings. `sslmode` means what it means to psql.
 * @param {string} url
 * @returns {import('pg').ClientConfig}
 */
export function clientConfig(url) {
  const parsed = new URL(url);
  parsed.searchParams.set('uselibpqcompat', 'true');
  return {
    connectionString: parsed.href,
    application_name: 'deck',
    connectionTimeoutMillis: CONNECT_MS,
    keepAlive: true,
  };
}

/**
 * Returns a client class that closes its connection when a query times out. The driver's own timeout would leave
 * the connection in use.
 * @param {number} queryMs
 * @returns {Promise<typeof import('pg').Client>}
 */
export async function clientClass(queryMs) {
  const { default: pg } = await import('pg');
  return class extends pg.Client {
    constructor(config) {
      super(config);
      // The query that is running gets the same error.
      this.on('error', () => {});
    }

    query(...args) {
      const silent = () => this.connection.stream.destroy(new Error(`no answer within ${queryMs / 1000} s`));
      const timer = setTimeout(silent, queryMs).unref();
      const done = args.at(-1);
      if (typeof done !== 'function') return super.query(...args).finally(() => clearTimeout(timer));
      return super.query(...args.slice(0, -1), (error, result) => {
        clearTimeout(timer);
        done(error, result);
      });
    }
  };
}

/**
 * Returns an error that says why PostgreSQL cannot be used.
 * @param {string} url
 * @param {unknown} cause
 */
export function cannotUse(url, cause) {
  const reason = cause.message || cause.code;
  const error = refusal(
    `Deck cannot use PostgreSQL at ${describeUrl(url)} (${reason}). Check the server and DECK_DATABASE_URL.`,
    `Deck 无法使用 ${describeUrl(url)} 上的 PostgreSQL（${reason}）。请检查该服务和 DECK_DATABASE_URL。`,
  );
  return Object.assign(error, { cause });
}

/**
 * Opens one connection. The caller closes it.
 * @param {string} url
 * @param {number} [queryMs]
 * @returns {Promise<import('pg').Client>}
 */
export async function connect(url, queryMs = 30 * 60_000) {
  try {
    const client = new (await clientClass(queryMs))(clientConfig(url));
    await client.connect();
    return client;
  } catch (cause) {
    throw cannotUse(url, cause);
  }
}

/**
 * Runs `work` on a connection of its own. A transaction that `work` leaves open is rolled back.
 * @template T
 * @param {string} url
 * @param {(client: import('pg').Client) => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function withConnection(url, work) {
  const client = await connect(url);
  try {
    return await work(client);
  } catch (error) {
    throw error.severity ? cannotUse(url, error) : error;
  } finally {
    await client.end();
  }
}
