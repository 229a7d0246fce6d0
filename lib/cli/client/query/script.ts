import { readDecoded } from '../../read-files';
import { UsageError } from '../../usage-error';

async function scriptIn(file: string): Promise<string> {
  const name = file === '-' ? 'standard input' : file;
  const { text, undecodable } = await readDecoded(name, file === '-' ? process.stdin : undefined);
  if (undecodable || text.includes('\0'))
    throw new UsageError({
      en: `${name}: not text in UTF-8, GBK, or UTF-16 with a byte order mark. Save the script as UTF-8`,
      zh: `${name}：不是 UTF-8、GBK 或带 BOM 的 UTF-16 文本。请将脚本另存为 UTF-8`,
    });
  return text.replace(/\r\n?/g, '\n');
}

/** Returns the script from the argument, the file or standard input. Throws `UsageError`. */
export async function readScript(argument: string | undefined, file: string | undefined): Promise<string> {
  if (argument !== undefined && file)
    throw new UsageError({
      en: 'give either SCRIPT or --file, not both',
      zh: 'SCRIPT 和 --file 只能指定一个',
    });
  const given = argument ?? (file || !process.stdin.isTTY ? '-' : '');
  const script = given === '-' ? await scriptIn(file ?? '-') : given;
  if (script.trim()) return script;
  throw new UsageError({
    en: 'the script is missing or empty. Give it as an argument, with --file FILE or on standard input',
    zh: '脚本缺失或为空。请通过参数、--file FILE 或标准输入提供脚本',
  });
}
