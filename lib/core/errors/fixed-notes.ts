/**
 * Words that Deck adds to technical details and reads back to choose advice. The details are stored as text, next to
 * the output of other programs, so these words are codes: never reword or translate them. They go into patterns
 * unescaped.
 */
export const NOTE = {
  badProxy: 'is not a valid address',
  noResponse: 'no response within',
  noConnection: 'no connection within',
  viaProxy: 'through the proxy in',
  otherService: 'the address belongs to',
  someRefused: 'refused for',
  noHandshake: 'no TLS handshake',
  replied: 'the server replied',
  closedEarly: 'closed the connection early',
  notRead: 'waiting for the server to read',
  expectedEndpoint: 'expected endpoint:',
  expectedRegion: 'expected region:',
  anonymousBind: 'anonymous bind',
  paddedPassword: 'padded password',
  unsafeEndpoint: 'unsafe endpoint',
  otherIssuer: 'other issuer',
  noKeys: 'no keys',
  noGroupsClaim: 'no groups claim',
  /** Precedes the groups claim, as JSON. */
  sentGroups: 'groups',
  similarGroup: 'similar group',
  /** An SSH host accepted one method and demanded another. */
  secondMethod: 'partial success',
  /** Precedes the methods that an SSH host offered. */
  offered: 'offered: ',
} as const;
