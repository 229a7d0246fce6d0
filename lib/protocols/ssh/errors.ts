import { AppError } from '@/lib/core/errors/errors';
import { formatBytes } from '@/lib/core/format/units';
import type { Remedy, Text } from '@/lib/core/text';

const text = (en: string, zh: string): Text => ({ en, zh });

/** A failed remote command: its host, the command, how it exited and its last output. */
export class RemoteCommandError extends AppError {
  override name = 'RemoteCommandError';
  constructor(
    code: string,
    message: Text,
    readonly host: string,
    readonly command: string,
    readonly exitCode: number | null,
    readonly stderrTail: string,
    remedy?: Remedy,
  ) {
    super(code, { ...message, remedy, seen: stderrTail || undefined });
  }
}

/** Returns SSH-AUTH for a private key that cannot be used. */
export function badKey(address: string, username: string, cause: unknown): AppError {
  return new AppError('SSH-AUTH', {
    ...text(
      `The private key for ${username}@${address} cannot be read.`,
      `无法读取 ${username}@${address} 的私钥。`,
    ),
    cause,
    remedy: text('Check the key and its passphrase.', '请检查私钥内容及其口令。'),
  });
}

/** Returns SSH-HOST-KEY-CHANGED with both fingerprints. */
export function hostKeyChanged(address: string, expected: string, seen: string): AppError {
  return new AppError('SSH-HOST-KEY-CHANGED', {
    ...text(
      `The host key of ${address} has changed. Expected ${expected}, received ${seen}. Deck sent no credentials.`,
      `${address} 的主机密钥与此前接受的不一致。预期 ${expected}，实际 ${seen}。Deck 未发送任何凭据。`,
    ),
    seen,
    remedy: text(
      'Someone may be intercepting the connection, or the host was reinstalled. Run ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub on the host. Accept the new key only if the command prints the fingerprint that Deck received.',
      '连接可能被劫持，也可能是主机重装了系统。请在主机上核对指纹（ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub），一致后再接受新密钥。',
    ),
  });
}

/** Returns SSH-HOST-KEY-UNKNOWN: the host's key has not been accepted yet. */
export function hostKeyUnknown(address: string, seen: string): AppError {
  return new AppError('SSH-HOST-KEY-UNKNOWN', {
    ...text(
      `The host key of ${address} has not been accepted yet: ${seen}.`,
      `尚未接受 ${address} 的主机密钥：${seen}。`,
    ),
    seen,
    remedy: text('Verify the fingerprint on the host, then accept the key.', '请与主机核对指纹后接受。'),
  });
}

/** Returns SSH-LOST: the connection broke while it was in use. */
export function lost(address: string, reason: string): AppError {
  return new AppError('SSH-LOST', {
    ...text(`The SSH connection to ${address} was lost.`, `与 ${address} 的 SSH 连接已中断。`),
    seen: reason,
    remedy: text('Check the host and the network, then resume the operation.', '请检查主机和网络后继续。'),
  });
}

/** Returns SSH-TIMEOUT for a command or transfer that passed its deadline. */
export function timedOut(
  address: string,
  label: string,
  timeoutMs: number,
  stderrTail = '',
): RemoteCommandError {
  const message = text(
    `“${label}” on ${address} did not finish within ${seconds(timeoutMs)} s and was stopped.`,
    `${address} 上的“${label}”未在 ${seconds(timeoutMs)} 秒内完成，已被终止。`,
  );
  return new RemoteCommandError('SSH-TIMEOUT', message, address, label, null, stderrTail);
}

/** Returns SSH-TIMEOUT for a command that may run for as long as it makes progress. */
export function stalled(
  address: string,
  label: string,
  timeoutMs: number,
  stderrTail: string,
): RemoteCommandError {
  const message = text(
    `“${label}” on ${address} made no progress for ${seconds(timeoutMs)} s and was stopped.`,
    `${address} 上的“${label}”已 ${seconds(timeoutMs)} 秒没有进展，已被终止。`,
  );
  return new RemoteCommandError('SSH-TIMEOUT', message, address, label, null, stderrTail);
}

