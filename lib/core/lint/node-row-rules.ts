import type { NodeRow } from '@/lib/core/config/nodes-file';
import { parseSite } from '@/lib/core/config/site';
import type { ConfigFile } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { addressProblem } from '@/lib/core/topology/address';
import { isAlias } from '@/lib/core/topology/names';
import { isWorker } from '@/lib/core/topology/nodes';
import { ListedRole } from '@/lib/core/topology/spec';
import { causeIn } from '@/lib/core/topology/unparsed';
import { aboutNode, inFile, locationIn, type SourceLocation } from './finding-parts';
import { locationOf, type Model, type OwnCfg, type Process, rowsOf } from './model';

const HEADERS = ['localSite,mode', 'localSite,mode,computeGroup', 'localSite,mode,computeGroup,zone'];

/** Checks each row of cluster.nodes and each localSite separately: V-TOP-01 to 07 and 19 to 21. Identical copies are checked once. */
export function* nodeRowRules({ nodesCopies, controllers, agents }: Model): Iterable<Finding> {
  const distinct = [
    ...new Map(nodesCopies.toReversed().map((file) => [file.text, file])).values(),
  ].toReversed();
  for (const file of distinct) yield* copyFindings(file);
  for (const own of [...controllers, ...agents]) yield* ownSite(own);
}

function* copyFindings(file: ConfigFile): Iterable<Finding> {
  const rows = file.nodes?.rows ?? [];
  const nodes = rowsOf(file);
  yield* headerFindings(file, rows);
  for (const row of rows) yield* rowFindings(file, row);
  yield* repeated(nodes);
  yield* groups(nodes);
  yield* zones(nodes);
}

function* headerFindings(file: ConfigFile, rows: readonly NodeRow[]): Iterable<Finding> {
  const header = file.nodes?.header;
  if (!header && rows.length === 0) return;
  const location = inFile(file, header?.line ?? rows[0]?.line ?? 1);
  const text = header?.columns.join(',');
  if (text === undefined || !HEADERS.includes(text)) {
    const seen =
      text === undefined ? { en: 'no header', zh: '（无表头）' } : { en: show(text), zh: show(text) };
    yield finding.error('V-TOP-06', {
      ...locationIn(location),
      en: `The header must be localSite,mode[,computeGroup[,zone]], but the file has ${seen.en}`,
      zh: `表头应为 localSite,mode[,computeGroup[,zone]]，当前为 ${seen.zh}`,
    });
    return;
  }
  const columns = header?.columns.length ?? 0;
  for (const row of rows.filter((each) => each.columns > columns))
    yield finding.error('V-TOP-06', {
      ...inFile(file, row.line),
      en: `The row has ${row.columns} columns, but the header has only ${columns}`,
      zh: `该行有 ${row.columns} 列，而表头只有 ${columns} 列`,
    });
}

function* rowFindings(file: ConfigFile, row: NodeRow): Iterable<Finding> {
  const location = inFile(file, row.line);
  yield* siteFindings(location, row.localSite);
  const written = row.writtenMode;
  if (!ListedRole.safeParse(written).success) {
    const near = ListedRole.options.find((role) => role === row.mode.normalize('NFKC'));
    yield finding.error('V-TOP-07', {
      ...locationIn(location),
      en: `${row.mode === '' ? 'The row has no mode' : `${show(written)} is not a valid mode`}: use ${near ?? 'controller, agent, datanode or computenode'}`,
      zh: `${row.mode === '' ? '该行缺少节点类型' : `${show(written)} 不是合法的节点类型`}：${near ? `应为 ${near}` : '应为 controller、agent、datanode 或 computenode'}`,
    });
  }
}

/** Checks the `localSite` of a node's own file. */
export function* ownSite(own: OwnCfg): Iterable<Finding> {
  const entry = own.entries.get('localSite');
  if (entry) {
    const location = locationOf(own, 'localSite');
    const [site = '', ...behind] = entry.value.split(',');
    yield* siteFindings(location, site);
    if (behind.length === 0) return;
    const rest = show(`,${behind.join()}`);
    const en = `Unexpected ${rest} after localSite`;
    const zh = `localSite 后不应有 ${rest}`;
    yield finding.warning('V-TOP-05', { ...locationIn(location), en, zh });
    return;
  }
  yield finding.error('V-TOP-05', {
    ...inFile(own.file),
    en: 'localSite=host:port:alias is missing',
    zh: '缺少 localSite=主机:端口:别名',
    parameters: ['localSite'],
  });
}

