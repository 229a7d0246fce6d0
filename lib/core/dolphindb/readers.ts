// The ways in which Deck reads a server's replies, as far as a scratch table can test them (ADR 088).
import type { Remedy, Text } from '@/lib/core/text';

interface Reader {
  title: Text;
  /** The server function. */
  call: string;
  /** A request relies on the reader if it has one of these words or phrases. Without any, every use of `call` does. */
  words?: string[];
}

const LEADER = 'getClusterChunksStatus';
const NODE = 'getChunksMeta';
const TABLETS = 'getTabletsMeta';

const reader = (en: string, zh: string, call: string, ...words: string[]): Reader => ({
  title: { en, zh },
  call,
  ...(words.length > 0 && { words }),
});

/** The names are stored, so they cannot change. */
export const readers = {
  chunks: reader('The full list of chunks', '完整的 chunk 列表', LEADER),
  states: reader('States of chunks', 'chunk 的状态', LEADER, 'state'),
  versions: reader('Versions of chunks', 'chunk 的版本', LEADER, 'version'),
  replicas: reader('Where chunks are stored', 'chunk 的存放位置', LEADER, 'replicas'),
  details: reader('The chunks of one database', '单个数据库的 chunk', LEADER, 'permission lastUpdated'),
  tally: reader('The count before a stop', '停止节点前的统计', LEADER, 'as written'),
  census: reader('Partitions by node', '各节点的分区数', LEADER, 'as bare', 'size'),
  suspects: reader('The search for damaged chunks', '异常 chunk 的筛查', LEADER, 'as ownState'),
  holders: reader('Chunks by their holders', '按持有节点统计的 chunk', LEADER, 'as holders'),
  'node-chunks': reader('A data node’s list of chunks', '数据节点的 chunk 列表', NODE),
  'node-states': reader('States on a data node', '数据节点上的 chunk 状态', NODE, 'state'),
  'node-versions': reader('Versions on a data node', '数据节点上的 chunk 版本', NODE, 'version'),
  'node-partitions': reader('A data node’s count of partitions', '数据节点的分区数', NODE, 'type'),
  tablets: reader('The partitions of a table', '表的分区', TABLETS),
  rows: reader('Row counts', '行数', TABLETS, 'rowNum'),
  recovery: reader('Recovery tasks', '恢复任务', 'getRecoveryTaskStatus'),
  readiness: reader('Readiness of a data node', '数据节点是否就绪', 'isDataNodeInitialized'),
  workers: reader('A query beside a long one', '长查询期间的其他查询', 'sleep'),
} satisfies Record<string, Reader>;

export type ReaderName = keyof typeof readers;
export const readerNames = Object.keys(readers) as ReaderName[];

/** The others' failure makes a request untrustworthy. This one's only makes it wait. */
export const gatedReaders: ReaderName[] = readerNames.filter((name) => name !== 'workers');

export const readerStateWords = {
  failed: { en: 'failed', zh: '未通过' },
  untested: { en: 'not tested', zh: '未测试' },
  passed: { en: 'passed', zh: '已通过' },
} satisfies Record<string, Text>;

export interface ReaderResult {
  reader: ReaderName;
  state: keyof typeof readerStateWords;
  /** What Deck expected and what it saw, or why it could not compare. It may name nodes. */
  seen?: string | undefined;
}

/** The results for one server version. */
export interface ReaderTest {
  version: string;
  /** ISO time. */
  at: string;
  results: ReaderResult[];
}

export const failuresIn = (test: Pick<ReaderTest, 'results'> | undefined): ReaderResult[] =>
  test?.results.filter(({ state }) => state === 'failed') ?? [];

/** Adds a test as the last. A reader that it could not decide keeps its result for that version. */
export function withTest(tests: ReaderTest[], test: ReaderTest): ReaderTest[] {
  const before = tests.find(({ version }) => version === test.version);
  const decided = (now: ReaderResult): ReaderResult =>
    before?.results.find(({ reader, state }) => reader === now.reader && state !== 'untested') ?? now;
  const results = test.results.map((each) => (each.state === 'untested' ? decided(each) : each));
  return [...tests.filter((each) => each !== before), { ...test, results }];
}

/** `words` are those of a request, without its strings. */
export function reliesOn(words: string[], name: ReaderName): boolean {
  const { call, words: own }: Reader = readers[name];
  const text = ` ${words.join(' ')} `;
  return words.includes(call) && (own?.some((each) => text.includes(` ${each} `)) ?? true);
}

/** Deck's queries wait for each other and for DolphinDB's web console, whatever other clients see. */
export const sharesWebWorker = (test: ReaderTest | undefined): boolean =>
  failuresIn(test).some(({ reader }) => reader === 'workers');

export const WEB_WORKER_REMEDY: Remedy = {
  en: 'Set webWorkerNum=4 on the Config tab and restart the nodes. Then test the readers again.',
  zh: '请在“配置”页设置 webWorkerNum=4 并重启节点，然后重新测试读取项。',
  targets: ['operation configure', 'operation test-readers'],
};

export function describeFailedReader({ reader: name }: Pick<ReaderResult, 'reader'>): Text {
  const { title, call } = readers[name];
  if (name === 'workers')
    return {
      en: 'Deck’s queries share the node’s single web worker. One long query from Deck or DolphinDB’s web console holds up Deck’s checks.',
      zh: 'Deck 的查询共用节点唯一的 Web 工作线程。来自 Deck 或 DolphinDB Web 管理界面的一个长查询就会阻塞 Deck 的检查。',
    };
  return {
    en: `The reader “${title.en}” (${call}) failed its test on this DolphinDB version. Checks that rely on it cannot tell.`,
    zh: `读取项“${title.zh}”（${call}）在此 DolphinDB 版本上未通过测试，依赖它的检查将显示为无法判断。`,
  };
}

export function describeTest({ results }: Pick<ReaderTest, 'results'>): Text {
  const [passed, failed, untested] = (['passed', 'failed', 'untested'] as const).map(
    (wanted) => results.filter(({ state }) => state === wanted).length,
  );
  return {
    en: `${passed} passed, ${failed} failed, ${untested} not tested`,
    zh: `${passed} 项通过，${failed} 项未通过，${untested} 项未测试`,
  };
}