/** Returns SSH-CANCELLED. */
export function cancelled(address: string, label: string): RemoteCommandError {
  const message = text(`“${label}” on ${address} was cancelled.`, `${address} 上的“${label}”已取消。`);
  return new RemoteCommandError('SSH-CANCELLED', message, address, label, null, '');
}

/** Returns SSH-COMMAND: the command exited with a non-zero code. */
export function commandFailed(
  address: string,
  label: string,
  how: string,
  exitCode: number | null,
  stderrTail: string,
): RemoteCommandError {
  const message = text(
    `“${label}” on ${address} failed (${how}).`,
    `${address} 上的“${label}”执行失败（${how}）。`,
  );
  return new RemoteCommandError('SSH-COMMAND', message, address, label, exitCode, stderrTail);
}

/** Returns SSH-NO-SPACE with the bytes that are free and that are needed. */
export function noSpace(address: string, path: string, freeBytes: number, needBytes: number): AppError {
  return new AppError('SSH-NO-SPACE', {
    ...text(
      `There is not enough disk space for ${path} on ${address}: ${freeBytes} bytes free, ${needBytes} bytes needed.`,
      `${address} 上 ${path} 所在磁盘空间不足：可用 ${freeBytes} 字节，需要 ${needBytes} 字节。`,
    ),
    seen: `free ${freeBytes}, needed ${needBytes}`,
    remedy: text('Free up disk space or choose another directory.', '请清理该磁盘，或选择其他目录。'),
  });
}

/** Returns SSH-HASH: the received file differs from the one sent. */
export function hashMismatch(address: string, path: string, expected: string, seen: string): AppError {
  return new AppError('SSH-HASH', {
    ...text(
      `The copy of ${path} on ${address} does not match what Deck sent. The file was not installed.`,
      `${address} 上 ${path} 的内容与发送的不一致，文件未被放置。`,
    ),
    seen: `expected ${expected}, seen ${seen}`,
    remedy: text(
      'Try again. If the error recurs, check the host’s disk.',
      '请重新发送；若再次出现，请检查主机磁盘。',
    ),
  });
}

/** Returns SSH-SUDO-PASSWORD: sudo rejected the password. */
export function sudoPassword(address: string, username: string): AppError {
  return new AppError('SSH-SUDO-PASSWORD', {
    ...text(
      `sudo on ${address} rejected the password of ${username}.`,
      `${address} 上的 sudo 拒绝了 ${username} 的密码。`,
    ),
    remedy: text('Correct the sudo password in the credential.', '请更正凭据中的 sudo 密码。'),
  });
}

/** Returns SSH-FILE: a file could not be read or written. */
export function fileFailed(address: string, path: string, seen: string, cause?: unknown): AppError {
  return new AppError('SSH-FILE', {
    ...text(`${path} on ${address} could not be read or written.`, `无法读写 ${address} 上的 ${path}。`),
    seen,
    cause,
    remedy: text('Check the directory, its owner and its permissions.', '请检查目录、属主及权限。'),
  });
}

/** Returns SSH-FILE for a file that is, or would be, larger than Deck reads. */
export function fileTooLarge(address: string, path: string, maxBytes: number): AppError {
  return new AppError('SSH-FILE', {
    ...text(
      `Deck cannot read or write more than ${formatBytes(maxBytes)} in ${path} on ${address}.`,
      `${address} 上的 ${path} 超过 Deck 可读写的上限 ${formatBytes(maxBytes)}。`,
    ),
    seen: `larger than ${maxBytes} bytes`,
    remedy: text(
      'Check that this is the right file, and reduce its content to fit the limit.',
      '请确认文件无误，并将其内容缩减到上限以内。',
    ),
  });
}

/** Returns a deadline in seconds, for messages. */
export function seconds(ms: number): string {
  return String(Math.round(ms / 100) / 10);
}
