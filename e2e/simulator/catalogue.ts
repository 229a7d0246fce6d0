import { ServerError } from './errors.ts';
import type { Group } from './group.ts';
import type { Peers } from './peer.ts';
import type { DatabaseMeta } from './script/host.ts';

/** Rejects a change based on an outdated catalogue. Repeating a change has no effect. */
async function putDatabase(group: Group, meta: DatabaseMeta): Promise<void> {
  const stored = group.state.databases[meta.url];
  if (stored && stored.change === meta.change) return;
  if (stored && (stored.revision ?? 0) + 1 !== meta.revision)
    throw new ServerError(`<WriteConflict>The database ${meta.url} was changed meanwhile; write again.`);
  await group.propose((state) => {
    state.databases[meta.url] = meta;
  });
}

/** Registers a controller's handlers for database requests from other nodes. Only the leader serves them. */
export function registerCatalogue(peers: Peers, group: Group, requireLeader: () => void): void {
  const leading = <Q, A>(method: string, handler: (request: Q) => Promise<A> | A): void =>
    peers.onJson<Q, A>(method, (request) => {
      requireLeader();
      return handler(request);
    });
  leading('ctl.databases', () => Object.values(group.state.databases));
  leading('ctl.putDatabase', (meta: DatabaseMeta) => putDatabase(group, meta));
  leading('ctl.dropDatabase', (q: { url: string }) =>
    group.propose((state) => {
      delete state.databases[q.url];
    }),
  );
}
