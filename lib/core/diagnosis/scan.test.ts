import { expect, test } from 'vitest';
import { LogScanner } from './scan';

function scan(...lines: string[]) {
  const scanner = new LogScanner();
  for (const line of lines) scanner.add(line.startsWith('<') ? `2024-01-05 09:30:00.123456 ${line}` : line);
  return scanner
    .finish()
    .flatMap(({ code, impact, lineNumber }) => (impact === 'stop' ? [] : `${code}:${lineNumber}`));
}

const started = '<INFO> :Job scheduler initialization completed.';

test('a healthy log from startup to shutdown produces no diagnosis', () => {
  expect(
    scan(
      '<INFO> :maxNodeNum(license) = 3',
      '<INFO> :volumes = /ssd/<ALIAS>',
      '<WARNING> :<ControllerNotAvail>',
      '<ERROR> :The script must be executed on an initialized controller. RefId: S01005',
      started,
      '<ERROR> :Failed to read the request with IO error type 1',
      "<ERROR> :Can't recognize function: mysql::load",
      '<ERROR> :maxMemSize must be a positive number.',
      '<WARNING> :Liveness checking: data node dn1 has gone offline. RefId:S01009',
      '<INFO> :Received signal 15',
      '<ERROR> :Cannot accept new task x during a graceful shutdown.RefId: S00005',
      '<ERROR> : The socket server ended.',
      '<INFO> :MainServer shutdown.',
    ),
  ).toEqual([]);
});

test('a message ignored as a script error on a running node is diagnosed during the next startup', () => {
  const missing = "<ERROR> :Can't recognize function: mysql::load";
  expect(scan(started, '<INFO> :MainServer shutdown.', missing)).toEqual(['START-PLUGIN-MISSING:3']);
  expect(scan(started, '<INFO> :Job scheduler start to initialize.', missing)).toEqual([
    'START-PLUGIN-MISSING:3',
  ]);
});

test('a multi-line message is one entry with the log level of its first line', () => {
  expect(
    scan('<INFO> :script', '  print "Out of memory"', '<ERROR> :', '    The license has expired.'),
  ).toEqual(['START-LICENCE-EXPIRED:3']);
});

test('generic messages that follow a known cause add no conflicting advice', () => {
  expect(
    scan(
      '<ERROR> :VectorUnmarshall::start Invalid data form 0 type 0',
      '<ERROR> :The ChunkNode failed to initialize with exception [Invalid message format].',
      '<WARNING> :Failed to recognize shared variable ticks',
      '<ERROR> :Failed to deserialize update statement. Invalid message format',
    ),
  ).toEqual(['START-REDO-DAMAGED:1', 'START-SHARED-TABLE:3']);
});

test('an offline node is reported until the controller itself restarts', () => {
  const lost = [started, '<WARNING> :Liveness checking: data node dn1 has gone offline. RefId:S01009'];
  expect(scan(...lost)).toEqual(['LOG-NODE-OFFLINE:2']);
  expect(scan(...lost, '<INFO> :Initializing AclManager with Raft enabled', started)).toEqual([]);
});

function unknownCounts(messages: string[]): number[] {
  const scanner = new LogScanner(true);
  for (const message of messages) scanner.add(`2024-01-05 09:30:00.123456 <ERROR> :${message}`);
  scanner.finish();
  return scanner.unknown.mostFrequent(Number.POSITIVE_INFINITY).map(({ count }) => count);
}

test('unknown errors are grouped by their wording, whatever their paths, names and numbers', () => {
  expect(
    unknownCounts([
      ...['[/a/price.col]. 50', '[dfs://b]. 7', "'my table'. 1f0c-abcd"].map((each) => `Can't use ${each}`),
      ...['dn1', 'dn2, dn3'].map((each) => `stale report from ${each}`),
      ...['S99001', 'S99002'].map((each) => `Odd. RefId: ${each}`),
    ]),
  ).toEqual([3, 2, 1, 1]);
});

test('known errors, script errors and those of a normal shutdown are not unknown', () => {
  expect(
    unknownCounts([
      'Out of memory',
      'Failed to read the request with IO error type 1',
      'Wrong. RefId: S02000',
      'Syntax Error: [line #1] Cannot recognize the token prcie',
      ' The socket server ended.',
      'AsynchronousSubscriberImp::run Shut down the subscription daemon.',
    ]),
  ).toEqual([]);
});

test('a frequent error is found late among thousands of others, of which few are kept', () => {
  const word = (n: number): string => String(n).replace(/\d/g, (digit) => 'ghijklmnop'.charAt(Number(digit)));
  const counts = unknownCounts(
    Array.from({ length: 6000 }, (_, n) => (n >= 3000 && n % 30 === 0 ? 'Version Conflict' : word(n >> 1))),
  );
  expect(counts[0]).toBe(100);
  expect(counts.length).toBeLessThanOrEqual(400);
});
