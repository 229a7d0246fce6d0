// Limits file length. A long file usually covers several concerns and should be split along them.
import { textOf } from './own-files.mjs';

const MAX_LINES = 300;

/** Returns one line for each product or test file that is too long. `read` returns the text of a file. */
export function longFiles(files, read = textOf) {
  return files
    .filter((file) => /^(app|components|lib)\/.*\.tsx?$/.test(file))
    .map((file) => ({ file, lines: read(file).trimEnd().split('\n').length }))
    .filter(({ lines }) => lines > MAX_LINES)
    .map(({ file, lines }) => `${file} has ${lines} lines, more than ${MAX_LINES}`);
}
