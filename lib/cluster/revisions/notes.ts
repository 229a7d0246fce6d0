import type { Text } from '@/lib/core/text';

/** Returns the suggested note for reverting to a revision. */
export function revertNote(number: number): Text {
  return { en: `Revert to revision ${number}`, zh: `恢复到修订 ${number}` };
}

/** Returns the suggested note for restoring config files to the stored revision. */
export function restoreNote(number: number): Text {
  return { en: `Restore the configuration of revision ${number}`, zh: `还原为修订 ${number} 的内容` };
}
