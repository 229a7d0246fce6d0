import { expect, test } from 'vitest';
import { columnNotes } from './column-notes';
import { hiddenAtFirst, nodeColumns } from './columns';

test('headings are plain words, with DolphinDB’s name in the tooltip', () => {
  expect(nodeColumns.map(({ head }) => head.en).filter((head) => /[a-z][A-Z]/.test(head))).toEqual([]);
  expect(columnNotes.diskFreeSpaceRatio.en).toContain('(DiskFreeRatio)');
  expect(columnNotes.diskFreeSpaceRatio.zh).toContain('（DiskFreeRatio）');
});

test('the default columns and the checkboxes fit a 1280 px window', () => {
  const shown = nodeColumns.filter(({ id }) => !hiddenAtFirst.includes(id));
  expect(shown.reduce((sum, { width }) => sum + width, 36)).toBeLessThanOrEqual(1030);
});
