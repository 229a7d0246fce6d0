export const code = (text: string): string => `\`${text}\``;

/** Turns a line of terminal help into Markdown that shows the same characters. */
export const plain = (text: string): string => text.replace(/[*<[\]~]/g, '\\$&');

export function table(head: string[], rows: string[][]): string {
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}
