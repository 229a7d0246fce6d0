import { BlockList, isIP } from 'node:net';

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

function isInRange(host: string, address: string, bits: string | undefined): boolean {
  const max = isIP(address) === 6 ? 128 : 32;
  const length = bits === undefined ? max : Number(/^\d+$/.exec(bits)?.[0]);
  if (isIP(host) !== isIP(address) || !(length <= max)) return false;
  const range = new BlockList();
  range.addSubnet(address, length, familyOf(address));
  return range.check(host, familyOf(host));
}

function matches(entry: string, host: string, port: string): boolean {
  // An IPv6 address has a port only if it is in brackets.
  const [, withoutPort = entry, onlyPort] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  if (onlyPort && onlyPort !== port) return false;
  const [name = '', bits] = withoutPort.replace(/[[\]]/g, '').split('/');
  if (name === '*') return true;
  if (isIP(name)) return isInRange(host, name, bits);
  // Windows and Java write ranges as 10.* or 10.*.*.*
  if (isIP(host)) return /^(\d+\.)+\*[.*]*$/.test(name) && host.startsWith(name.slice(0, name.indexOf('*')));
  const domain = name.replace(/^\*?\.?/, '');
  return host === domain || host.endsWith(`.${domain}`);
}

/** Returns whether a NO_PROXY list covers a URL. As in curl, a name covers its subdomains, and names are not resolved. */
export function bypassesProxy(list: string, url: URL): boolean {
  const host = url.hostname.replace(/[[\]]/g, '');
  const port = url.port || (url.protocol === 'https:' ? '443' : '80');
  const entries = list.toLowerCase().match(/[^\s,;|"']+/g) ?? [];
  return entries.some((entry) => matches(entry.replace(/^https?:\/\//, ''), host, port));
}
