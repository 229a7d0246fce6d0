// The software bill of materials, as CycloneDX 1.6 JSON: https://cyclonedx.org/docs/1.6/json/
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';

export const SBOM_FILE = 'sbom.cdx.json';

/**
 * One entry of the list from which both the SBOM and the licence file are written.
 * @typedef {object} Component
 * @property {string} name
 * @property {string} [version] absent if the shipped files do not tell it
 * @property {string} purl
 * @property {'bundled' | 'copied' | 'embedded' | 'installed'} delivery `embedded` is inside another component, and npm fetches what is `installed`
 * @property {'application' | 'library' | 'file'} [type]
 * @property {string} [cpe]
 * @property {string} [licence]
 * @property {string[]} [licenceFiles]
 * @property {{ alg: string, content: string }} [hash]
 * @property {string[]} [files] its native files, relative to the package
 * @property {string[]} [dependsOn] purls; those that the list lacks are left out
 * @property {string} [inside] the purl of the component that embeds it
 * @property {boolean} [isDirect] Deck uses it itself
 * @property {boolean} [isOptional]
 */

/** The SPDX ids that shipped packages use. The schema rejects unknown ids, so other licences are given by name. */
const SPDX_IDS = new Set(
  '0BSD Apache-2.0 BSD-2-Clause BSD-3-Clause BlueOak-1.0.0 CC-BY-4.0 CC0-1.0 ISC MIT MIT-0 MPL-2.0 Unlicense Zlib'.split(
    ' ',
  ),
);

/**
 * Returns a package URL: https://github.com/package-url/purl-spec
 * @param {string} type
 * @param {string} name with its namespace, if any
 * @param {string} [version]
 * @param {Record<string, string>} [qualifiers]
 */
export function purlOf(type, name, version, qualifiers = {}) {
  const encode = (/** @type {string} */ text) => encodeURIComponent(text).replaceAll('%3A', ':');
  const pairs = Object.entries(qualifiers)
    .filter(([, value]) => value)
    .map(([key, value]) => `${key}=${encode(value)}`)
    .sort();
  return [
    `pkg:${type}/${name.split('/').map(encode).join('/')}`,
    version ? `@${encode(version)}` : '',
    pairs.length > 0 ? `?${pairs.join('&')}` : '',
  ].join('');
}

/** @param {string} text */
function licenceChoice(text) {
  if (SPDX_IDS.has(text)) return { license: { id: text } };
  const isExpression = /^\(?[\w.+-]+( (AND|OR|WITH) [\w.+-]+)+\)?$/.test(text);
  return isExpression ? { expression: text } : { license: { name: text } };
}

/** @param {Component} component */
const toEntry = (component) => ({
  type: component.type ?? 'library',
  'bom-ref': component.purl,
  name: component.name,
  version: component.version,
  scope: component.isOptional ? 'optional' : 'required',
  hashes: component.hash && [component.hash],
  licenses: component.licence ? [licenceChoice(component.licence)] : undefined,
  cpe: component.cpe,
  purl: component.purl,
  evidence: component.files && { occurrences: component.files.map((location) => ({ location })) },
  properties: [{ name: 'deck:delivery', value: component.delivery }],
});

/**
 * Merges the entries of each purl, and sorts them. The first entry's fields win.
 * @param {Component[]} components
 */
export function distinct(components) {
  /** @type {Map<string, Component>} */
  const byPurl = new Map();
  for (const each of components) {
    const known = byPurl.get(each.purl);
    const dependsOn = [...new Set([...(known?.dependsOn ?? []), ...(each.dependsOn ?? [])])];
    byPurl.set(each.purl, { ...each, ...known, dependsOn });
  }
  return [...byPurl.values()].sort((a, b) => (a.purl < b.purl ? -1 : 1));
}

/**
 * @param {{ name: string, version: string, license: string }} product
 * @param {'npm' | 'archive' | 'image'} form
 * @param {Component[]} all
 */
export function buildSbom(product, form, all) {
  const components = distinct(all);
  const listed = new Set(components.map(({ purl }) => purl));
  const dependencies = components.map(({ purl, dependsOn = [] }) => {
    const embedded = all.filter(({ inside }) => inside === purl).map((each) => each.purl);
    const refs = [...new Set([...dependsOn, ...embedded])].filter((ref) => listed.has(ref) && ref !== purl);
    return { ref: purl, dependsOn: refs.sort() };
  });
  const needed = new Set(dependencies.flatMap(({ dependsOn }) => dependsOn));
  const direct = components.filter(({ purl, isDirect }) => isDirect || !needed.has(purl));
  return {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    serialNumber: `urn:uuid:${randomUUID()}`,
    version: 1,
    metadata: {
      timestamp: new Date().toISOString(),
      lifecycles: [{ phase: 'post-build' }],
      component: {
        type: 'application',
        'bom-ref': product.name,
        name: product.name,
        version: product.version,
        licenses: [licenceChoice(product.license)],
        properties: [{ name: 'deck:package', value: form }],
      },
    },
    components: components.map(toEntry),
    dependencies: [{ ref: product.name, dependsOn: direct.map(({ purl }) => purl) }, ...dependencies],
    // A publisher can compile code into a package without leaving a record of it.
    compositions: [{ aggregate: 'incomplete', assemblies: [product.name] }],
  };
}

/**
 * Returns the text of the licence file. Packages that npm installs bring their own.
 * @param {Component[]} components
 */
export const licenceText = (components) =>
  distinct(components)
    .filter(({ delivery }) => delivery !== 'installed')
    .map(({ name, version, licence, inside, licenceFiles = [] }) => {
      const title = [name, version, licence && `(${licence})`, inside && `in ${decodeURIComponent(inside)}`];
      const texts = licenceFiles.map((file) => readFileSync(file, 'utf8').trim());
      return ['='.repeat(78), title.filter(Boolean).join(' '), '', ...texts, '', ''].join('\n');
    })
    .join('');
