import { type CfgName, parametersFor } from '@/lib/core/config/catalogue';

/** A shorter word would match dozens of parameters. */
const MIN_PREFIX = 4;

/** The config pages, with the file that each one edits. Most changes are meant for cluster.cfg, so it comes first. */
const FORMS: [path: string, file: CfgName][] = [
  ['nodes', 'cluster.cfg'],
  ['controller', 'controller.cfg'],
  ['controller', 'dolphindb.cfg'],
];

const PLACES = FORMS.flatMap(([form, file]) =>
  parametersFor(file).map(({ name }) => ({
    name,
    file,
    lowerName: name.toLowerCase(),
    path: `/config/${form}?parameter=${name}`,
  })),
);

/** Returns the parameters whose name begins with one of the terms, once for each file that can set them. */
export function parametersNamed(terms: string[], hasControllers: boolean): typeof PLACES {
  const prefixes = terms.filter((term) => term.length >= MIN_PREFIX);
  return PLACES.filter(
    ({ file, lowerName }) =>
      (file !== 'dolphindb.cfg') === hasControllers && prefixes.some((term) => lowerName.startsWith(term)),
  );
}
