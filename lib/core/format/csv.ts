const field = (text: string) => (/[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);

/** Byte order mark. Without it, spreadsheets do not detect UTF-8. */
export const csvMark = '\ufeff';

/** Returns one CSV line, including its line ending. */
export const csvLine = (cells: string[]): string => `${cells.map(field).join(',')}\r\n`;

/** Stops spreadsheets from interpreting untrusted text as a formula. */
export const noFormula = (text: string): string => (/^[=+\-@\t\r＝＋－＠]/.test(text) ? `'${text}` : text);
