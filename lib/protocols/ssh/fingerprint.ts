import { createHash } from 'node:crypto';
import type { AppError } from '@/lib/core/errors/errors';
import { hostKeyChanged, hostKeyUnknown } from './errors';
import type { SshTarget } from './types';

export interface HostKey {
  /** E.g. `ssh-ed25519`. */
  algorithm: string;
  /** `SHA256:` and the unpadded base64 hash, as `ssh-keygen -l` prints it. */
  fingerprint: string;
}

/** Checks a host's key before any secret is sent. Returns the error to abort with. */
export type KeyCheck = (key: Buffer) => AppError | undefined;

/** Returns algorithm and fingerprint of a public key in SSH's wire form (RFC 4253 section 6.6). */
export function describeHostKey(key: Buffer): HostKey {
  const length = key.length >= 4 ? key.readUInt32BE(0) : 0;
  return {
    algorithm: key.subarray(4, 4 + Math.min(length, 64)).toString('latin1'),
    fingerprint: `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`,
  };
}

/** Returns a check of a host's key against the pinned fingerprint. It fails with SSH-HOST-KEY-CHANGED or SSH-HOST-KEY-UNKNOWN. */
export function checkPinned({ address, hostKey }: SshTarget): KeyCheck {
  return (key) => {
    const seen = describeHostKey(key).fingerprint;
    if (!hostKey) return hostKeyUnknown(address, seen);
    return seen === hostKey ? undefined : hostKeyChanged(address, hostKey, seen);
  };
}
