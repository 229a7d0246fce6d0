import { hasUndecodable } from '@/lib/core/config/characters';
import { splitLines } from '@/lib/core/config/lines';
import { jsonFault } from './json-fault';
import { UsageError } from './usage-error';

/** Parses a user's JSON file. Throws `UsageError` with the line and the cause. */
export function parseJson(file: string, text: string): unknown {
  const damaged = splitLines(text).lines.find((line) => hasUndecodable(line.text));
  if (damaged)
    throw new UsageError({
      en: `${file}:${damaged.number}: this line has unreadable characters. Either the file is not UTF-8, GBK or UTF-16, or it was damaged when its encoding was converted`,
      zh: `${file}:${damaged.number}：此行含有无法识别的字符。文件不是 UTF-8、GBK 或 UTF-16 编码，或在转换编码时已损坏`,
    });
  try {
    return JSON.parse(text);
  } catch {
    const { offset, reason } = jsonFault(text);
    const line = text.slice(0, offset).split(/\r\n?|\n/).length;
    throw new UsageError({
      en: `${file}:${line}: not JSON: ${reason}`,
      zh: `${file}:${line}：不是有效的 JSON：${reason}`,
    });
  }
}
