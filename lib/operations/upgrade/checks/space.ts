import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { formatBytes } from '@/lib/core/format/units';
import type { Remedy } from '@/lib/core/text';
import type { InstallationFacts, UpgradeFacts } from './facts';

/** Copies and unpacked files take more disk space than their size. */
const MARGIN = 1.1;
const UNKNOWN_PACKAGE_BYTES = 200e6;
const UNPACK_FACTOR = 3;
/** A package with plugins takes 1 to 3 GB. Much more means that other files are stored there. */
const LARGE_PROGRAMS = 10e9;

type BackupFacts = Pick<InstallationFacts, 'backupBytes' | 'base'>;

const isOnOtherFileSystem = ({ base }: BackupFacts) => base !== undefined && !base.same;

/** Returns the bytes that an upgrade needs in the backup directory if that is on a separate file system, otherwise 0. */
export function neededInBase(at: BackupFacts): number {
  return isOnOtherFileSystem(at) ? Math.ceil((at.backupBytes ?? 0) * MARGIN) : 0;
}

/** Returns the bytes that an upgrade needs on the file system of one installation: zip, unpacked package, and the backup unless it goes elsewhere. */
export function neededBytes(
  to: Pick<UpgradeFacts['to'], 'sizeBytes' | 'unpackedBytes'>,
  at: BackupFacts,
): number {
  const zip = to.sizeBytes ?? UNKNOWN_PACKAGE_BYTES;
  const backup = isOnOtherFileSystem(at) ? 0 : (at.backupBytes ?? 0);
  return Math.ceil((zip + (to.unpackedBytes ?? zip * UNPACK_FACTOR) + backup) * MARGIN);
}

const otherLocation: Remedy = {
  en: 'Make the backup directory writable, with enough free space. Or choose another directory under Backups → Metadata → “Schedule and location”.',
  zh: '请确保备份目录可写且空间充足，或在“备份”→“元数据”→“定时与位置”中另选目录。',
  targets: ['POST /clusters/{clusterId}/backup-schedule'],
};

function backupBase(at: InstallationFacts): Finding[] {
  const { host, base } = at;
  if (!base) return [];
  const options = { host, remedy: otherLocation };
  if (!base.writable)
    return [
      finding.error('V-UPG-06', {
        en: `Deck cannot write to the backup directory ${base.dir}`,
        zh: `备份目录 ${base.dir} 不可写`,
        ...options,
      }),
    ];
  const need = neededInBase(at);
  if (base.freeBytes === undefined || base.freeBytes >= need) return [];
  return [
    finding.error('V-UPG-06', {
      en: `The backup needs ${formatBytes(need)} of disk space in ${base.dir}, but only ${formatBytes(base.freeBytes)} is free`,
      zh: `备份需要 ${formatBytes(need)}，${base.dir} 仅剩 ${formatBytes(base.freeBytes)}`,
      ...options,
    }),
  ];
}

function space({ to }: UpgradeFacts, at: InstallationFacts): Finding[] {
  const { host, dir, freeBytes } = at;
  if (freeBytes === undefined)
    return [
      finding.warning('V-UPG-06', {
        en: `Could not check the free disk space on ${host}`,
        zh: `无法获知 ${host} 的可用空间`,
        host,
      }),
    ];
  const need = neededBytes(to, at);
  if (freeBytes >= need) return [];
  const purpose = isOnOtherFileSystem(at)
    ? { en: 'the new package', zh: '新安装包' }
    : { en: 'the backup and the new package', zh: '备份与新安装包' };
  return [
    finding.error('V-UPG-06', {
      en: `The upgrade needs ${formatBytes(need)} of disk space in ${dir} for ${purpose.en}, but only ${formatBytes(freeBytes)} is free`,
      zh: `${purpose.zh}需要 ${formatBytes(need)} 磁盘空间，但 ${dir} 仅剩 ${formatBytes(freeBytes)}`,
      host,
      remedy: { en: 'Free some disk space.', zh: '请清理磁盘空间。' },
    }),
  ];
}

/** Even with the backup on another disk, a rollback needs space for the restored files beside those it moves aside. */
function rollbackSpace({ to }: UpgradeFacts, at: InstallationFacts): Finding[] {
  const { host, dir, freeBytes, backupBytes = 0 } = at;
  const need = neededBytes(to, at) + neededInBase(at);
  if (
    !isOnOtherFileSystem(at) ||
    freeBytes === undefined ||
    freeBytes >= need ||
    freeBytes < neededBytes(to, at)
  )
    return [];
  return [
    finding.warning('V-UPG-06', {
      en: `A rollback would need ${formatBytes(backupBytes)} of disk space in ${dir}, in addition to the space that the upgrade uses. Only ${formatBytes(freeBytes)} is free there now`,
      zh: `除升级占用的空间外，回退还需要 ${dir} 中有 ${formatBytes(backupBytes)} 可用空间，目前仅剩 ${formatBytes(freeBytes)}`,
      host,
      remedy: { en: 'Free some disk space before you roll back.', zh: '回退前请先清理磁盘空间。' },
    }),
  ];
}

/** Everything in `server` is copied and verified during the downtime. */
function largePrograms({ host, dir, programBytes = 0 }: InstallationFacts): Finding[] {
  if (programBytes < LARGE_PROGRAMS) return [];
  return [
    finding.warning('V-UPG-06', {
      en: `The upgrade’s downtime will be longer, because ${dir}/server on ${host} is large (${formatBytes(programBytes)}) and Deck backs it up while the nodes are stopped`,
      zh: `${host} 上的 ${dir}/server 较大（${formatBytes(programBytes)}），Deck 需在停机期间备份该目录，因此停机时间会延长`,
      host,
      why: {
        en: 'Deck copies the whole directory. The nodes stay stopped until the copy has ended.',
        zh: 'Deck 会复制整个目录。复制结束之前，节点一直保持停止。',
      },
      remedy: {
        en: 'If you keep your own files in DolphinDB’s server directory, move them elsewhere before you upgrade.',
        zh: '若您在 DolphinDB 的 server 目录中存放了自己的文件，请在升级前将其移走。',
      },
    }),
  ];
}

/** Checks that the package and backup fit on an installation's disk and in any separate backup directory, and how much data will be copied. */
export function spaceChecks(facts: UpgradeFacts, at: InstallationFacts): Finding[] {
  return [...space(facts, at), ...rollbackSpace(facts, at), ...backupBase(at), ...largePrograms(at)];
}
