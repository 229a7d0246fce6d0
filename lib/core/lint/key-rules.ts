import { type CfgName, isKnownName, type Parameter, parameter } from '@/lib/core/config/catalogue';
import { type CfgEntry, type CfgLine, entriesOf } from '@/lib/core/config/cfg';
import { nearestName } from '@/lib/core/config/nearest';
import type { ConfigFile, FileKind } from '@/lib/core/config/tree';
import { checkValue } from '@/lib/core/config/value-check';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { causeIn } from '@/lib/core/topology/unparsed';
import { inFile, locationIn, shown } from './finding-parts';
import type { Model } from './model';
import { separatorFindings } from './path-rules';

const FILE_NAME: Record<Exclude<FileKind, 'nodes'>, CfgName> = {
  controller: 'controller.cfg',
  agent: 'agent.cfg',
  cluster: 'cluster.cfg',
  single: 'dolphindb.cfg',
};
/** Parameters whose range is checked by a dedicated rule. */
const OWN_RANGE = new Set([
  'maxConnectionPerSite',
  'raftElectionTick',
  'defaultJobParallelism',
  'maxLogSize',
  'mode',
]);
const MAX_SUGGESTIONS = 100;

/**
 * Checks the names and values in every .cfg file: V-FIL-07 to 09 and 12, V-VAL-01, V-RES-19, V-PTH-07. Identical copies of
 * cluster.cfg are checked once.
 */
export function* keyRules({ tree, clusterCopies }: Model): Iterable<Finding> {
  const seen = new Set<string>();
  const copies = new Set(clusterCopies);
  for (const file of tree) {
    if (!file.cfg || file.kind === 'nodes') continue;
    if (file.kind === 'cluster') {
      if (!copies.has(file) || seen.has(file.text)) continue;
      seen.add(file.text);
    }
    const entries = entriesOf(file.cfg);
    for (const line of file.cfg.lines) yield* notAnEntry(file, line);
    yield* withSuggestions(file, entries);
    yield* duplicates(file, entries);
    yield* modeFindings(file, entries);
  }
}

function* notAnEntry(file: ConfigFile, line: CfgLine): Iterable<Finding> {
  if (line.kind !== 'unknown') return;
  const cause = causeIn(line.text.trim());
  yield finding.error('V-FIL-07', {
    ...inFile(file, line.number),
    en: `The line is not of the form name=value${cause ? `: ${cause.en}` : ''}`,
    zh: `该行不是 参数名=参数值 的形式${cause ? `：${cause.zh}` : ''}`,
  });
}

/** Finding the closest known name is slow, so only the first few unknown names in a file get a suggestion. */
function* withSuggestions(file: ConfigFile, entries: readonly CfgEntry[]): Iterable<Finding> {
  let left = MAX_SUGGESTIONS;
  for (const entry of entries) {
    if (isKnownName(entry.name)) yield* entryFindings(file, entry);
    else yield unknown(file, entry, left-- > 0 ? nearestName(entry.name) : undefined);
  }
}

function* entryFindings(file: ConfigFile, entry: CfgEntry): Iterable<Finding> {
  const location = inFile(file, entry.line);
  const known = parameter(entry.name);
  if (!known) return;
  yield* misplaced(file, entry, known);
  yield* separatorFindings(location, known.name, entry.value);
  if (entry.value === '' && known.name === 'workerNum') {
    yield finding.error('V-RES-19', {
      ...locationIn(location),
      en: 'workerNum has no value, so the node will not start',
      zh: 'workerNum 没有取值，节点将无法启动',
    });
    return;
  }
  const { min, max, enum: choices, ...bare } = known;
  const problem = checkValue(OWN_RANGE.has(known.name) ? bare : known, entry.value);
  if (problem) {
    const hidden = known.sensitive
      ? { en: `The value of ${known.name} is not valid`, zh: `${known.name} 的取值无效` }
      : problem.text;
    const line =
      problem.suggested && !known.sensitive ? `${show(entry.key)}=${problem.suggested}` : undefined;
    yield finding[problem.certain ? 'error' : 'warning']('V-VAL-01', {
      ...locationIn(location),
      ...hidden,
      matchKey: `${show(entry.key)} ${hidden.en}`,
      ...(problem.stopsStart && !known.sensitive && { stopsStart: true }),
      ...(line && { remedy: { en: `Change to ${line}`, zh: `改为 ${line}` } }),
    });
  }
}

