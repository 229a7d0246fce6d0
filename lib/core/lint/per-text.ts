import type { ConfigFile } from '@/lib/core/config/tree';
import type { Finding } from '@/lib/core/findings/finding';
import { groupBy } from '@/lib/core/group-by';

/** Checks each file, and reuses the findings for its identical copies, which share their parsed form. */
export function* perText(
  files: readonly ConfigFile[],
  check: (file: ConfigFile) => Iterable<Finding>,
): Iterable<Finding> {
  for (const [first, ...copies] of groupBy(files, (file) => file.cfg ?? file.nodes).values())
    for (const found of check(first)) {
      yield found;
      for (const { path } of copies) yield { ...found, file: path };
    }
}
