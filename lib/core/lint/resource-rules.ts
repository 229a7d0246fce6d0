import { WILL_NOT_START } from '@/lib/core/config/value-check';
import type { Finding, Severity } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { isStandaloneNode } from '@/lib/core/topology/roles';
import { collect } from './collect';
import { locationIn } from './finding-parts';
import { type Given, type Model, numberOf, type Process } from './model';
import { restartOffset } from './restart-interval';
import { below, hasStricterSettings } from './version';

interface Check {
  rule: string;
  severity: Severity;
  name: string;
  /** True if the value is acceptable. */
  good: (value: Given, model: Model, node: Process) => boolean;
  en: (value: string) => string;
  zh: (value: string) => string;
  stopsStart?: true;
}

const before =
  (first: string) =>
  (_: Given, { input }: Model) =>
    input.version !== undefined && below(input.version, first);
const hasOldStreamingHa = (_: Given, { input }: Model) =>
  input.version !== undefined && !hasStricterSettings(input.version);
const atLeast = (least: number) => (value: Given) => (numberOf(value) ?? least) >= least;

/** Single settings with a rule of their own: V-RES-08, 09, 11, 13, 15, 16, V-NET-06, V-STR-05, 06, V-OPS-04. */
const CHECKS: Check[] = [
  {
    rule: 'V-RES-08',
    severity: 'info',
    name: 'localExecutors',
    good: before('1.30.22'),
    en: () => 'localExecutors has had no effect since 1.30.22 and 2.00.10. You can remove the line',
    zh: () => 'localExecutors 自 1.30.22、2.00.10 起不再生效，可以删除',
  },
  {
    rule: 'V-RES-09',
    // The manual states this minimum, but DolphinDB's own tutorials use less.
    severity: 'warning',
    name: 'maxConnectionPerSite',
    good: atLeast(16),
    en: (value) => `maxConnectionPerSite=${value} is below the minimum of 16`,
    zh: (value) => `maxConnectionPerSite=${value} 小于最小值 16`,
  },
  {
    rule: 'V-RES-11',
    severity: 'info',
    name: 'remoteExecutors',
    good: remoteExecutorsFit,
    en: (value) => `remoteExecutors is ${value}. The recommended value is the number of nodes minus 1`,
    zh: (value) => `remoteExecutors=${value}，建议为集群节点数减 1`,
  },
  {
    rule: 'V-RES-13',
    severity: 'warning',
    name: 'logLevel',
    good: ({ value }) => value.toUpperCase() !== 'DEBUG',
    en: () => 'logLevel=DEBUG floods the log. Do not use it in production',
    zh: () => 'logLevel=DEBUG 会产生大量日志，不宜用于生产环境',
  },
  {
    rule: 'V-RES-15',
    severity: 'error',
    name: 'defaultJobParallelism',
    good: (value) => (numberOf(value) ?? 1) >= 1 && (numberOf(value) ?? 1) <= 64,
    en: (value) => `defaultJobParallelism must be between 1 and 64, not ${value}${WILL_NOT_START.en}`,
    zh: (value) => `defaultJobParallelism 必须在 1 到 64 之间，当前为 ${value}${WILL_NOT_START.zh}`,
    stopsStart: true,
  },
  {
    rule: 'V-RES-16',
    severity: 'error',
    name: 'maxLogSize',
    good: atLeast(100),
    en: (value) => `maxLogSize is ${value} MB, which is below the minimum of 100 MB`,
    zh: (value) => `maxLogSize=${value} MB 小于最小值 100`,
  },
  {
    rule: 'V-NET-06',
    severity: 'error',
    name: 'raftElectionTick',
    good: atLeast(800),
    en: (value) => `raftElectionTick must be at least 800 (8 s), not ${value}`,
    zh: (value) => `raftElectionTick 不能小于 800（8 秒），当前为 ${value}`,
  },
  {
    rule: 'V-STR-05',
    severity: 'warning',
    name: 'streamingHADir',
    good: hasOldStreamingHa,
    en: () => 'streamingHADir was renamed to streamingHALogDir in 2.00.18 and 3.00.5',
    zh: () => 'streamingHADir 自 2.00.18、3.00.5 起更名为 streamingHALogDir',
  },
  {
    rule: 'V-STR-05',
    severity: 'warning',
    name: 'streamingHAPurgeInterval',
    good: hasOldStreamingHa,
    en: () => 'streamingHAPurgeInterval was removed in 2.00.18 and 3.00.5',
    zh: () => 'streamingHAPurgeInterval 自 2.00.18、3.00.5 起取消',
  },
  {
    rule: 'V-STR-06',
    severity: 'info',
    name: 'subPort',
    good: before('2.00.9'),
    en: () => 'subPort is needed only in DolphinDB versions before 2.00.9',
    zh: () => 'subPort 仅在 2.00.9 之前的版本需要',
  },
  {
    rule: 'V-OPS-04',
    severity: 'warning',
    name: 'datanodeRestartInterval',
    good: (value, { input: { version } }) =>
      version === undefined ||
      (numberOf(value) ?? 0) <= 0 ||
      (numberOf(value) ?? 0) >= restartOffset(version),
    en: (value) =>
      `datanodeRestartInterval is ${value}. In DolphinDB versions older than 2.00.9.4, this parameter must be the restart delay in seconds plus 100. For example, enter 130 for a delay of 30 s`,
    zh: (value) => `datanodeRestartInterval 当前为 ${value}。在 2.00.9.4 之前的版本中，须设为 100 加等待秒数`,
  },
];

/** Counts the cores in a list such as `0, 2, 4-7`. */
function coresIn(list: string): number {
  return [...new Set(list.split(',').map((part) => part.trim()))].reduce((count, part) => {
    const [, first, last = first] = /^(\d{1,5})(?: ?- ?(\d{1,5}))?$/.exec(part) ?? [];
    return first === undefined ? count : count + Number(last) - Number(first) + 1;
  }, 0);
}

function remoteExecutorsFit(given: Given, { processes, workers }: Model, node: Process): boolean {
  const value = numberOf(given);
  if (isStandaloneNode(node)) return true;
  // The documentation does not specify which roles count.
  return value === undefined || value === workers.length - 1 || value === processes.length - 1;
}

/** Checks single values of every node: the table above, and V-RES-20. */
export function resourceRules(model: Model): Finding[] {
  return collect(model.processes, (node) => [...valueFindings(model, node), ...boundCores(model, node)]);
}

function* valueFindings(model: Model, node: Process): Iterable<Finding> {
  for (const { rule, severity, name, good, en, zh, stopsStart } of CHECKS) {
    const given = model.given(node, name);
    if (!given || given.value === '' || good(given, model, node)) continue;
    yield finding[severity](rule, {
      ...locationIn(given),
      en: en(show(given.value)),
      zh: zh(show(given.value)),
      ...(stopsStart && { stopsStart }),
    });
  }
}

function* boundCores(model: Model, node: Process): Iterable<Finding> {
  const given = model.given(node, 'coreAffinity');
  const workers = numberOf(model.given(node, 'workerNum'));
  if (!given || workers === undefined || coresIn(given.value) <= workers) return;
  yield finding.error('V-RES-20', {
    ...locationIn(given),
    en: `coreAffinity binds more cores than workerNum, which is ${workers}${WILL_NOT_START.en}`,
    zh: `coreAffinity 绑定的核数超过 workerNum（${workers}）${WILL_NOT_START.zh}`,
    parameters: ['workerNum'],
    stopsStart: true,
    remedy: { en: 'Bind fewer cores, or raise workerNum', zh: '减少绑定的核数，或调大 workerNum' },
  });
}
