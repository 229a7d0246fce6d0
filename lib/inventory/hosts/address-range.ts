import { AppError } from '@/lib/core/errors/errors';
import { show } from '@/lib/core/show';
import { addressProblem, isIpv6 } from '@/lib/core/topology/address';

/** Maximum number of hosts that can be added at once. */
export const MAX_HOSTS = 256;

/** A host's SSH service. */
export interface Endpoint {
  address: string;
  port: number;
}

const BRACKET_RANGE = /^(.*)\[(\d{1,5})-(\d{1,5})\](.*)$/;
const DASH_RANGE = /^((?:\d+\.){3})(\d{1,5})-((?:\d+\.){3})?(\d{1,5})(:.*)?$/;

const bad = (part: string, en: string, zh: string) =>
  new AppError('HOST-ADDRESS', { en: `${show(part)}: ${en}`, zh: `${show(part)}：${zh}` });

/** Returns HOST-ADDRESS for a list above the limit. */
export const tooManyHosts = (): AppError =>
  new AppError('HOST-ADDRESS', {
    en: `You can add at most ${MAX_HOSTS} hosts at once.`,
    zh: `一次最多添加 ${MAX_HOSTS} 台主机。`,
  });

/** Writes each range of IPv4 addresses with a plain hyphen and no spaces, so that it is one word. */
export const tightRanges = (text: string): string =>
  text.replace(/\b(\d{1,3}(?:\.\d{1,3}){3}) *[-~～–—－] *(?=\d)/g, '$1-');

/** Rewrites `10.0.0.5-7` and `10.0.0.5-10.0.0.7` as `10.0.0.[5-7]`. */
function withBrackets(part: string): string {
  const [, network, first, again = network, last, port = ''] = DASH_RANGE.exec(part) ?? [];
  if (!network) return part;
  if (again === network) return `${network}[${first}-${last}]${port}`;
  throw bad(
    part,
    'the first and last addresses of a range may differ only in the last number.',
    '范围的起止地址只能在最后一段不同。',
  );
}

function expandOne(part: string): string[] {
  const match = BRACKET_RANGE.exec(part);
  if (!match) return [part];
  const [, before = '', from = '', to = '', after = ''] = match;
  const first = Number(from);
  const last = Number(to);
  if (last < first || last - first >= MAX_HOSTS)
    throw bad(
      part,
      `an address range must go from low to high and contain at most ${MAX_HOSTS} addresses.`,
      `范围须递增，且不超过 ${MAX_HOSTS} 个地址。`,
    );
  const width = from.length > 1 && from.startsWith('0') ? from.length : 0;
  return Array.from(
    { length: last - first + 1 },
    (_, i) => `${before}${String(first + i).padStart(width, '0')}${after}`,
  );
}

const split = (text: string) => text.split(/[\s,;，；]+/).filter(Boolean);

/** Returns the text if it is a host name or an IP address; throws HOST-ADDRESS, naming the cause. */
export function requireAddress(text: string): string {
  const problem = isIpv6(text) ? undefined : addressProblem(text);
  if (!problem) return text;
  throw new AppError('HOST-ADDRESS', {
    en: `“${show(text)}” is not a host name or an IP address: ${problem.en}.`,
    zh: `“${show(text)}”不是有效的主机名或 IP 地址：${problem.zh}。`,
    ...(/^\d+$/.test(text) && {
      remedy: {
        en: 'To specify a port, write 10.0.0.5:2222. To specify a range of addresses, write 10.0.0.5-7.',
        zh: '端口请写作 10.0.0.5:2222，范围请写作 10.0.0.5-7。',
      },
    }),
  });
}

/** Returns the port that was typed for a host; throws HOST-ADDRESS. */
export function portOf(text: string, host: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) >= 1 && Number(text) <= 65_535) return Number(text);
  throw bad(host, 'the port must be a number from 1 to 65535.', '端口须为 1 到 65535 之间的数字。');
}

/** Returns the hosts that one word names: an address or a range, each with an optional `:port`. Throws HOST-ADDRESS. */
export function expandEndpoint(word: string, port: number): Endpoint[] {
  return expandOne(withBrackets(word.replaceAll('：', ':'))).map((part) => {
    const [, address = part, own] =
      /^\[(.*:.*)\](?::(.*))?$/.exec(part) ?? /^([^:]+):([^:/]*)$/.exec(part) ?? [];
    return { address: requireAddress(address), port: own === undefined ? port : portOf(own, address) };
  });
}

/** The address list that allows every address. */
export const EVERYWHERE = '*';

/** Returns a host's entry in an address list, with the port unless it is 22. */
export function locationOf({ address, port }: { address: string; port: number }): string {
  if (port === 22) return address;
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

const location = /^(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9]([\w.:-]*[A-Za-z0-9])?)(:\d{1,5})?$/;

/** Returns an address list entered by a user in its stored form, keeping ranges. Throws HOST-ADDRESS. */
export function addressList(text: string): string {
  const words = split(tightRanges(text).replaceAll('：', ':'));
  for (const word of words) expandEndpoint(word, 22);
  const parts = words.map((word) => withBrackets(word).replace(/^([^:]+):22$/, '$1'));
  return [...new Set(parts)].join(', ');
}

/** Returns the locations that are not in a stored list, without duplicates. */
export function outside(list: string, locations: readonly string[]): string[] {
  if (list === EVERYWHERE) return [];
  const known = new Set(split(list.toLowerCase()).flatMap(expandOne));
  return [...new Set(locations)].filter((each) => !known.has(each.toLowerCase()));
}

/** Adds missing addresses to a stored list. Skips values that expand to several addresses, so that a malformed node address cannot widen the list. */
export function withAddresses(list: string, locations: readonly string[]): string {
  const added = outside(list, locations).filter((each) => location.test(each));
  return [list, ...added].filter(Boolean).join(', ');
}

/** Removes an address that a stored list has as an entry of its own. Ranges stay. */
export const withoutAddress = (list: string, address: string): string =>
  split(list)
    .filter((part) => part.toLowerCase() !== address.toLowerCase())
    .join(', ');

/** Returns the part of a stored list that another one allows too. Ranges stay where all their addresses do. */
export function commonAddresses(list: string, other: string): string {
  if (list === EVERYWHERE) return other;
  const excluded = new Set(outside(other, split(list).flatMap(expandOne)));
  if (excluded.size === 0) return list;
  const parts = split(list).flatMap((part) => {
    const all = expandOne(part);
    const left = all.filter((each) => !excluded.has(each));
    return left.length === all.length ? part : left;
  });
  return parts.join(', ');
}
