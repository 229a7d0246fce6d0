import { EventEmitter } from 'node:events';
import type { Client } from 'pg';
import { connect } from '@/server/database/postgresql.mjs';

/** The SQLSTATE of a write to a server that has become a replica. */
export const READ_ONLY = '25006';

type Connection = Client & { ref(): void; unref(): void };

/**
 * Returns the client class for Deck's pools. Each client finds the writable server when it connects. When one sees
 * that its server has become read-only, all are replaced, because readers would otherwise get old data there.
 */
export function pooledClientClass(url: string, queryMs: number): typeof Client {
  const open = new Set<PooledClient>();

  class PooledClient extends EventEmitter {
    private client: Connection | undefined;
    private isEnded = false;

    /** The pool discards a client for which this is false. */
    get _queryable(): boolean {
      return open.has(this);
    }

    isConnected(): boolean {
      return this.client !== undefined;
    }

    connect(done: (error?: unknown) => void): void {
      connect(url, queryMs).then((client) => {
        this.client = client as Connection;
        if (this.isEnded) return this.end(() => done(new Error('the pool has stopped waiting')));
        open.add(this);
        client.on('error', (error) => this.retire(error));
        client.connection.on('errorMessage', (error: Error & { code?: string }) => {
          if (error.code !== READ_ONLY) return;
          // Its own transaction still has to be rolled back.
          open.delete(this);
          for (const other of open) other.retire(error);
        });
        done();
      }, done);
    }

    /** On this event, the pool closes an idle client at once, and fails the query of a busy one. */
    private retire(error: Error): void {
      open.delete(this);
      if (this.listenerCount('error') > 0) this.emit('error', error);
    }

    query(...args: Parameters<Client['query']>): unknown {
      return this.client?.query(...args);
    }

    end(done: () => void = () => {}): void {
      this.isEnded = true;
      open.delete(this);
      if (this.client) this.client.end().then(done, done);
      else done();
    }

    ref(): void {
      this.client?.ref();
    }

    unref(): void {
      this.client?.unref();
    }
  }

  return PooledClient as unknown as typeof Client;
}
