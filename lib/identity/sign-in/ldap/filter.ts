import { type Filter, FilterParser } from 'ldapts';

/** Parses an LDAP filter (RFC 4515); throws if it is not one. */
export function parseFilter(text: string): Filter {
  // ldapts accepts a missing bracket, and reads each escaped byte as a character of its own.
  if (text.split('(').length !== text.split(')').length) throw new Error('unbalanced brackets');
  const decode = (bytes: string) => Buffer.from(bytes.replaceAll('\\', ''), 'hex').toString();
  return FilterParser.parseString(text.replace(/(\\[89a-f][0-9a-f])+/gi, decode));
}
