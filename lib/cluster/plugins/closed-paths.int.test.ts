// @needs hosts=0
import { expect, test } from 'vitest';
import { outcome } from '@/lib/testing/outcome';
import { absentNode, scriptedContext } from '@/lib/testing/stubs';
import { readDescriptions } from './probe';
import { candidates, surveyFiles } from './survey';

// Root can read every path, so the host's replies are scripted.
test('a plugin directory that the SSH user cannot read is not taken as empty', async () => {
  const { conn } = scriptedContext(() => ({ stdout: 'closed\t/srv/plugins/odbc' }));
  expect(await outcome(readDescriptions(conn, ['/srv/plugins/odbc']))).toBe('PLUGIN-PATH-CLOSED');
});

test.each([
  ['none', 'done'],
  ['closed', 'PLUGIN-PATH-CLOSED'],
])('a survey of paths that are all “%s” ends as %s', async (type, expected) => {
  const node = { node: absentNode('dn1', 'datanode'), settings: [] };
  const at = { dir: node.node.dir } as never;
  const names = ['init', 'startup', 'postStart', 'pluginDir', 'moduleDir'];
  const rows = names.flatMap((name) => candidates(at, node, name)).map((path) => `${path}\t${type}\t${path}`);
  const { conn } = scriptedContext((command) => ({
    stdout: command.includes('\nfor p') ? rows.join('\n') : '',
  }));
  expect(await outcome(surveyFiles(conn, at, [node]))).toBe(expected);
});
