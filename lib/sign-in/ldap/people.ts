import { AndFilter, type Entry, EqualityFilter, type Filter, OrFilter } from 'ldapts';
import { type Connection, search, valuesOf } from './connect';
import { normalDn } from './dn';
import { parseFilter } from './filter';

/** Ids that survive a rename and are never reused: Active Directory, OpenLDAP, 389 Directory Server. */
const IDS = ['objectGUID', 'entryUUID', 'nsUniqueId'];
const STATE = ['userAccountControl', 'accountExpires', 'nsAccountLock', 'pwdAccountLockedTime'];
/** Milliseconds from 1601, where Active Directory's times start, to 1970. */
const EPOCH_1601_MS = 11_644_473_600_000;

export interface Person {
  dn: string;
  /** `attribute:hex value` of the permanent id, or `dn:…` in a directory that has none. */
  subject: string;
  name: string;
  disabled: boolean;
  memberOf: string[];
}

export const equals = (attribute: string, value: string | Buffer): Filter =>
  new EqualityFilter({ attribute, value });

/** A lockout after wrong passwords does not count: a stranger could cause it. */
function isDisabled(entry: Entry): boolean {
  const [control, expires, lock, lockedAt] = STATE.map((name) => String(valuesOf(entry, name)[0] ?? ''));
  const hasExpired = Number(expires) > 0 && Number(expires) / 10_000 - EPOCH_1601_MS < Date.now();
  return (
    (Number(control) & 2) !== 0 ||
    hasExpired ||
    lock?.toLowerCase() === 'true' ||
    lockedAt === '000001010000Z'
  );
}

function subjectOf(entry: Entry): string {
  for (const attribute of IDS) {
    const [value] = valuesOf(entry, attribute);
    if (value?.length) return `${attribute}:${Buffer.from(value).toString('hex')}`;
  }
  return `dn:${normalDn(entry.dn)}`;
}

/** Returns at most two users that match the user filter and `filter`. */
export async function findPeople(connection: Connection, filter?: Filter): Promise<Person[]> {
  const { userBase, userFilter, nameAttribute } = connection.config;
  const entries = await search(connection, userBase, {
    filter: new AndFilter({ filters: [parseFilter(userFilter), ...(filter ? [filter] : [])] }),
    attributes: [nameAttribute, 'memberOf', ...IDS, ...STATE],
    explicitBufferAttributes: ['objectGUID'],
    sizeLimit: 2,
  });
  return entries.map((entry) => ({
    dn: entry.dn,
    subject: subjectOf(entry),
    name: String(valuesOf(entry, nameAttribute)[0] ?? ''),
    disabled: isDisabled(entry),
    memberOf: valuesOf(entry, 'memberOf').map(String),
  }));
}

/** Finds users by what they type: `name`, `DOMAIN\name` or a user principal name. */
export function findByName(connection: Connection, typed: string): Promise<Person[]> {
  const name = typed.trim();
  const { nameAttribute } = connection.config;
  const filters = [equals(nameAttribute, name)];
  const withoutDomain = /^[^\\]+\\(.+)$/.exec(name)?.[1];
  if (withoutDomain) filters.push(equals(nameAttribute, withoutDomain));
  if (name.includes('@')) filters.push(equals('userPrincipalName', name));
  return findPeople(connection, new OrFilter({ filters }));
}

/** Finds a user who has signed in before. */
export async function findBySubject(
  connection: Connection,
  subject: string,
  name: string,
): Promise<Person | undefined> {
  const [attribute = '', hex = ''] = subject.split(':');
  const bytes = Buffer.from(hex, 'hex');
  const found = IDS.includes(attribute)
    ? await findPeople(connection, equals(attribute, attribute === 'objectGUID' ? bytes : bytes.toString()))
    : await findByName(connection, name);
  return found.find((person) => person.subject === subject);
}
