import { isHidden } from './hidden-path';

/** Returns a test that nothing is at a path, given as a shell word. Unlike `[ ! -e … ]`, it fails for a hidden one. */
export const absentTest = (word: string): string => `{ [ ! -e ${word} ] && ! ${isHidden(word)}; }`;
