import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isHostFault } from './host-codes';

test('every code of the host checks is classified', () => {
  const folder = 'lib/inventory/hosts';
  const codes = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .flatMap((file) => readFileSync(`${folder}/${file}`, 'utf8').match(/(?<=')(H|HOST)-[-A-Z\d]+/g) ?? []);
  expect(codes).toContain('H-DIR-01');
  expect(codes.filter((code) => !isHostFault(code))).toEqual([]);
});
