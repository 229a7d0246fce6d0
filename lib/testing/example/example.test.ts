import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { decide } from '@/lib/operations/operation';
import { caseOf } from '@/lib/testing/case';
import { localContext } from '@/lib/testing/local-host';
import { note } from './operation';
import { writeNote } from './write-note';

const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const cluster = {
  id: 'c',
  name: 'demo',
  installDir: '/opt/dolphindb',
  spec: defaultHaSpec(addresses.map((address, at) => ({ name: `P${at + 1}`, address }))),
};
const hosts = addresses.map((address) => ({ id: address, address }));
const decided = (text: string) => decide(note, caseOf({ cluster, hosts }, { text }, undefined));

test('the plan writes a note to every host, and an empty note is rejected', () => {
  const [only] = decided('Back at noon').plan.stages;
  expect(only?.steps.map(({ host, args }) => [host, args.path])).toEqual(
    addresses.map((address) => [address, '/opt/dolphindb/NOTE']),
  );
  expect(decided(' ')).toMatchObject({ findings: [{ rule: 'NOTE-EMPTY' }], plan: { stages: [] } });
});

test('the step writes the note, and its check then reports it as done', async () => {
  const dir = mkdtempSync(path.join(tmpdir(), 'note-'));
  const args = { path: path.join(dir, 'NOTE'), text: "it's me" };
  try {
    expect(await writeNote.check?.(localContext(), args)).toBe('needed');
    await writeNote.apply(localContext(), args);
    expect(readFileSync(args.path, 'utf8')).toBe("it's me\n");
    expect(await writeNote.check?.(localContext(), args)).toBe('done');
  } finally {
    rmSync(dir, { recursive: true });
  }
});

test.each(['operation.ts', 'write-note.ts'])(
  'the guide to adding an operation quotes %s verbatim',
  (name) => {
    const shown = readFileSync('docs/dev/adding-an-operation.md', 'utf8');
    expect(shown).toContain(readFileSync(path.join(import.meta.dirname, name), 'utf8').trim());
  },
);
