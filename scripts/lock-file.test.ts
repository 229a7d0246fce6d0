import { expect, test } from 'vitest';
import { lockFaults } from './lock-file.mjs';

const tool = { optionalDependencies: { '@tool/linux': '1.0.0', '@tool/darwin': '1.0.0' } };

test('a lock file is reported if it contains a registry URL or lacks another platform’s binaries', () => {
  const whole = { '': {}, 'node_modules/tool': tool, 'node_modules/@tool/linux': {} };
  expect(lockFaults({ packages: { ...whole, 'node_modules/tool/node_modules/@tool/darwin': {} } })).toEqual(
    [],
  );
  const resolved = 'https://registry.example/other/-/other-1.0.0.tgz';
  expect(lockFaults({ packages: { ...whole, 'node_modules/other': { resolved } } })).toEqual([
    expect.stringContaining('names https://registry.example;'),
    expect.stringContaining('lacks @tool/darwin;'),
  ]);
});