function* siteFindings(location: SourceLocation, text: string): Iterable<Finding> {
  const site = parseSite(text);
  if (!site || site.type !== undefined || /\s/.test(site.host)) {
    const cause = causeIn(text);
    yield finding.error('V-TOP-05', {
      ...locationIn(location),
      en: `${show(text)} is not of the form host:port:alias${cause ? `: ${cause.en}` : ''}`,
      zh: `${show(text)} 不是 主机:端口:别名 的形式${cause ? `：${cause.zh}` : ''}`,
    });
    return;
  }
  const problem = addressProblem(site.host);
  if (problem) {
    yield finding.error('V-TOP-05', {
      ...locationIn(location),
      en: `${show(site.host)} is not an address: ${show(problem.en)}`,
      zh: `${show(site.host)} 不是合法的地址：${show(problem.zh)}`,
    });
  }
  if (!(site.port >= 1 && site.port <= 65535)) {
    const port = show(text.split(':', 2)[1] ?? '');
    yield finding.error('V-TOP-04', {
      ...locationIn(location),
      en: `${port} is not a port (1 to 65535)`,
      zh: `${port} 不是合法的端口（1 到 65535）`,
    });
  }
  if (!isAlias(site.alias)) {
    const en =
      site.alias === ''
        ? 'The alias is empty'
        : `${show(site.alias)} is not a valid alias: letters, digits, _ and - only`;
    const zh = site.alias === '' ? '别名为空' : `${show(site.alias)} 不是合法的别名：仅限字母、数字、_ 和 -`;
    yield finding.error('V-TOP-02', { ...locationIn(location), en, zh });
  }
}

function* repeated(nodes: readonly Process[]): Iterable<Finding> {
  const aliases = new Map<string, Process>();
  const addresses = new Map<string, Process>();
  for (const node of nodes) {
    const { alias, host } = node;
    const address = `${host.toLowerCase()}:${node.port}`;
    const named = aliases.get(alias);
    const resolved = addresses.get(address);
    if (named)
      yield finding.error('V-TOP-01', {
        ...locationIn(node),
        en: `The alias ${show(alias)} is already used on line ${named.line}`,
        zh: `别名 ${show(alias)} 重复，第 ${named.line} 行已使用`,
        matchKey: show(alias),
        ...aboutNode(node),
      });
    if (resolved)
      yield finding.error('V-TOP-03', {
        ...locationIn(node),
        en: `The address ${address} is used by two nodes: ${show(resolved.alias)} (line ${resolved.line}) and ${show(alias)}`,
        zh: `${address} 同时被 ${show(resolved.alias)}（第 ${resolved.line} 行）和 ${show(alias)} 使用`,
        matchKey: `${address} ${show(resolved.alias)}`,
        ...aboutNode(node),
      });
    if (!named) aliases.set(alias, node);
    if (!resolved) addresses.set(address, node);
  }
}

function* groups(nodes: readonly Process[]): Iterable<Finding> {
  for (const node of nodes) {
    const { computeGroup: group, alias } = node;
    if (group === undefined) continue;
    if (node.role !== 'computenode') {
      yield finding.warning('V-TOP-21', {
        ...locationIn(node),
        en: `${show(alias)} is not a compute node, so its compute group ${show(group)} has no effect`,
        zh: `${show(alias)} 不是计算节点，为其设置的计算组 ${show(group)} 不会生效`,
        ...aboutNode(node),
      });
      continue;
    }
    if (alias.startsWith(group)) continue;
    yield finding.warning('V-TOP-19', {
      ...locationIn(node),
      en: `The alias ${show(alias)} should begin with the name of its compute group, ${show(group)}`,
      zh: `别名 ${show(alias)} 应以所属计算组名 ${show(group)} 开头`,
      ...aboutNode(node),
    });
  }
}

function zones(nodes: readonly Process[]): Finding[] {
  const workers = nodes.filter(isWorker);
  if (!workers.some(({ zone }) => zone !== undefined)) return [];
  return workers
    .filter(({ zone }) => zone === undefined)
    .map((node) =>
      finding.error('V-TOP-20', {
        ...locationIn(node),
        en: `${show(node.alias)} has no zone. If any data or compute node has a zone, every data and compute node needs a zone`,
        zh: `其他节点已设置区域（zone），而 ${show(node.alias)} 没有：所有数据节点和计算节点都须设置区域`,
        ...aboutNode(node),
      }),
    );
}
