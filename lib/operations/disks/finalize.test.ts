import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { asideOf, stagingOf } from '@/lib/cluster/storage/move';
import { tokenOf } from '@/lib/core/findings/consent';
import { atOnce } from '@/lib/testing/at-once';
import { put } from '@/lib/testing/local-cluster';
import { outcome } from '@/lib/testing/outcome';
import { nodeArgs } from '@/lib/testing/step-args';
import { dirForTest } from '@/lib/testing/temp-dir';
import { copiesOf, deleteOldDirectory, finalizeDirectoryMove, finalizeFindings } from './finalize';

/** A move that has not switched, as far as Deck's database knows. */
function recorded() {
  const root = dirForTest('deck-finalize-');
  const piece = {
    from: `${root}/a`,
    named: `${root}/a`,
    to: `${root}/b`,
    except: [],
    links: 'directory',
    replacesLink: false,
  };
  const move = { id: '1', node: nodeArgs('d1'), parameter: 'volumes', pieces: [piece] };
  const open = { move, isVerified: false, mayHaveSwitched: false, mayBeLast: false };
  const review = async () => finalizeFindings([{ ...open, found: await copiesOf(atOnce(), move) }])[0];
  const printed = tokenOf(finalizeFindings([open])[0]);
  return { open, review, printed, original: asideOf('1', piece), copy: stagingOf('1', piece) };
}

test('the consent to discard an unfinished copy holds while the host has no more than that', async () => {
  const { review, printed, copy, original } = recorded();
  expect((await review()).message.en).toContain('finds no copy');
  put(`${copy}/rows`, 'rows');
  const found = await review();
  expect(tokenOf(found)).toBe(printed);
  expect(found.message.en).toContain('unfinished copy');
  expect(found.seen).toContain(copy);
  expect(found.seen).not.toContain(original);
});

test('the original of a move that finished unrecorded is named, and no discard deletes it', async () => {
  const { open, review, printed, copy, original } = recorded();
  const [{ steps }] = finalizeDirectoryMove.plan({ facts: [open] });
  put(`${original}/rows`, 'rows');
  const discard = deleteOldDirectory.args.parse(steps[0].args);
  expect(await outcome(deleteOldDirectory.apply(atOnce(), discard))).toBe('DISK-SWITCHED');
  expect(existsSync(original)).toBe(true);
  const found = await review();
  expect(tokenOf(found)).not.toBe(printed);
  expect(found.message.en).toMatch(/has switched.*no record.*original/);
  expect(found.seen).toContain(original);
  expect(found.seen).not.toContain(copy);
});
