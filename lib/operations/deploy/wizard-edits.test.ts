import { describe, expect, it } from 'vitest';
import {
  afterSave,
  type DownloadChoice,
  isOvertaken,
  noEdits,
  rebasedPart,
  settledPart,
  unsavedParts,
  withoutPart,
  withPart,
  withProposed,
  withScript,
} from './wizard-edits';

const choice: DownloadChoice = { packageId: 'p1', installDir: '/opt/dolphindb', hostIds: ['a', 'b'] };
const elsewhere = { ...choice, installDir: '/srv/dolphindb' };
const stored = { revision: 3, value: choice };
const edits = withPart(noEdits, 'download', stored, elsewhere);

/** Returns a value as the tab restores it after a reload. */
const reloaded = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

describe('wizard edits', () => {
  it('count as unsaved until they are saved or changed back', () => {
    expect(unsavedParts(noEdits)).toEqual([]);
    expect(unsavedParts(edits)).toEqual(['download']);
    expect(edits.download?.value).toEqual(elsewhere);
    expect(withPart(edits, 'download', stored, { ...choice })).toBe(noEdits);
    expect(withoutPart(edits, 'download')).toBe(noEdits);
  });

  it('get a suggested package only if none is selected, even when the selected one is not listed yet', () => {
    expect(withProposed({ ...choice, packageId: '' }, 'p1')).toEqual(choice);
    expect(withProposed({ ...choice, packageId: 'just-added' }, 'p1').packageId).toBe('just-added');
    expect(withProposed({ ...choice, packageId: '' }, undefined).packageId).toBe('');
  });

  it('are kept after leaving the page and reopening the same draft', () => {
    expect(settledPart(reloaded(edits), 'download', stored)).toEqual(edits);
    expect(isOvertaken(reloaded(edits), 'download', stored)).toBe(false);
  });

  it('are cleared by saving, even while the page still shows the previous draft', () => {
    const after = afterSave(edits, 'download', elsewhere, 4);
    expect(unsavedParts(after)).toEqual([]);
    expect(settledPart(after, 'download', stored)).toBe(after);
    expect(isOvertaken(after, 'download', stored)).toBe(false);
    expect(settledPart(after, 'download', { revision: 4, value: elsewhere })).toBe(noEdits);
  });

  it('are kept if they were typed while a save was in progress', () => {
    const typed = withPart(edits, 'download', stored, { ...elsewhere, packageId: 'p2' });
    const after = afterSave(typed, 'download', elsewhere, 4);
    expect(unsavedParts(after)).toEqual(['download']);
    const shown = { revision: 4, value: elsewhere };
    expect(isOvertaken(after, 'download', shown)).toBe(false);
    expect(settledPart(after, 'download', shown).download?.value.packageId).toBe('p2');
  });

  it('are kept when another part of the draft is saved', () => {
    const newer = { revision: 4, value: { ...choice } };
    expect(isOvertaken(edits, 'download', newer)).toBe(false);
    const after = settledPart(edits, 'download', newer);
    expect(after.download).toEqual({ base: choice, value: elsewhere, revision: 4 });
  });

  it('conflict when another user saves the same part, and can be rebased onto that version', () => {
    const theirs = { revision: 4, value: { ...choice, hostIds: ['a'] } };
    expect(settledPart(edits, 'download', theirs)).toBe(edits);
    expect(isOvertaken(edits, 'download', theirs)).toBe(true);
    const kept = rebasedPart(edits, 'download', theirs);
    expect(isOvertaken(kept, 'download', theirs)).toBe(false);
    expect(kept.download?.value).toEqual(elsewhere);
    expect(unsavedParts(kept)).toEqual(['download']);
  });

  it('are cleared when another user saves the same values', () => {
    expect(settledPart(edits, 'download', { revision: 4, value: { ...elsewhere } })).toBe(noEdits);
  });

  it('keep a script that differs from the tutorial’s, without counting it as unsaved', () => {
    const typed = withScript(edits, 'count', 'select 1', 'select count(*)');
    expect(typed.scripts).toEqual({ count: 'select 1' });
    expect(unsavedParts(withoutPart(typed, 'download'))).toEqual([]);
    expect(withScript(typed, 'count', 'select count(*)', 'select count(*)')).toEqual(edits);
  });
});
