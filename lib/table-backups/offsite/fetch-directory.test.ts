import { mkdirSync, symlinkSync } from 'node:fs';
import { expect, test } from 'vitest';
import { localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { dirForTest } from '@/lib/testing/temp-dir';
import { refuseReservedLinks } from './fetch-directory';

test('follows the links of both the download directory and the nodes’ directories', async () => {
  const dir = dirForTest('deck-fetch-');
  for (const name of ['disk', 'free', 'home']) mkdirSync(`${dir}/${name}`);
  symlinkSync(`${dir}/disk`, `${dir}/home/data`);
  symlinkSync(`${dir}/home/data`, `${dir}/to-data`);
  symlinkSync('/etc', `${dir}/to-system`);
  symlinkSync(`${dir}/free`, `${dir}/to-free`);
  const nodes = [{ deck: `${dir}/home/.deck`, written: [`${dir}/home/data`] }];
  const check = (name: string) =>
    outcome(refuseReservedLinks({ conn: localHost() }, [`${dir}/${name}/fetched`], nodes));
  for (const name of ['to-data', 'to-system', 'disk'])
    expect(await check(name), name).toBe('OFFSITE-DIRECTORY-RESERVED');
  for (const name of ['to-free', 'new', 'home/.deck']) expect(await check(name), name).toBe('done');
});
