import { expect, test } from 'vitest';
import { requiredBy } from './launcher';

test.each([
  ['EnvironmentFile=/etc/a\nEnvironmentFile=-/etc/b\n#EnvironmentFile=/etc/c', ['/etc/a']],
  ['ExecStartPre=/old\nExecStartPre=\nExecStartPre=+/bin/new -x\nExecStartPre=-/optional', ['/bin/new']],
  ['WorkingDirectory=/old\nWorkingDirectory=/new\nEnvironmentFile=/etc/%i', ['/new']],
  ['RootDirectory=/jail\nWorkingDirectory=/opt', []],
])('the unit %j needs %j', (unit, paths) => {
  expect(requiredBy(unit)).toEqual(paths);
});
