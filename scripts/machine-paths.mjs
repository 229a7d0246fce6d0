// Nothing in the repository may depend on the machine it was written on.
import { textOf } from './own-files.mjs';

// Assembled from parts, so that this file does not fail its own check.
const FOLDERS = [['work'], ['tmp', 'deck']].map((parts) => ['', ...parts, ''].join('/'));
const PATTERN = new RegExp(`(?:^|[\\s"'\`(=:,])(?:${FOLDERS.join('|')})`);
const BINARY = /\.(png|jpe?g|ico|woff2?|zip|gz)$/;

/** Returns `file:line` for each line that names a folder of the developers' machine. */
export function machinePaths(files) {
  return files
    .filter((file) => !BINARY.test(file))
    .flatMap((file) => {
      const lines = textOf(file).split('\n');
      return lines.flatMap((line, i) =>
        PATTERN.test(line) ? [`${file}:${i + 1}: ${line.trim().slice(0, 120)}`] : [],
      );
    });
}
