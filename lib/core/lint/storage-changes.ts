import { parameter } from '@/lib/core/config/catalogue';
import { entriesIn } from '@/lib/core/config/edit';
import { isDataDir } from './path-rules';

/** The alias in `localSite` is part of every default path. */
const NAMES =
  `localSite volumes TSDBRedoLogDir home dfsMetaDir dfsMetaLogFilename chunkMetaDir redoLogDir PKEYMetaLogDir
  PKEYRedoLogDir IMOLTPRedoFilePath IMOLTPCheckpointFilePath IOTDBStaticTableDir persistenceOffsetDir recoverLogDir
  persistenceDir TDEKeyDir coldVolumes`.split(/\s+/);

const read = (text: string): Map<string, string> =>
  new Map(entriesIn('dolphindb.cfg', text).map(({ key, value }) => [parameter(key)?.name ?? key, value]));

/** Returns the parameters that say where a server keeps its data, and that differ between two dolphindb.cfg texts. */
export function storageChanges(before: string, after: string): string[] {
  const was = read(before);
  const now = read(after);
  return [...new Set([...was.keys(), ...now.keys()])].filter(
    (name) => was.get(name) !== now.get(name) && (NAMES.includes(name) || isDataDir(name)),
  );
}
