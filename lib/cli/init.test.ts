import { expect, test } from 'vitest';
import { readClusterFile } from './cluster-file/read';
import { specOf } from './cluster-file/spec';
import { starterFile } from './init';

test.each(['en', 'zh'] as const)('the starter file in %s gives what its comments promise', async (locale) => {
  const rolesIn = async (text: string): Promise<string[]> =>
    (await specOf(await readClusterFile('prod.yaml', locale, text))).spec.nodes
      .map(({ role }) => role)
      .sort();
  const text = starterFile(locale);
  expect((await readClusterFile('prod.yaml', locale, text)).file.options).toBeUndefined();
  expect(await rolesIn(text)).toEqual(
    ['agent', 'computenode', 'controller', 'datanode'].flatMap((role) => [role, role, role]),
  );
  expect(await rolesIn(`${text.replace(/.*192\.0\.2\.[23]\n/g, '')}standalone: true\n`)).toEqual(['single']);
});
