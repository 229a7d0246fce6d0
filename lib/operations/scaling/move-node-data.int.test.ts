// @needs hosts=0
import { existsSync, readFileSync } from 'node:fs';
import { Transform } from 'node:stream';
import { expect, test } from 'vitest';
import { put } from '@/lib/testing/local-cluster';
import { localContext, localHost } from '@/lib/testing/local-host';
import { outcome } from '@/lib/testing/outcome';
import { dirForTest } from '@/lib/testing/temp-dir';
import { moveNodeData } from './move-node-data';

const ROWS = 'rows of the only replica';

/** Flips one bit of the file's content in the archive, which leaves its size and time as they were. */
function damaging(): Transform {
  const chunks: Buffer[] = [];
  return new Transform({
    transform(chunk, _, next) {
      chunks.push(chunk);
      next();
    },
    flush(next) {
      const archive = Buffer.concat(chunks);
      archive[archive.indexOf(ROWS)] ^= 1;
      next(null, archive);
    },
  });
}

/** Moves a node between two hosts, each of which has its own directory behind the same path. */
async function move(isDamaged: boolean) {
  const root = dirForTest('deck-carry-');
  const host = (name: string) => {
    const conn = localHost();
    const exec = (command, options) => {
      const stdin = isDamaged && options.stdin?.pipe ? options.stdin.pipe(damaging()) : options.stdin;
      return conn.exec(command.replaceAll(`${root}/host`, `${root}/${name}`), { ...options, stdin });
    };
    return { ...conn, exec };
  };
  put(`${root}/old/d1/price.col`, ROWS);
  const ctx = { ...localContext(), connect: async (id) => host(id === 'h0' ? 'old' : 'new') };
  const from = { hostId: 'h0', address: 'h0', dir: `${root}/host` };
  const code = await outcome(moveNodeData.apply(ctx, { alias: 'd1', from, paths: [`${root}/host/d1`] }));
  const read = (dir: string) =>
    existsSync(`${root}/${dir}`) ? readFileSync(`${root}/${dir}/price.col`, 'utf8') : undefined;
  return { code, read };
}

test('an exact copy takes the place of the original, which is kept under another name', async () => {
  const { code, read } = await move(false);
  expect(code).toBe('done');
  expect(['new/d1', 'old/d1', 'old/d1.deck-moved'].map(read)).toEqual([ROWS, undefined, ROWS]);
});

test('a copy that is damaged in transit fails the move, and the original stays in use', async () => {
  const { code, read } = await move(true);
  expect(code).toBe('BACKUP-COPY');
  expect(read('new/d1.deck-half')).toBe('sows of the only replica');
  expect(['new/d1', 'old/d1', 'old/d1.deck-moved'].map(read)).toEqual([undefined, ROWS, undefined]);
});
