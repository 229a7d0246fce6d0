import { readdirSync, readFileSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import { allActions } from '@/lib/registry/actions';
import { operations } from '@/lib/registry/kinds';
import { localContext } from '@/lib/testing/local-host';
import type { Needs } from './action';
import { unmetNeeds } from './needs';

async function unmet(...needs: Needs[]) {
  const ctx = localContext();
  return unmetNeeds(await ctx.connect('local'), needs, ctx.signal);
}

test('satisfied requirements produce no finding, even for directories that do not exist yet', async () => {
  const dir = `${tmpdir()}/it's not there/yet`;
  expect(await unmet({ programs: ['sh'], writable: [dir], space: [{ dir, bytes: 1 }] })).toEqual([]);
});

test('missing binaries are listed in one finding, without duplicates', async () => {
  const found = await unmet(
    { programs: ['no-such-tar', 'sh'] },
    { programs: ['no-such-tar', 'no such; zip'] },
  );
  expect(found).toMatchObject([{ rule: 'PREFLIGHT-PROGRAM', severity: 'error' }]);
  expect(found[0]?.message.en).toMatch(/not installed on .*: no-such-tar, no such; zip\.$/);
});

test('the finding for a directory that cannot be created names the parent that blocks it', async () => {
  const [found] = await unmet({ writable: ['/dev/null/a/b'] });
  expect(found).toMatchObject({ rule: 'PREFLIGHT-WRITE', severity: 'error' });
  expect(found?.message.en).toContain('cannot write to /dev/null on');
  expect(found?.remedy?.en).toContain('/dev/null/a/b');
});

test('the space requirements of steps on the same disk are added up', async () => {
  const { bavail, bsize } = statfsSync(tmpdir());
  const need = (name: string) => ({ space: [{ dir: `${tmpdir()}/${name}`, bytes: bavail * bsize * 0.7 }] });
  expect(await unmet(need('a'))).toEqual([]);
  expect((await unmet(need('a'), need('b'))).map(({ rule }) => rule)).toEqual(['PREFLIGHT-SPACE']);
});

test('the engine’s source code does not hard-code any operation or action name', () => {
  const names = [...Object.values(operations).map(({ kind }) => kind), ...allActions.map(({ name }) => name)];
  const sources = readdirSync(import.meta.dirname).filter((file) => /(?<!\.test)\.ts$/.test(file));
  const named = sources.flatMap((file) => {
    const text = readFileSync(`${import.meta.dirname}/${file}`, 'utf8');
    return names.filter((name) => text.includes(`'${name}'`)).map((name) => `${file}: ${name}`);
  });
  expect(named).toEqual([]);
});
