export const BOM = '\uFEFF';

/** Removes the byte order mark, of which editors may have added several. */
export const withoutBom = (text: string): string => text.replace(/^\uFEFF+/, '');
