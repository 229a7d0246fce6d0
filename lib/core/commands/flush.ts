import { quote } from './quote';

/**
 * Returns the command that writes the file systems of these paths to disk. The paths are shell words. From Linux 5.8,
 * it fails if a write has failed. Plain `sync` never does, so it is used only where `-f` is missing (coreutils 8.23).
 */
export const flush = (...words: string[]): string =>
  `case "$(sync --help 2>&1)" in *-f*) sync -f -- ${words.join(' ')};; *) sync;; esac`;

const PYTHON_EVICT = [
  'import os,sys',
  'for name in sys.argv[1:]:',
  ' fd=os.open(name,os.O_RDONLY)',
  ' os.posix_fadvise(fd,0,0,os.POSIX_FADV_DONTNEED)',
  ' os.close(fd)',
].join('\n');

/**
 * The command that drops the files in its arguments from the page cache, for `find -exec` or `xargs`. Flush them
 * first. Python saves a process per file.
 */
export const EVICT_FILES = `sh -c ${quote(
  [
    `python3 -ISc ${quote(PYTHON_EVICT)} "$@" 2>/dev/null && exit 0`,
    'for f; do dd if="$f" iflag=nocache count=0 status=none || exit 1; done',
  ].join('\n'),
)} sh`;

/** Like `flush`, and drops the files below the path from the page cache, so that a comparison reads the disk. */
export const flushAndEvict = (word: string): string =>
  `{ ${flush(word)} && find ${word} -type f -size +0 -exec ${EVICT_FILES} {} + || (exit 1); }`;
