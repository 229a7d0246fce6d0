import { upgradeNoSpace } from '@/lib/cluster/installations/new-programs';
import { AppError } from '@/lib/core/errors/errors';
import { mentionsError } from '@/lib/core/errors/system-errors';
import type { Text } from '@/lib/core/text';
import { BUSY, WRONG_PACKAGE } from './upgrade-script';

/** How a run of `upgrade.sh` ended. */
export interface ScriptEnd {
  exitCode: number | null;
  /** Everything that it printed. */
  text: string;
  /** Its last lines, as displayed. */
  lines: string[];
  /** An unexpected prompt that the script was waiting at. */
  unexpected?: string;
}

const untouched: Text = {
  en: 'No binaries were replaced on this host. Fix the cause and resume, or roll back.',
  zh: '该主机的程序尚未替换。排除原因后继续执行，或回退。',
};
const perhapsTouched: Text = {
  en: 'The binaries on this host may have been only partly replaced. Resume the upgrade to clean up and run upgrade.sh again, or roll back.',
  zh: '该主机上的程序可能只替换了一部分。请继续执行升级（Deck 会先清理，再重新运行 upgrade.sh），或回退。',
};

/** Returns why the script failed. It exits 0 after most failures, so success also requires `UpgradeSuccess`. */
export function scriptFailure(address: string, end: ScriptEnd): AppError | undefined {
  const { exitCode, text, unexpected } = end;
  const printed = (word: string) => text.includes(word);
  const seen = [...end.lines.slice(-12), `exit ${exitCode}`].join('\n');
  const remedy = printed('UnzipSuccess') ? perhapsTouched : untouched;
  if (unexpected !== undefined)
    return new AppError('UPGRADE-SCRIPT-PROMPT', {
      en: `Deck stopped upgrade.sh on ${address} because it showed an unexpected prompt.`,
      zh: `${address} 上的 upgrade.sh 出现了预期之外的交互提示，Deck 已终止该脚本。`,
      seen: `${unexpected}\n---\n${seen}`,
      remedy,
    });
  if (exitCode === BUSY)
    return new AppError('UPGRADE-SCRIPT-BUSY', {
      en: `upgrade.sh from an earlier attempt is still running on ${address}.`,
      zh: `${address} 上此前启动的 upgrade.sh 仍在运行。`,
      seen,
      remedy: { en: 'Wait for upgrade.sh to finish, then resume.', zh: '请等待其结束后继续执行。' },
    });
  if (exitCode === 0 && printed('UpgradeSuccess')) return undefined;
  if (mentionsError(text, 'full')) return upgradeNoSpace(address, seen);
  if (printed('Start to wget') && !printed('DownLoadSuccess'))
    return new AppError('UPGRADE-SCRIPT-DOWNLOAD', {
      en: `upgrade.sh on ${address} could not download the package.`,
      zh: `${address} 上的 upgrade.sh 无法下载安装包。`,
      seen,
      remedy: untouched,
    });
  if (
    printed('UpLoadFailure') ||
    exitCode === WRONG_PACKAGE ||
    (printed('UpLoadSuccess') && !printed('UnzipSuccess'))
  )
    return new AppError('UPGRADE-SCRIPT-PACKAGE', {
      en: `On ${address}, upgrade.sh cannot use the DolphinDB package. The file is missing, is damaged, or is the wrong package.`,
      zh: `${address} 上的 upgrade.sh 未找到安装包，或安装包损坏、与预期不符。`,
      seen,
      remedy: untouched,
    });
  return new AppError('UPGRADE-SCRIPT-FAILED', {
    en: `upgrade.sh on ${address} exited without printing UpgradeSuccess.`,
    zh: `${address} 上的 upgrade.sh 已退出，但没有输出 UpgradeSuccess。`,
    seen,
    remedy,
  });
}

/** Returns the error for a script that Deck cannot drive, before anything is stopped. */
export function unknownScript(address: string, seen: string): AppError {
  return new AppError('UPGRADE-SCRIPT-UNKNOWN', {
    en: `upgrade.sh on ${address} is missing, or Deck does not recognise this version of it. Nothing was changed.`,
    zh: `${address} 上没有 upgrade.sh，或与 Deck 已知的脚本不同。未做任何改动。`,
    seen,
    remedy: {
      en: 'Use the upgrade method “All at once” instead of upgrade.sh.',
      zh: '请改用“停机升级”。',
      targets: ['operation upgrade method=own'],
    },
  });
}

/** Returns the error for a version that the host cannot get, before anything is stopped. */
export function downloadUnavailable(address: string, url: string, seen: string): AppError {
  return new AppError('UPGRADE-SCRIPT-NOT-THERE', {
    en: `${address} cannot download ${url}, or the file at that URL is not the expected package. Nothing was changed.`,
    zh: `${address} 无法下载 ${url}，或该地址上的文件不是预期的安装包。未做任何改动。`,
    seen,
    remedy: {
      en: 'Check that the DolphinDB version number is correct and that the host has internet access. Or choose another upgrade method.',
      zh: '请确认 DolphinDB 版本号正确，且该主机可以访问外网；或改用其他升级方式。',
    },
  });
}

/** Returns the error for a success that cannot be verified, because the package that the script unpacked was not kept. */
export function unproven(address: string, seen: string): AppError {
  return new AppError('UPGRADE-SCRIPT-UNPROVEN', {
    en: `upgrade.sh on ${address} reported success, but Deck cannot verify the installed files. The unpacked upgrade package was not kept, so Deck has nothing to compare the files with.`,
    zh: `${address} 上的 upgrade.sh 报告成功，但解压后的升级包没有保留，Deck 无法核对已安装的文件。`,
    seen,
    remedy: perhapsTouched,
  });
}
