import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { CurrentDocument } from './document';
import {
  changeOf,
  countChanges,
  emptySession,
  rebased,
  replaced,
  sessionOf,
  settled,
  withEntry,
  without,
  withText,
} from './edit-session';

const text = '# common\nmaxMemSize=8\r\n\nworkerNum = 4\nmyOwn=1';
const document: CurrentDocument = {
  key: 'controller.cfg:c1',
  kind: 'controller.cfg',
  alias: 'c1',
  text,
  source: 'file',
  hash: 'h1',
};

describe('an edit session', () => {
  test('changing an entry and changing it back leaves no pending edit', () => {
    const set = withEntry(document.key, text, text, 'workerNum', '8');
    expect(set).toBe('# common\nmaxMemSize=8\r\n\nworkerNum = 8\nmyOwn=1');
    const edited = withText(emptySession, document, set);
    expect(countChanges(edited)).toEqual({ changes: 1, documents: 1 });
    const back = withText(edited, document, withEntry(document.key, text, set, 'workerNum', '4'));
    expect(back.drafts).toEqual({});
  });

  test('restoring a removed entry puts it on its original line and keeps other edits', () => {
    const removed = withEntry(document.key, text, text, 'maxMemSize', undefined);
    const other = withEntry(document.key, text, removed, 'workerNum', '8');
    expect(withEntry(document.key, text, other, 'maxMemSize', '8')).toBe(
      '# common\nmaxMemSize=8\r\n\nworkerNum = 8\nmyOwn=1',
    );
  });

  test('restoring an entry keeps a comment that was edited in the text', () => {
    const typed = '# other words\nworkerNum = 4\nmyOwn=1';
    expect(withEntry(document.key, text, typed, 'maxMemSize', '8')).toContain('# other words');
  });

  test('an edit keeps its original base hash when the cluster’s file changes', () => {
    const edited = withText(emptySession, document, `${text}\nx=1`);
    const later = withText(edited, { ...document, text: 'theirs', hash: 'h2' }, `${text}\nx=2`);
    expect(changeOf('id', later).documents).toEqual([
      { key: document.key, text: `${text}\nx=2`, baseHash: 'h1' },
    ]);
  });

  test('a merge rebases the edit onto the other side’s version', () => {
    const edited = withText(emptySession, document, `${text}\nx=1`);
    const merged = rebased(edited, document.key, { text: 'a=1\n', hash: 'h2' }, 'a=1\nx=1\n');
    expect(merged.drafts[document.key]).toEqual({ base: 'a=1\n', baseHash: 'h2', text: 'a=1\nx=1\n' });
    expect(rebased(edited, document.key, { text: 'a=1\n', hash: 'h2' }, 'a=1\n').drafts).toEqual({});
  });

  test('drops an edit that the cluster already has, but keeps it if the live file cannot be read', () => {
    const edited = withText(emptySession, document, 'new=1\n');
    expect(settled(edited, [{ ...document, text: 'new=1\n' }]).drafts).toEqual({});
    expect(settled(edited, [{ ...document, text: 'new=1\n', source: 'stored' }])).toBe(edited);
  });

  test('loading a change replaces the pending edits, unless they were modified after it was requested', () => {
    const change = {
      clusterId: 'id',
      documents: [{ key: document.key, text: 'old=1\n', baseHash: 'h1' }],
      note: 'back',
      restart: 'later' as const,
      revertOf: 3,
    };
    const asked = withText(emptySession, document, `${text}\nx=1`);
    const put = sessionOf(change, [document]);
    expect(replaced(asked, asked, change, [document])).toEqual(put);
    expect(replaced(asked, emptySession, change, [document])).toBeUndefined();
    expect(replaced(withText(asked, document, `${text}\nx=12`), asked, change, [document])).toBeUndefined();
    const applied = [{ ...document, text: `${text}\nx=1` }];
    expect(replaced(settled(asked, applied), asked, change, applied)).toEqual(sessionOf(change, applied));
  });

  test('discarding the last edit of a revert clears the revert marker', () => {
    const session = sessionOf(
      {
        clusterId: 'id',
        documents: [{ key: document.key, text: 'old=1\n', baseHash: 'h1' }],
        note: 'back',
        restart: 'later',
        revertOf: 3,
      },
      [document],
    );
    expect(session).toMatchObject({ revertOf: 3, note: 'back' });
    expect(session.drafts[document.key]?.base).toBe(text);
    expect(without(session, document.key).revertOf).toBeUndefined();
  });

  test('setting and removing entries in any order never changes another line', () => {
    const names = fc.constantFrom('maxMemSize', 'workerNum', 'myOwn', 'added');
    const steps = fc.array(
      fc.tuple(names, fc.option(fc.integer({ min: 0, max: 9 }).map(String), { nil: undefined })),
    );
    fc.assert(
      fc.property(steps, (list) => {
        const end = list.reduce(
          (now, [name, value]) => withEntry(document.key, text, now, name, value),
          text,
        );
        expect(end).toContain('# common\n');
        const touched = new Set(list.map(([name]) => name));
        if (!touched.has('workerNum')) expect(end).toContain('workerNum = 4');
        const home = ['maxMemSize', 'workerNum', 'myOwn'].reduce(
          (now, name, at) => withEntry(document.key, text, now, name, ['8', '4', '1'][at]),
          withEntry(document.key, text, end, 'added', undefined),
        );
        expect(home).toBe(text);
      }),
    );
  });
});