function unknown(file: ConfigFile, entry: CfgEntry, near: string | undefined): Finding {
  const location = inFile(file, entry.line);
  const name = show(entry.name);
  const cause = causeIn(entry.key);
  if (cause)
    return finding.error('V-FIL-07', {
      ...locationIn(location),
      en: `${name} is not a parameter name: ${cause.en}`,
      zh: `${name} 不是合法的参数名：${cause.zh}`,
    });
  return finding.error('V-FIL-07', {
    ...locationIn(location),
    en: `${name} is not a known parameter${near ? `; did you mean ${near}?` : ''}`,
    zh: `${name} 不是已知参数${near ? `，是否应为 ${near}？` : ''}`,
    seen: show(entry.key),
    ...(near && { remedy: { en: `Change to ${near}`, zh: `改为 ${near}` } }),
  });
}

function* misplaced(file: ConfigFile, entry: CfgEntry, known: Parameter): Iterable<Finding> {
  const location = inFile(file, entry.line);
  const name = file.kind === 'nodes' ? undefined : FILE_NAME[file.kind];
  // `standaloneRules` checks dolphindb.cfg, unless it is the unused one of a cluster.
  if (!name || name === 'dolphindb.cfg') return;
  if (!known.files.includes(name)) {
    const right = known.files.filter((file) => file !== 'dolphindb.cfg' || known.files.length === 1);
    yield finding.warning('V-FIL-08', {
      ...locationIn(location),
      en: `${known.name} belongs in ${right.join(' or ')}, not in ${name}`,
      zh: `${known.name} 不应写在 ${name} 中，应写在 ${right.join(' 或 ')} 中`,
    });
    return;
  }
  // controller.cfg has one qualified form, the replication factor of a zone.
  if (entry.qualifier === undefined || name === 'cluster.cfg' || known.name === 'dfsReplicationFactor')
    return;
  yield finding.warning('V-FIL-08', {
    ...locationIn(location),
    en: `${show(entry.key)} has a node alias as a prefix. Alias prefixes work only in cluster.cfg`,
    zh: `${show(entry.key)}：节点别名前缀仅在 cluster.cfg 中有效`,
  });
}

function* duplicates(file: ConfigFile, entries: readonly CfgEntry[]): Iterable<Finding> {
  const first = new Map<string, CfgEntry>();
  for (const entry of entries) {
    const name = parameter(entry.name)?.name ?? entry.name;
    const key = `${entry.qualifier ?? ''}\n${name}`;
    const before = first.get(key);
    if (!before) {
      first.set(key, entry);
      continue;
    }
    if (before.value === entry.value) continue;
    const a = shown(name, before.value);
    const b = shown(name, entry.value);
    yield finding.error('V-FIL-09', {
      ...inFile(file, entry.line),
      en: `${show(entry.key)} is set twice with different values: ${a} on line ${before.line}, ${b} here`,
      zh: `${show(entry.key)} 重复设置且取值不同：第 ${before.line} 行为 ${a}，此处为 ${b}`,
      matchKey: `${show(entry.key)} ${a} ${b}`,
    });
  }
}

function* modeFindings(file: ConfigFile, entries: readonly CfgEntry[]): Iterable<Finding> {
  if (file.kind !== 'controller' && file.kind !== 'agent') return;
  const expected = file.kind;
  const entry = entries.findLast(({ key }) => key === 'mode');
  if (!entry) {
    yield finding.warning('V-FIL-12', {
      ...inFile(file),
      en: `This file does not set mode=${expected}. DolphinDB will start as a standalone server unless you pass -mode on the command line`,
      zh: `缺少 mode=${expected}；若命令行未指定 -mode，进程会以单节点模式启动`,
      parameters: ['mode'],
    });
    return;
  }
  if (entry.value === expected) return;
  yield finding.error('V-FIL-12', {
    ...inFile(file, entry.line),
    en: `mode must be ${expected} in this file, not ${show(entry.value)}`,
    zh: `此文件中 mode 应为 ${expected}，当前为 ${show(entry.value)}`,
  });
}
