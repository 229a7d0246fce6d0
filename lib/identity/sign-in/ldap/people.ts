import { AndFilter, type Entry, EqualityFilter, type Filter, OrFilter } from 'ldapts';
import { type Connection, search, valuesOf } from './connect';
import { dnsDomainOf, normalDn } from './dn';
import { parseFilter } from './filter';

/** Ids that survive a rename and are never reused: Active Directory, OpenLDAP, 389 Directory Server. */
const IDS = ['objectGUID', 'entryUUID', 'nsUniqueId'];
/** The search options that `subjectOf` needs. */
export const ID_REQUEST = { attributes: IDS, explicitBufferAttributes: ['objectGUID'] };
const STATE = [
  'userAccountControl',
  'accountExpires',
  'nsAccountLock',
  'pwdAccountLockedTime',
  'shadowExpire',
];
/** Active Directory's `DOMAIN\name`. */
const PRINCIPAL = 'msDS-PrincipalName';
/** Enough to find one name in each domain of a forest. */
const MAX_FOUND = 20;
/** Milliseconds from 1601, where Active Directory's times start, to 1970. */
const EPOCH_1601_MS = 11_644_473_600_000;

export interface Person {
  dn: string;
  /** `attribute:hex value` of the permanent id, or `dn:…` in a directory that has none. */
  subject: string;
  name: string;
  disabled: boolean;
  memberOf: string[];
  /** What the user may type before a backslash, in lower case. */
  domains: string[];
}

export const equals = (attribute: string, value: string | Buffer): Filter =>
  new EqualityFilter({ attribute, value });

/** A lockout after wrong passwords does not count: a stranger could cause it. */
function isDisabled(entry: Entry): boolean {
  const [control, expires, lock, lockedAt, shadowDay] = STATE.map((name) =>
    String(valuesOf(entry, name)[0] ?? ''),
  );
  const hasExpired = Number(expires) > 0 && Number(expires) / 10_000 - EPOCH_1601_MS < Date.now();
  // The server accepts the password after this day, and leaves the check to its clients.
  const hasShadowExpired = Number(shadowDay) > 0 && Number(shadowDay) * 86_400_000 <= Date.now();
  return (
    (Number(control) & 2) !== 0 ||
    hasExpired ||
    hasShadowExpired ||
    lock?.toLowerCase() === 'true' ||
    lockedAt === '000001010000Z'
  );
}

function domainsOf(entry: Entry, configured = ''): string[] {
  const dnsName = dnsDomainOf(entry.dn);
  const reported = /^(.+)\\/.exec(String(valuesOf(entry, PRINCIPAL)[0] ?? ''))?.[1];
  const shortName = reported ?? (configured || dnsName.replace(/\..*/, ''));
  return [shortName.toLowerCase(), dnsName];
}

export function subjectOf(entry: Entry): string {
  for (const attribute of IDS) {
    const [value] = valuesOf(entry, attribute);
    if (value?.length) return `${attribute}:${Buffer.from(value).toString('hex')}`;
  }
  return `dn:${normalDn(entry.dn)}`;
}

/** Returns the first few users that match the user filter and `filter`. */
export async function findPeople(connection: Connection, filter?: Filter): Promise<Person[]> {
  const { userBase, userFilter, nameAttribute, domain } = connection.config;
  const entries = await search(connection, userBase, {
    filter: new AndFilter({ filters: [parseFilter(userFilter), ...(filter ? [filter] : [])] }),
    ...ID_REQUEST,
    attributes: [nameAttribute, 'memberOf', PRINCIPAL, ...IDS, ...STATE],
    sizeLimit: MAX_FOUND,
  });
  return entries.map((entry) => ({
    dn: entry.dn,
    subject: subjectOf(entry),
    name: String(valuesOf(entry, nameAttribute)[0] ?? ''),
    disabled: isDisabled(entry),
    memberOf: valuesOf(entry, 'memberOf').map(String),
    domains: domainsOf(entry, domain),
  }));
}

/** Finds users by what they type: `name`, `DOMAIN\name` or a user principal name. */
export async function findByName(connection: Connection, typed: string): Promise<Person[]> {
  const name = typed.trim();
  const { nameAttribute } = connection.config;
  const filters = [equals(nameAttribute, name)];
  if (name.includes('@')) filters.push(equals('userPrincipalName', name));
  const found = await findPeople(connection, new OrFilter({ filters }));
  const [, domain, account] = /^([^\\]+)\\(.+)$/.exec(name) ?? [];
  if (found.length > 0 || !domain || !account) return found;
  // The same name in another domain is another person, whom a wrong password could lock out.
  const namesakes = await findPeople(connection, equals(nameAttribute, account));
  return namesakes.filter(({ domains }) => domains.includes(domain.toLowerCase()));
}

/** Returns the filter for a permanent id, or undefined if the subject is a DN. */
export function bySubject(subject: string): Filter | undefined {
  const [attribute = '', hex = ''] = subject.split(':');
  if (!IDS.includes(attribute)) return undefined;
  const bytes = Buffer.from(hex, 'hex');
  return equals(attribute, attribute === 'objectGUID' ? bytes : bytes.toString());
}

/** Finds a user who has signed in before. */
export async function findBySubject(
  connection: Connection,
  subject: string,
  name: string,
): Promise<Person | undefined> {
  const filter = bySubject(subject);
  const found = filter ? await findPeople(connection, filter) : await findByName(connection, name);
  return found.find((person) => person.subject === subject);
}
