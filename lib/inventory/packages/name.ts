import { AppError } from '@/lib/core/errors/errors';
import { compareVersions } from '@/lib/core/lint/version';

export type PackageArch = 'x86_64' | 'aarch64';
export type PackageVariant = 'ABI' | 'JIT';

/** The fields of a package's file name. */
export interface PackageName {
  /** E.g. `2.00.11.3`. */
  version: string;
  /** null = the ordinary build. */
  variant: PackageVariant | null;
  arch: PackageArch;
}

const version = String.raw`[123]\.\d{2}\.\d{1,2}(?:\.\d{1,2})?`;
const versionOnly = new RegExp(`^${version}$`);
// Browsers add " (1)" to a second download.
const fileName = new RegExp(
  String.raw`^DolphinDB_(Linux64|ARM64|Win64)_V(${version})(?:_(ABI|JIT))?(?: ?\(\d+\))?\.zip$`,
  'i',
);
const platform: Record<PackageArch, string> = { x86_64: 'Linux64', aarch64: 'ARM64' };

/** True for `<major>.<two digits>.<n>[.<patch>]` in the 1.30, 2.00 and 3.00 lines. */
export function isVersion(text: string): boolean {
  return versionOnly.test(text);
}

/** Returns the version line, e.g. `2.00`. Upgrades stay within it unless the administrator chooses a new one. */
export function versionLine(text: string): string {
  return text.split('.').slice(0, 2).join('.');
}

/** Returns a version with its variant in DolphinDB's notation, e.g. `2.00.12.1_ABI`. */
export function versionName({ version, variant }: { version: string; variant: string | null }): string {
  return [version, variant].filter(Boolean).join('_');
}

/** From this version on, the ABI build includes JIT and there is no JIT package. See https://docs.dolphindb.cn/zh/rn/server/server_release_package_version_selection.html */
export const JIT_IN_ABI_SINCE = '3.00.6';

/** Returns whether a cluster with this build can upgrade to the package's build. */
export function buildFits(variant: string, to: { version: string; variant: string }): boolean {
  if (variant === to.variant) return true;
  return variant === 'JIT' && to.variant === 'ABI' && compareVersions(to.version, JIT_IN_ABI_SINCE) >= 0;
}

/** Parses a package's file name. Throws PACKAGE-WINDOWS or PACKAGE-NAME. */
export function parsePackageName(name: string): PackageName {
  const found = fileName.exec(name.split(/[\\/]/).at(-1) ?? '');
  const [, os = '', number = '', variant] = found ?? [];
  if (!found) {
    throw new AppError('PACKAGE-NAME', {
      en: 'Deck cannot read a version from the file name.',
      zh: '无法从文件名识别版本。',
      seen: name.slice(0, 200),
      remedy: {
        en: 'Use the original file name, for example DolphinDB_Linux64_V3.00.4.zip.',
        zh: '请使用官方文件名，例如 DolphinDB_Linux64_V3.00.4.zip。',
      },
    });
  }
  if (os.toLowerCase() === 'win64') throw windowsPackage();
  return {
    version: number,
    variant: variant ? (variant.toUpperCase() as PackageVariant) : null,
    arch: os.toLowerCase() === 'arm64' ? 'aarch64' : 'x86_64',
  };
}

/** Returns the error that rejects a Windows build. */
export function windowsPackage(): AppError {
  return new AppError('PACKAGE-WINDOWS', {
    en: 'This is the Windows package, but the hosts run Linux.',
    zh: '这是 Windows 版安装包，而主机运行 Linux。',
    remedy: { en: 'Use the Linux64 or ARM64 package.', zh: '请使用 Linux64 或 ARM64 安装包。' },
  });
}

/** Returns DolphinDB's file name for a package. */
export function packageFileName(name: PackageName): string {
  return `DolphinDB_${platform[name.arch]}_V${versionName(name)}.zip`;
}

/**
 * Returns a package's URL under a base URL such as `https://www.dolphindb.cn/downloads/`. Throws PACKAGE-URL if the
 * base is not an http(s) URL or the version is invalid.
 */
export function packageUrl(base: string, name: PackageName): string {
  const usable = /^https?:\/\/[^\s'"`$\\<>]+$/i.test(base) && URL.canParse(base);
  if (!usable || !isVersion(name.version)) {
    throw new AppError('PACKAGE-URL', {
      en: 'The download URL is not valid.',
      zh: '下载地址无效。',
      seen: `${base} ${name.version}`.slice(0, 200),
      remedy: {
        en: 'Enter a URL that starts with http:// or https://, and a version like 3.00.4.',
        zh: '请填写以 http:// 或 https:// 开头的地址，以及形如 3.00.4 的版本号。',
      },
    });
  }
  const folder = new URL(base);
  folder.search = '';
  folder.hash = '';
  if (!folder.pathname.endsWith('/')) folder.pathname += '/';
  return new URL(packageFileName(name), folder).href;
}
