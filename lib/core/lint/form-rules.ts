import { lookalikeIn } from '@/lib/core/config/characters';
import { isComment } from '@/lib/core/config/lines';
import { separatorOf } from '@/lib/core/config/nodes-file';
import { isSecret } from '@/lib/core/config/secret-values';
import { type ConfigFile, classify, dirOf, mayBeConfig } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { unparsedLines } from '@/lib/core/topology/unparsed';
import type { LintInput } from './facts';
import { inFile, some } from './finding-parts';
import { perText } from './per-text';

type Files = Pick<LintInput, 'files' | 'encodings'>;

interface Irregular {
  line: number;
  what: Text;
  severity: 'error' | 'warning';
}

/** Checks the encoding, name and characters of every file: V-FIL-17 to 19. */
export function* formRules({ tree, input }: { tree: ConfigFile[]; input: Files }): Iterable<Finding> {
  yield* tree.filter((file) => isUtf16(input, file)).map(utf16);
  yield* perText(tree, characters);
  yield* names(tree, input);
}

/** A UTF-16 file gets one finding, which also covers its byte order mark and line endings. */
export function isUtf16({ encodings }: Files, { path }: ConfigFile): boolean {
  return encodings?.[path]?.startsWith('utf-16') ?? false;
}

const utf16 = (file: ConfigFile): Finding =>
  finding.error('V-FIL-18', {
    ...inFile(file, 1),
    en: 'The file is encoded as UTF-16 (“Unicode” in Notepad), which DolphinDB cannot read',
    zh: '文件编码为 UTF-16（记事本中的“Unicode”），DolphinDB 无法读取',
    remedy: {
      en: 'Save the file as UTF-8 without BOM, with Unix line endings (LF)',
      zh: '请另存为不带 BOM 的 UTF-8，并使用 Unix 换行符（LF）',
    },
  });

function inRow(text: string): Omit<Irregular, 'line'> | undefined {
  const lookalike = lookalikeIn(text);
  if (lookalike) return { what: lookalike, severity: /[，；]/.test(text) ? 'error' : 'warning' };
  const [separator = ','] = separatorOf(text).exec(text.trim()) ?? [];
  if (separator !== ',') {
    const [en, zh] = separator === ';' ? ['a semicolon', '分号'] : ['a tab', '制表符'];
    return { what: { en: `${en} instead of a comma`, zh: `${zh}，应为逗号` }, severity: 'error' };
  }
  if (text.includes('"'))
    return {
      what: { en: 'quotes, probably added by a spreadsheet', zh: '引号（通常由 Excel 添加）' },
      severity: 'error',
    };
  return /^[\s,]+$/.test(text)
    ? { what: { en: 'only commas', zh: '多余的逗号，没有内容' }, severity: 'warning' }
    : undefined;
}

function inSetting(text: string): Omit<Irregular, 'line'> | undefined {
  const at = text.indexOf('=');
  const key = text.slice(0, at);
  const value = text.slice(at + 1).split('#', 1)[0] ?? '';
  // A password may have any character, OAuth addresses are documented with quotes, and menu titles are free text.
  const free = isSecret(key) || /oauth|webMenus/i.test(key);
  const quoted = !free && /^(["']).*\1$/.test(value.trim());
  const what =
    lookalikeIn(free ? key : key + value) ??
    (quoted
      ? {
          en: 'a quoted value (DolphinDB treats the quotation marks as part of the value)',
          zh: '引号，引号会成为取值的一部分',
        }
      : undefined);
  return what && { what, severity: 'warning' };
}

/** One finding for each cause, because a spreadsheet treats every line alike. */
function* characters(file: ConfigFile): Iterable<Finding> {
  // The error for an unparsable line already names its character.
  const unparsed = new Set(unparsedLines(file.kind, file.text).map(({ line }) => line));
  const lines: readonly { number: number; text: string }[] = (file.nodes ?? file.cfg)?.lines ?? [];
  const found = lines.flatMap(({ number: line, text }): Irregular[] => {
    if (unparsed.has(line)) return [];
    const isEmpty = text.trim() === '' || isComment(text.trim());
    const indent = isEmpty ? lookalikeIn(text.slice(0, text.length - text.trimStart().length)) : undefined;
    if (isEmpty) return indent ? [{ line, what: indent, severity: 'warning' }] : [];
    const irregular = file.nodes ? inRow(text) : inSetting(text);
    return irregular ? [{ line, ...irregular }] : [];
  });
  for (const [first, ...rest] of groupBy(found, ({ what }) => what.en).values()) {
    const others = some(rest.map(({ line }) => String(line)));
    yield finding[first.severity]('V-FIL-17', {
      ...inFile(file, first.line),
      en: `The line has ${first.what.en}${rest.length > 0 ? `; also on line ${others.en}` : ''}`,
      zh: `该行含有${first.what.zh}${rest.length > 0 ? `；其他同样的行：${others.zh}` : ''}`,
      matchKey: `${first.what.en} ${rest.length}`,
    });
  }
}

const USUAL: Partial<Record<ConfigFile['kind'], string>> = {
  nodes: 'cluster.nodes',
  controller: 'controller.cfg',
  agent: 'agent.cfg',
  single: 'dolphindb.cfg',
};

function* names(tree: ConfigFile[], { files = {} }: Files): Iterable<Finding> {
  const read = new Map(tree.map((file) => [file.path, file]));
  const dirs = new Set(tree.filter(({ kind }) => kind !== 'single').map(({ dir }) => dir));
  for (const path of Object.keys(files).filter((each) => mayBeConfig(each) && !classify(each))) {
    const file = read.get(path);
    if (file)
      yield finding.info('V-FIL-19', {
        ...inFile(file),
        en: `This file has a non-standard name. Deck checked it as ${USUAL[file.kind]}, based on its content. DolphinDB reads the file only if you specify it in the node’s start command`,
        zh: `Deck 已根据内容将此文件按 ${USUAL[file.kind]} 检查。由于文件名不是标准名称，须在节点的启动命令中指定该文件名，DolphinDB 才会读取`,
      });
    else if (dirs.has(dirOf(path)))
      yield finding.warning('V-FIL-19', {
        ...inFile({ path }),
        en: 'Deck did not recognise this file. To have the file checked, name it controller.cfg, agent.cfg, cluster.cfg or cluster.nodes',
        zh: 'Deck 无法识别此文件。如需检查，请将其命名为 controller.cfg、agent.cfg、cluster.cfg 或 cluster.nodes',
      });
  }
}
