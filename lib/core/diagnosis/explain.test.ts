import { describe, expect, test } from 'vitest';
import { isScriptError } from './error-codes';
import table from './error-codes.json';
import { explainEntry, signatures } from './explain';

const at = '2024-01-05 09:30:00.123456';
const error = (message: string) => `${at} <ERROR> :${message}`;

describe('error codes', () => {
  test('each has its own explanation in both languages, regardless of the surrounding text', () => {
    const causes = new Set<string>();
    for (const refId of Object.keys(table)) {
      const found = explainEntry(error(`workerNum must be an integer. Segmentation fault.RefId:${refId}`));
      expect(found).toMatchObject({ refId, code: expect.stringMatching(/^LOG-/) });
      expect(['obstacle', 'runtime', 'routine']).toContain(found!.impact);
      for (const text of [found!.cause, found!.remedy]) {
        expect(text.en).toMatch(/\.$/);
        expect(text.zh).toMatch(/\p{Script=Han}.*。$/u);
      }
      expect(isScriptError(refId)).toBe(false);
      causes.add(found!.cause.en);
    }
    expect(causes.size).toBe(104);
  });

  test.each([
    ['RefId: S00002', /same partition/],
    ['RefId:S00010', /maxCachedBatchJobNum/],
    ['RefId: 00020', /another server/],
    ['RefId: S01028', /Raise maxMemSize/],
    ['Node dn7 has gone offline. RefId:S01009', /dn7/],
    ['RefId: S00006. The CEP engine failed. RefId: S03036', /maxConnections/],
  ])('%s is explained', (message, meaning) => {
    const { cause, remedy } = explainEntry(error(message))!;
    expect(`${cause.en} ${remedy.en}`).toMatch(meaning);
  });

  test('a code at the end of a long message is detected', () => {
    expect(explainEntry(error(`${'path/'.repeat(5000)} RefId: S01029`))?.refId).toBe('S01029');
  });

  test('a script error is ignored unless it prevented startup', () => {
    expect(explainEntry(error('Out of memory is no column. RefId: S02005'))).toBeUndefined();
    expect(explainEntry(error('maxMemSize must be a number. RefId: S04006'))).toBeUndefined();
    expect(explainEntry(error('Failed to unmarshall the job [a]. RefId: S06004'))?.code).toBe(
      'START-JOBS-DAMAGED',
    );
  });

  test('an unknown code falls back to matching the message text', () => {
    expect(explainEntry(error('No space left on device RefId: S01999'))?.code).toBe('START-DISK-FULL');
  });
});

describe('messages without a code', () => {
  const messages: [string, string][] = [
    ['LOG-NODE-OFFLINE', 'Node datanode1 has gone offline.'],
    ['LOG-NO-CONTROLLER', '<ControllerNotAvail>No leading controller is available.'],
    ['LOG-REPLICAS-MISSING', '<DataNodeNotAvail>1 data nodes are online'],
    ['LOG-NODE-NOT-READY', '<DataNodeNotReady>'],
    ['LOG-NODE-NOT-READY', "The data node [local8848] isn't ready for service [getClusterDFSDatabases] yet."],
    ['LOG-CONNECTIONS', 'Maximum connections 512 reached.'],
    ['LOG-VERSIONS-DIFFER', 'Incompatible server versions.'],
    ['LOG-ELECTION', '<Raft> Group DFSMaster election timeout, controller2 became candidate at term 3'],
    ['LOG-QUERY-MEMORY', "Failed to append data to column 'px' with error: Out of memory"],
    ['LOG-QUERY-MEMORY', 'src/central_freelist.cc:333] tcmalloc: allocation failed 16384'],
    ['LOG-QUERY-MEMORY', 'ChunkCacheEngine is out of memory, possibly due to a large transaction'],
    ['LOG-QUERY-MEMORY', 'std::bad_alloc'],
    ['LOG-PLUGIN-MEMORY', '[kafka plugin],Out of memory'],
    ['LOG-CLIENT-MEMORY', 'java.lang.OutOfMemoryError: Java heap space'],
    ['LOG-OPEN-FILES', 'Failed to open /data/a.col: Too many open files'],
    ['LOG-HEARTBEAT', 'HeartBeatSender exception: Failed to connect'],
    ['LOG-S00002', "<ChunkInTransaction>filepath '/db/1' has been owned by transaction 7"],
    ['LOG-S00001', 'The feature of publish is not enabled.'],
    ['LOG-WEB-ROOT', "The web path is empty. It's possible that webRoot is not specified"],
    ['LOG-HCT', 'Failed to initialize the HCT engine for encryption. Using the default engine'],
    ['LOG-USER-CALLBACK', 'Failed to call createUser callback [syncUser] with error timeout'],
    ['LOG-S00010', 'The batch job queue has reached its maximum capacity.'],
    ['LOG-S00013', 'Failed to create a thread, with exception x.'],
    ['LOG-S01007', 'Failed to incrementally recover chunk 5f'],
  ];

  test.each(messages)('%s is a non-fatal problem: %s', (code, message) => {
    const found = explainEntry(error(message), true);
    expect(found).toMatchObject({ code, impact: expect.stringMatching(/obstacle|runtime/) });
    expect(`${found?.cause.en} ${found?.remedy.en}`).not.toMatch(/\$1|Lower maxMemSize|exited|killed/);
  });

  test('every LOG- signature is tested above', () => {
    const tried = messages.map(([code]) => code);
    expect(signatures.filter(({ code }) => code.startsWith('LOG-') && !tried.includes(code))).toEqual([]);
  });

  test.each([
    '',
    `${at} <INFO> :maxConnections = 512`,
    `${at} <INFO> :run: throw "<ERROR> Out of memory"`,
    `${at} <DEBUG> :retry RefId: S00002`,
    error('Usage: mavg(X, window). window must be a positive integer.'),
    error('windowSize must be an integer.'),
    error('Invalid value for argument sep'),
    error("Can't recognize function myAvg"),
    error("Syntax Error: [line #1] Unknown key' script: 'grep(`Out of memory`)'"),
    error("The column agentId doesn't exist."),
    error('Usage: setMaxConnections(maxConnections).'),
    error('The number of nodes of the tree exceeds the limit.'),
    "mkdir: cannot create directory '/opt/dolphindb': Permission denied",
    '[88.1] Out of memory: Killed process 12 (java) total-vm:9kB',
    '[88.1] nginx[12]: segfault at 0 ip 0',
  ])('returns no explanation for %j', (line) => {
    expect(explainEntry(line)).toBeUndefined();
  });

  test('a value from the log line is quoted verbatim', () => {
    expect(explainEntry(error("Node $&$' has gone offline."))?.cause.en).toContain("$&$'");
  });
});
