import { expect, test } from 'vitest';
import { addressProblem, isIpv6 } from './address';

test.each([
  '192.168.4.255',
  '0.0.0.0',
  'localhost',
  'DDB-01',
  'ddb_node1',
  '3rd.example.com',
  '10-1-2-3.pods.local',
  '10.1.2.3.rack.example',
  'node.1',
])('%s is a valid address', (text) => {
  expect(addressProblem(text)).toBeUndefined();
});

test.each([
  ['172.16.300.4', '300 is greater than 255'],
  ['172.16..4', 'two dots in a row'],
  ['172.16.0.4.', 'end with a dot'],
  ['172.16.4', '4 numbers, not 3'],
  ['172.16.0.4.22', '4 numbers, not 5'],
  ['172.16.0.4172.16.0.5', '4 numbers, not 7'],
  ['8848', 'only a number'],
  ['172.16.0.010', 'octal'],
  ['172.16.O.4', '“O” is not a number'],
  ['172.16.0.x', '“x” is not a number'],
  ['172.16.0.4-9', 'a range'],
  ['172.16.0.4-172.16.0.9', 'a range'],
  ['172。16。0。4', 'full-width dots'],
  ['１72.16.0.4', 'full-width character “１”'],
  ['172.16.0.4\u200b', 'U+200B'],
  ['ddb 1', 'whitespace'],
  ['172.16.0.0/24', 'network prefix'],
  ['root@ddb1', 'user name'],
  ['http://ddb1', 'URL'],
  ['ddb1:22', 'a port'],
  ['fd00::1', 'IPv6'],
  ['-ddb', 'must start and end'],
  ['ddb-.example', 'must start and end'],
  ['a'.repeat(254), 'longer than 253'],
  ['', 'empty'],
])('%s is rejected with the reason', (text, cause) => {
  expect(addressProblem(text)?.en).toContain(cause);
});

test('IPv6 addresses are distinguished from other strings with colons', () => {
  expect(['::1', 'fd00::a:1', 'db:22', '1:2:3', 'fd00:::1'].filter(isIpv6)).toEqual(['::1', 'fd00::a:1']);
});
