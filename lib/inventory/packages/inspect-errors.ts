import { AppError } from '@/lib/core/errors/errors';
import type { Remedy, Text } from '@/lib/core/text';

const again: Text = {
  en: 'Download the package from DolphinDB again and check its size.',
  zh: '请重新从官网下载安装包，并核对文件大小。',
};
const untouched: Text = {
  en: 'Use DolphinDB’s original package, not a repacked one.',
  zh: '请使用官方发布的原始安装包，不要重新打包。',
};

interface Refusal {
  text: Text;
  remedy: Remedy;
}

const refusals = {
  'PACKAGE-NOT-ZIP': {
    text: { en: 'The file is not a zip archive.', zh: '该文件不是 zip 压缩包。' },
    remedy: again,
  },
  'PACKAGE-HTML': {
    text: {
      en: 'The downloaded file is a web page, not a DolphinDB package.',
      zh: '该文件是网页：下载时得到的是页面而不是安装包。',
    },
    remedy: again,
  },
  'PACKAGE-EMPTY': { text: { en: 'The file is empty.', zh: '文件为空。' }, remedy: again },
  'PACKAGE-DAMAGED': {
    text: { en: 'The zip archive is truncated or damaged.', zh: 'zip 压缩包不完整或已损坏。' },
    remedy: again,
  },
  'PACKAGE-UNSAFE-PATH': {
    text: {
      en: 'The archive contains a duplicate path, or a path that points outside the archive.',
      zh: '压缩包中含有重复的路径，或指向压缩包之外的路径。',
    },
    remedy: untouched,
  },
  'PACKAGE-UNSAFE-LINK': {
    text: {
      en: 'The archive contains a device file, or a link that points outside the archive.',
      zh: '压缩包中含有设备文件，或指向压缩包之外的链接。',
    },
    remedy: untouched,
  },
  'PACKAGE-ENCRYPTED': { text: { en: 'The archive is encrypted.', zh: '压缩包已加密。' }, remedy: untouched },
  'PACKAGE-BOMB': {
    text: {
      en: 'The archive’s unpacked size or file count is too large for a DolphinDB package.',
      zh: '压缩包解压后体积过大或文件过多，不是正常的 DolphinDB 安装包。',
    },
    remedy: untouched,
  },
  'PACKAGE-NESTED': {
    text: {
      en: 'The server/ directory is not at the top level of the archive.',
      zh: 'server/ 目录不在压缩包的顶层。',
    },
    remedy: untouched,
  },
  'PACKAGE-LAYOUT': {
    text: {
      en: 'The archive does not have the layout of a DolphinDB server package.',
      zh: '压缩包的目录结构不是 DolphinDB 服务器安装包。',
    },
    remedy: {
      en: 'Use the server package (DolphinDB_Linux64_V….zip), not a client, a plugin or an upgrade archive.',
      zh: '请使用服务器安装包（DolphinDB_Linux64_V….zip），而不是客户端、插件或升级包。',
    },
  },
  'PACKAGE-EXECUTABLE': {
    text: {
      en: 'server/dolphindb in the archive is not a Linux binary for x86-64 or ARM64.',
      zh: '压缩包中的 server/dolphindb 不是 x86-64 或 ARM64 的 Linux 程序。',
    },
    remedy: untouched,
  },
  'PACKAGE-ARCH': {
    text: {
      en: 'The package’s file name states one CPU architecture, but the binary inside the package is built for another.',
      zh: '安装包文件名标明的 CPU 架构与包内程序的实际架构不一致。',
    },
    remedy: {
      en: 'Rename the package file to the name that DolphinDB gave it. In that name, Linux64 means x86-64 and ARM64 means aarch64.',
      zh: '请将安装包改回官方文件名。文件名中的 Linux64 表示 x86-64，ARM64 表示 aarch64。',
    },
  },
} satisfies Record<string, Refusal>;

export type RefusalCode = keyof typeof refusals;

/** Returns whether a code comes from `refusePackage`. */
export const isPackageRefusal = (code: string): boolean => Object.hasOwn(refusals, code);

/** Builds a `PACKAGE-…` error with its remedy. */
export function refusePackage(code: RefusalCode, seen?: string): AppError {
  const { text, remedy } = refusals[code];
  return new AppError(code, { ...text, remedy, seen: seen?.slice(0, 500) });
}
