import { expect, test } from 'vitest';
import type { ServerFacts } from './facts';
import { tableFindings } from './table-findings';

type Table = ServerFacts['tables'][number];
const path = 'dfs://db/t';
const databases = [{ path: 'dfs://db', tables: [{ table: 't', rows: 0, bytes: 0, partitions: 0 }] }];

test.each<[string, Omit<Table, 'path'>, string[], string[]]>([
  ['3.00.2', { engine: 'OLAP' }, [], []],
  ['3.00.2', { engine: 'IOTDB' }, [], ['TABLE-BACKUP-EMPTY-IOTDB']],
  ['3.00.2.5', { engine: 'IOTDB' }, [], []],
  ['3.00.3', { encrypted: true }, [], ['TABLE-BACKUP-ENCRYPTED']],
  ['3.00.3', { error: 'S01012' }, [], ['TABLE-BACKUP-UNREADABLE']],
  ['3.00.3', { error: '<NoPrivilege>' }, [path], ['TABLE-BACKUP-PERMISSION']],
])('on %s, the empty table %j with the forbidden tables %j warns of %j', (version, table, tables, rules) => {
  const findings = tableFindings({
    version,
    databases,
    tables: [{ path, ...table }],
    forbidden: { account: 'deck', tables },
  });
  expect(findings.map(({ rule, severity }) => `${severity} ${rule}`)).toEqual(
    rules.map((rule) => `warning ${rule}`),
  );
});
