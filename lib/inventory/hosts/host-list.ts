import { AppError } from '@/lib/core/errors/errors';
import { isIp } from '@/lib/core/lint/addresses';
import {
  type Endpoint,
  expandEndpoint,
  locationOf,
  MAX_HOSTS,
  portOf,
  tightRanges,
  tooManyHosts,
} from './address-range';

/** Titles of a spreadsheet's columns. An address column is preferred to one with host names. */
const ADDRESS =
  /^((ssh|host|server|node|主机|服务器|节点|内网|管理)?(ip|ipv4|ip地址|ipaddress|ips|address|addresses|addr|地址))$/;
const HOST = /^(hosts?|hostnames?|servers?|主机|主机名|主机名称|服务器)$/;
const PORT = /^(ssh)?(port|端口|端口号)$/;

interface Columns {
  separator: RegExp;
  address: number;
  port: number;
}

const ANY_SEPARATOR = /[\s,;，；、]+/;
const unquoted = (cell: string) =>
  cell
    .trim()
    .replace(/^["“](.*)["”]$/, '$1')
    .trim();
const cellsOf = (line: string, separator: RegExp) => line.split(separator).map(unquoted);
const wordsOf = (line: string) => cellsOf(line, ANY_SEPARATOR).filter(Boolean);
const isNumber = (word: string) => /^\d+$/.test(word);
const startsWithIp = (word: string) => /^\d+\.\d+\.\d+\./.test(word);

function headerOf(line: string): Columns | undefined {
  const separator = [/\t/, /[,;，；]/].find((each) => each.test(line)) ?? /(?<=\S)\s+(?!address|地址)/i;
  const titles = cellsOf(line, separator).map((cell) => cell.toLowerCase().replace(/[\s_]/g, ''));
  const column = (title: RegExp) => titles.findIndex((each) => title.test(each));
  const address = column(ADDRESS) === -1 ? column(HOST) : column(ADDRESS);
  // A data row contains digits, even if one of its cells is “server”.
  const hasData = titles.some((title) => /\d/.test(title) && !ADDRESS.test(title));
  return address === -1 || hasData ? undefined : { separator, address, port: column(PORT) };
}

/** Does not quote the line, because another column may hold a password. */
const unclearColumns = (line: number) =>
  new AppError('HOST-ADDRESS', {
    en: `Line ${line}: Deck cannot tell which column has the address.`,
    zh: `第 ${line} 行：无法确定哪一列是地址。`,
    remedy: {
      en: 'Paste only the address and SSH port columns, or include a header row with “IP” and “Port”.',
      zh: '请只粘贴地址和 SSH 端口两列，或连同含有“IP”和“端口”的标题行一起粘贴。',
    },
  });

function tableRow(line: string, number: number, columns: Columns, port: number): Endpoint[] {
  const cells = cellsOf(line, columns.separator);
  const address = cells[columns.address];
  const own = cells[columns.port];
  if (!address) throw unclearColumns(number);
  return expandEndpoint(address, own ? portOf(own, address) : port);
}

function plainRow(line: string, number: number, isTable: boolean, port: number): Endpoint[] {
  const words = wordsOf(line);
  const [first = '', second = ''] = words;
  // “10.0.0.1, 2” may mean a second address.
  const isPort = isNumber(second) && (line.includes('\t') || second === '22' || Number(second) > 255);
  if (words.length === 2 && isPort) return expandEndpoint(first, portOf(second, first));
  // “10.0.0.1 root secret” is a row of a table, and its other words must not be looked up as host names.
  const rest = words.slice(1);
  const isRow = isIp(first) && !/[,;，；、]/.test(line) && !rest.some(startsWithIp) && !rest.every(isNumber);
  if (isRow || (isTable && words.length > 1 && !words.every(startsWithIp))) throw unclearColumns(number);
  return words.flatMap((word) => expandEndpoint(word, port));
}

/** Rows of the same length that mix addresses and names, as in /etc/hosts, are a table too. */
function looksLikeTable(lines: string[]): boolean {
  const rows = lines.map(wordsOf).filter((row) => row.length > 0);
  const isMixed = (row: string[]) => row.some(isIp) && !row.every(startsWithIp);
  if (lines.some((line) => line.trim().includes('\t'))) return rows.length > 1 || rows.some(isMixed);
  return rows.length > 1 && rows.every((row) => row.length === rows[0]?.length && isMixed(row));
}

/**
 * Returns the hosts of a typed or pasted list, each once and in order: addresses, ranges, `host:port`, or spreadsheet columns with an
 * optional header row. `port` is for those without one. Throws HOST-ADDRESS, naming the cause.
 */
export function parseHostList(text: string, port: number): Endpoint[] {
  const lines = tightRanges(text.replace(/[\u200b-\u200f\ufeff]/g, '')).split(/\r\n|[\r\n]/);
  const isTable = looksLikeTable(lines);
  const hosts = new Map<string, Endpoint>();
  let columns: Columns | undefined;
  for (const [index, line] of lines.entries()) {
    if (wordsOf(line).length === 0 || line.trim().startsWith('#')) continue;
    const header = headerOf(line);
    if (header) {
      columns = header.separator.test(line) ? header : undefined;
      continue;
    }
    const row = columns?.separator.test(line)
      ? tableRow(line, index + 1, columns, port)
      : plainRow(line, index + 1, isTable, port);
    for (const host of row) hosts.set(`${host.address.toLowerCase()} ${host.port}`, host);
    if (hosts.size > MAX_HOSTS) throw tooManyHosts();
  }
  if (hosts.size > 0) return [...hosts.values()];
  throw new AppError('HOST-ADDRESS', { en: 'Enter at least one address.', zh: '请至少填写一个地址。' });
}

/** Throws HOST-EXISTS if one of `hosts` is among the `known` ones. */
export function requireNew(hosts: Endpoint[], known: Endpoint[]): void {
  const wanted = new Set(hosts.map((host) => locationOf(host).toLowerCase()));
  const there = known.map(locationOf).filter((location) => wanted.has(location.toLowerCase()));
  if (there.length === 0) return;
  const names = there.join(', ');
  throw new AppError('HOST-EXISTS', {
    en: `Already on the Hosts page: ${names}.`,
    zh: `已在主机列表中：${names}。`,
  });
}
