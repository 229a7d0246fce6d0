const PART = /\s*([a-z][a-z0-9-]*|[\d.]+)\s*=((?:\\.|[^\\,+])*)(,|\+|$)/giy;

function plainValue(value: string): string {
  return value
    .replace(/((?:\\[0-9a-f]{2})+)|\\(.)/gi, (_, hex?: string, character?: string) =>
      hex ? Buffer.from(hex.replaceAll('\\', ''), 'hex').toString() : (character ?? ''),
    )
    .trim()
    .replace(/ +/g, ' ')
    .toLowerCase();
}

function parse(dn: string): string[][] | undefined {
  const parts = [...dn.matchAll(PART)];
  if (parts.at(-1)?.[3] !== '') return undefined;
  return parts.map(([, type = '', value = '', end = '']) => [type.toLowerCase(), plainValue(value), end]);
}

export const isDn = (text: string): boolean => parse(text) !== undefined;

/** Returns the DNS name in a DN's `dc` parts, in lower case. */
export const dnsDomainOf = (dn: string): string =>
  (parse(dn) ?? []).flatMap(([type, value]) => (type === 'dc' ? [value] : [])).join('.');

/** Returns whether an entry is at or below a base DN. */
export const isWithin = (dn: string, base: string): boolean => normalDn(dn).endsWith(normalDn(base).slice(1));

/** Returns a key that is equal for all spellings of a DN: any case, spacing or way of escaping (RFC 4514). */
export const normalDn = (dn: string): string => JSON.stringify(parse(dn) ?? dn);
