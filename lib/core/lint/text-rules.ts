import { hasUndecodable } from '@/lib/core/config/characters';
import type { SourceLine } from '@/lib/core/config/lines';
import type { ConfigFile } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { show } from '@/lib/core/show';
import { inFile, locationIn } from './finding-parts';
import { isUtf16 } from './form-rules';
import type { Model } from './model';
import { perText } from './per-text';

/** Checks the raw text of every file, regardless of its meaning: V-FIL-01 to 05, 10 and 15. */
export function textRules({ tree, input }: Model): Iterable<Finding> {
  return perText(
    tree.filter((file) => !isUtf16(input, file)),
    textFindings,
  );
}

function* textFindings(file: ConfigFile): Iterable<Finding> {
  const source = file.cfg ?? file.nodes;
  if (!source) return;
  const lines: readonly SourceLine[] = source.lines;
  yield* beginning(file, lines, source.bom);
  yield* endings(file, lines);
  for (const line of lines) yield* lineFindings(file, line);
}

function* beginning(file: ConfigFile, lines: readonly SourceLine[], bom: boolean): Iterable<Finding> {
  if ((lines[0]?.text ?? '').trim() === '') {
    const [en, zh] =
      lines.length === 0 ? ['The file is empty', '文件为空'] : ['The first line is blank', '第一行为空行'];
    yield finding.error('V-FIL-01', {
      ...inFile(file, 1),
      en: `${en}, so the node will not read any settings from this file and will not start`,
      zh: `${zh}，节点读不到此文件中的任何配置，将无法启动`,
      remedy: {
        en: 'Remove the blank lines at the start of the file',
        zh: '删除开头的空行，从第一项配置写起',
      },
    });
  }
  if (bom) {
    yield finding.error('V-FIL-03', {
      ...inFile(file, 1),
      en: 'The file begins with a byte order mark (BOM), which becomes part of the first parameter or column name',
      zh: '文件开头带有 BOM（字节顺序标记），它会成为第一个参数名或列名的一部分',
      remedy: { en: 'Save as UTF-8 without BOM', zh: '另存为不带 BOM 的 UTF-8' },
    });
  }
}

function* endings(file: ConfigFile, lines: readonly SourceLine[]): Iterable<Finding> {
  const returns = lines.filter((line) => line.end.includes('\r'));
  const [first] = returns;
  if (first) {
    yield finding.error('V-FIL-02', {
      ...inFile(file, first.number),
      en: `The file has Windows line endings (CR) on ${returns.length} of ${lines.length} lines. DolphinDB reads the CR character as part of each value`,
      zh: `${lines.length} 行中有 ${returns.length} 行使用 Windows 换行符（CR），CR 会成为参数值的一部分`,
      remedy: { en: 'Save with Unix line endings (LF)', zh: '改用 Unix 换行符（LF）保存' },
    });
  }
  const last = lines.at(-1);
  if (last && last.end === '') {
    yield finding.warning('V-FIL-04', {
      ...inFile(file, last.number),
      en: 'The file does not end with a newline. Text appended later would join the last line',
      zh: '文件末尾缺少换行符：之后追加的内容会与最后一行连在一起',
    });
  }
}

function* lineFindings(file: ConfigFile, line: SourceLine): Iterable<Finding> {
  const location = inFile(file, line.number);
  const { text } = line;
  const trimmed = text.trim();
  if (trimmed !== '' && !trimmed.startsWith('#') && text !== text.trimEnd()) {
    yield finding.warning('V-FIL-05', {
      ...locationIn(location),
      en: 'Trailing spaces become part of the value',
      zh: '行尾有空格，会成为参数值的一部分',
    });
  }
  if (hasSlashes(trimmed)) {
    yield finding.warning('V-FIL-10', {
      ...locationIn(location),
      en: '`//` does not start a comment in this file',
      zh: '此文件不支持以 // 开头的注释',
      remedy: {
        en: 'In .cfg files, start comments with #. Do not put comments in cluster.nodes',
        zh: '.cfg 文件中的注释请以 # 开头；cluster.nodes 中不要写注释',
      },
    });
  }
  // Comments that are not UTF-8 are harmless.
  if (trimmed.startsWith('#')) return;
  if (hasUndecodable(text)) {
    yield finding.error('V-FIL-15', {
      ...locationIn(location),
      en: 'The line has bytes that are neither UTF-8 nor GBK, or a character damaged by an encoding conversion',
      zh: '该行含有既非 UTF-8 也非 GBK 的字节，或因编码转换而损坏的字符',
    });
  }
  const strange = control(text);
  if (strange !== undefined) {
    yield finding.error('V-FIL-15', {
      ...locationIn(location),
      en: `The line contains the control character ${strange}`,
      zh: `该行含有控制字符 ${strange}`,
    });
  }
}

function hasSlashes(trimmed: string): boolean {
  return trimmed.startsWith('//') || (!trimmed.startsWith('#') && /[ \t]\/\//.test(trimmed));
}

function control(text: string): string | undefined {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what is looked for
  const found = /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]/.exec(text);
  return found ? show(found[0]) : undefined;
}
