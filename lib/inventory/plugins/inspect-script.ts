import { decodeText, plainBytes } from '@/lib/core/encoding/decode';
import { AppError } from '@/lib/core/errors/errors';
import type { Inspected } from './schemas';
import { loadsIn, tokensOf } from './script-loads';

function asModule(name: string, extension: string): Inspected {
  if (/^[A-Za-z]\w{0,63}(::[A-Za-z]\w{0,63}){0,9}$/.test(name))
    return { kind: 'module', name, details: { path: `${name.replaceAll('::', '/')}.${extension}` } };
  throw new AppError('PLUGIN-MODULE-NAME', {
    en: 'The module’s name is not valid.',
    zh: '模块名无效。',
    remedy: {
      en: 'Start a .dos module with a line such as “module system::fileLog”. Name a .dom file after its module, such as system.fileLog.dom.',
      zh: '.dos 模块的首行应形如“module system::fileLog”。.dom 文件请按模块命名，例如 system.fileLog.dom。',
    },
  });
}

function declaredModule(text: string): string | undefined {
  const [first, ...rest] = tokensOf(text).slice(0, 40);
  if (first !== 'module') return undefined;
  const end = rest.findIndex((token, at) => at % 2 === 1 && token !== '::');
  return (end < 0 ? rest : rest.slice(0, end)).join('');
}

/**
 * Tells a module from a start-up script, and returns the bytes to install: no byte order mark, no CRLF, no UTF-16.
 * GBK stays, because converting it would change the strings that the script writes. Throws PLUGIN-… and FILE-ENCODING.
 */
export function inspectScript(bytes: Buffer, fileName: string): Inspected & { content: Buffer } {
  if (/\.dom$/i.test(fileName))
    return { ...asModule(fileName.slice(0, -4).replaceAll('.', '::'), 'dom'), content: bytes };
  const { text, encoding, undecodable } = decodeText(bytes, fileName);
  if (undecodable || text.includes('\0'))
    throw new AppError('PLUGIN-NOT-TEXT', {
      en: 'The script is not a text file.',
      zh: '该脚本不是文本文件。',
      remedy: { en: 'Save it as UTF-8 and upload it again.', zh: '请以 UTF-8 编码保存后重新上传。' },
    });
  const content = Buffer.from(plainBytes(bytes).toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  const declared = declaredModule(text);
  const found: Inspected =
    declared === undefined
      ? { kind: 'script', name: fileName, details: { loads: loadsIn(text) } }
      : asModule(declared, 'dos');
  return { ...found, details: { ...found.details, isGbk: !encoding.startsWith('utf-') }, content };
}
