import { sha256 } from '@/lib/core/hashes/sha256';
import { json } from '@/lib/runs/store';
import { statusOf } from './evidence';
import { parseManifest, summarise } from './manifest';

/** Returns the columns of a restore point's row that follow from its manifest. Throws as `parseManifest`. */
export function columnsFrom(manifestText: string) {
  const manifest = parseManifest(manifestText);
  const { bytes, newBytes = bytes } = manifest.files;
  return {
    status: statusOf(manifest.databases),
    serverVersion: manifest.serverVersion,
    databases: json(summarise(manifest)),
    hasSettings: manifest.settingsFile !== null,
    manifestSha256: sha256(manifestText),
    sizeBytes: bytes,
    newBytes,
    takenAt: new Date(manifest.takenAt),
    createdBy: manifest.createdBy,
  };
}
