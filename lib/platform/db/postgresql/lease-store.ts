// The one row that says which Deck is active. Only the database's clock decides when a lease ends.
import type { Client } from 'pg';
import type { Lease } from '@/lib/core/access/lease';
import { KEY_MARK } from '@/lib/platform/secrets/key-file';
import { writeAutomaticBackup } from '@/server/database/backup.mjs';
import {
  cannotUse,
  connect,
  postgresqlUrl,
  WRITE_LOCK,
  withConnection,
} from '@/server/database/postgresql.mjs';
import {
  appliedMigrations,
  migrate,
  pendingMigrations,
  refuseEmptied,
} from '@/server/database/postgresql-migrate.mjs';

/** One of the Decks that share a database. */
export interface Instance {
  name: string;
  url: string;
}

export interface LeaseView {
  /** The last Deck that held the lease. */
  holder?: Instance;
  isHeld: boolean;
  /** Identifies the key that the secrets are encrypted with. */
  keyMark: unknown;
  /** The stored setting, with which a standby can serve /metrics. */
  metricsToken: unknown;
}

const QUERY_MS = 4000;

/** Returns whether several Decks can share the database. */
export const isSharedDatabase = (): boolean => postgresqlUrl() !== undefined;

/** Has its own connection, so that busy queries never delay a renewal. `root` is the checkout or the built `dist`. */
export class LeaseStore {
  private client: Client | undefined;

  constructor(
    private readonly root: string,
    private readonly url = postgresqlUrl() ?? '',
  ) {}

  private async use<T>(work: (client: Client) => Promise<T>): Promise<T> {
    this.client ??= await connect(this.url, QUERY_MS);
    try {
      return await work(this.client);
    } catch (error) {
      this.close();
      throw (error as { text?: unknown }).text ? error : cannotUse(this.url, error);
    }
  }

  /** Creates the tables in an empty database, unless `dataDir` has had one. Throws DATA-DIRECTORY, with a `cause` if trying again may help. */
  async read(dataDir?: string): Promise<LeaseView> {
    if ((await this.use(appliedMigrations)).length === 0) {
      if (dataDir) refuseEmptied(this.url, dataDir);
      await withConnection(this.url, (client) => migrate(client, this.url, this.root));
    }
    return this.use(async (client) => {
      await pendingMigrations(client, this.url, this.root);
      // Changes nothing, but fails once the server is read-only. A standby must see that outage, to report its end.
      await client.query('DELETE FROM _deck_lease WHERE false');
      const { rows } = await client.query(
        `SELECT holder, url, expires_at > clock_timestamp() AS held, (SELECT value FROM "Setting" WHERE key = $1) AS mark,
          (SELECT value FROM "Setting" WHERE key = 'metrics-token') AS token FROM _deck_lease`,
        [KEY_MARK],
      );
      const { holder, url, held, mark, token } = rows[0];
      return {
        ...(holder && { holder: { name: holder, url } }),
        isHeld: held,
        keyMark: mark ?? undefined,
        metricsToken: token,
      };
    });
  }

  /** Takes the lease if it has ended and no write is under way. The epoch follows the clock, so it also rises after the database was restored. */
  async acquire({ name, url }: Instance, forMs: number): Promise<Lease | undefined> {
    const { rows } = await this.use((client) =>
      client.query(
        `UPDATE _deck_lease SET holder = $1, url = $2, expires_at = clock_timestamp() + $3 * interval '1 ms',
          epoch = greatest(epoch + 1, extract(epoch FROM clock_timestamp())::bigint)
        WHERE CASE WHEN expires_at < clock_timestamp() THEN pg_try_advisory_xact_lock(${WRITE_LOCK}) END RETURNING id, epoch`,
        [name, url, forMs],
      ),
    );
    return rows[0] && { id: rows[0].id, epoch: Number(rows[0].epoch) };
  }

  /** Makes the lease end `forMs` from now. Returns false if another Deck has taken it. */
  async extend({ epoch }: Lease, forMs: number): Promise<boolean> {
    const sql = `UPDATE _deck_lease SET expires_at = clock_timestamp() + $2 * interval '1 ms' WHERE epoch = $1`;
    return (await this.use((client) => client.query(sql, [epoch, forMs]))).rowCount === 1;
  }

  /** Returns the database's time in ms. */
  async now(): Promise<number> {
    const { rows } = await this.use((client) => client.query('SELECT clock_timestamp() AS now'));
    return rows[0].now.getTime();
  }

  /** Backs the database up and migrates it, if this version has new migrations. Only the holder of the lease may call this. */
  migrate(dataDir: string): Promise<void> {
    return withConnection(this.url, async (client) => {
      if ((await pendingMigrations(client, this.url, this.root)).length === 0) return;
      await writeAutomaticBackup(dataDir, 'before-migration', new Date(), this.root);
      await migrate(client, this.url, this.root);
    });
  }

  close(): void {
    this.client?.end().catch(() => {});
    this.client = undefined;
  }
}
