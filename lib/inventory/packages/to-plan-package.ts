import type { Package } from '@/lib/platform/db/generated/client';

/** A package in the form that planners use. */
export interface PlannedPackage {
  id: string;
  version: string;
  variant: string;
  /** `x86_64` or `aarch64`, as reported by `uname -m`. */
  arch?: string;
  fileName: string;
  sha256?: string;
  sizeBytes?: number;
  unpackedBytes?: number;
  source: 'upload' | 'download';
  url?: string;
  /** A container image: `fileName` is its name with the tag. */
  image?: true;
}

/** Converts a stored package to the form that planners use. */
export function plannedPackage(pack: Package): PlannedPackage {
  const contents = (pack.contents ?? {}) as { unpackedBytes?: number };
  return {
    id: pack.id,
    version: pack.version,
    variant: pack.variant,
    ...(pack.arch && { arch: pack.arch }),
    fileName: pack.fileName,
    source: pack.source as 'upload' | 'download',
    ...(pack.sha256 ? { sha256: pack.sha256 } : {}),
    ...(pack.sizeBytes === null ? {} : { sizeBytes: Number(pack.sizeBytes) }),
    ...(contents.unpackedBytes ? { unpackedBytes: contents.unpackedBytes } : {}),
    ...(pack.url ? { url: pack.url } : {}),
    // The engine unpacks an image into its own storage.
    ...(pack.image && { image: true as const, sizeBytes: Number(pack.sizeBytes ?? 0), unpackedBytes: 0 }),
  };
}
