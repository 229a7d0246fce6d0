import { classify } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { memoized } from '@/lib/core/memoized';
import type { Text } from '@/lib/core/text';

/** The largest input that is checked; docs/reference/reference.md lists the same numbers. */
export const LIMITS = { nodes: 20_000, lines: 100_000, lineLength: 65_536, wildcards: 500 };

const tooMany = (max: number, en: string, zh: string): Text => ({
  en: `The file is too large to check: it has more than ${max} ${en}`,
  zh: `文件过大，无法检查：${zh}超过 ${max}`,
});

/** Stops at the first exceeded limit, and keeps no lines in memory. */
function excess(text: string, isNodes: boolean): { line: number; message: Text } | undefined {
  const seen = { line: 0, nodes: 0, wildcards: 0 };
  for (const [whole, content = ''] of text.matchAll(/([^\r\n]*)(?:\r\n?|\n|$)/g)) {
    if (whole === '') break;
    const line = ++seen.line;
    if (line > LIMITS.lines) return { line, message: tooMany(LIMITS.lines, 'lines', '行数') };
    if (content.length > LIMITS.lineLength)
      return { line, message: tooMany(LIMITS.lineLength, 'characters in one line', '单行字符数') };
    if (isNodes && /^[^#:]*:/.test(content) && ++seen.nodes > LIMITS.nodes)
      return { line, message: tooMany(LIMITS.nodes, 'nodes', '节点数') };
    if (!isNodes && /^[^#=%?]*[%?]/.test(content) && ++seen.wildcards > LIMITS.wildcards)
      return {
        line,
        message: tooMany(LIMITS.wildcards, 'lines with % or ? wildcards', '通配符（% 或 ?）配置行数'),
      };
  }
  return undefined;
}

/** Returns a V-FIL-16 error for each file above a limit. Checking a part of a file would raise false findings. */
export function oversized(files: Record<string, string>): Finding[] {
  const inNodes = memoized((text: string) => excess(text, true));
  const inCfg = memoized((text: string) => excess(text, false));
  return Object.entries(files).flatMap(([file, text]) => {
    const isNodes = classify(file)?.kind === 'nodes' || /^\W*localSite\W+mode/i.test(text.slice(0, 100));
    const found = (isNodes ? inNodes : inCfg)(text);
    return found ? [finding.error('V-FIL-16', { file, line: found.line, ...found.message })] : [];
  });
}
