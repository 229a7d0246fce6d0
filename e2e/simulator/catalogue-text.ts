// A stored database is replaced, never edited, so each is serialized once and sent only to those who lack it.
import { createHash } from 'node:crypto';
import type { DatabaseMeta } from './script/host.ts';

type Databases = Record<string, DatabaseMeta>;
/** Has a digest in place of each database that the receiver holds. */
export type Abridged = Record<string, DatabaseMeta | string>;

function remembered(compute: (meta: DatabaseMeta) => string): (meta: DatabaseMeta) => string {
  const known = new WeakMap<DatabaseMeta, string>();
  return (meta) => {
    if (!known.has(meta)) known.set(meta, compute(meta));
    return known.get(meta) as string;
  };
}

export const databaseText = remembered((meta) => JSON.stringify(meta));
const digestOf = remembered((meta) => createHash('sha1').update(databaseText(meta)).digest('base64'));

/** Equals `JSON.stringify(databases)`. */
export const databasesText = (databases: Databases): string =>
  `{${Object.entries(databases).map(([url, meta]) => `${JSON.stringify(url)}:${databaseText(meta)}`)}}`;

export const digestsOf = (databases: Databases): string[] => Object.values(databases).map(digestOf);

export const abridge = (databases: Databases, held: string[]): Abridged =>
  Object.fromEntries(
    Object.entries(databases).map(([url, meta]) => [
      url,
      held.includes(digestOf(meta)) ? digestOf(meta) : meta,
    ]),
  );

/** Undoes `abridge`. Returns undefined if `own` lacks a database that was left out. */
export function expand(abridged: Abridged, own: Databases): Databases | undefined {
  const databases: Databases = {};
  for (const [url, sent] of Object.entries(abridged)) {
    const held = own[url];
    if (typeof sent !== 'string') databases[url] = sent;
    else if (held && digestOf(held) === sent) databases[url] = held;
    else return undefined;
  }
  return databases;
}
