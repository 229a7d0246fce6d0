import { expect, test } from 'vitest';
import { parseRenamed } from './renamed';

test.each([
  ['/usr/bin/flock', 'flock -n lock ../dolphindb -mode agent -home data', 0],
  ['/bin/busybox', 'sh -c script agent -console 0 -mode agent -home /opt/dolphindb/data', 0],
  ['/opt/ddb/ddb-server', './ddb-server -mode agent -home /data/dolphindb', 1],
])('%s with “%s” counts as %i renamed executables', (exe, command, count) => {
  expect(parseRenamed(['role', 7, exe, ...command.split(' ')].join('\t'))).toHaveLength(count);
});
