// Audits an SBOM with npm's own client, which knows the registry, proxy and credentials to use.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { root } from '../prepare.mjs';

/**
 * @typedef {{ name: string, version?: string, purl?: string }} Entry
 * @typedef {{ name: string, version: string }} Package
 */

const TIMEOUT_MS = 180_000;
/** Has public advisories. A mirror that reports none for it, or npm in offline mode, would pass any list. */
const KNOWN_VULNERABLE = { name: 'minimist', version: '0.0.8' };

/** Where to check what the registry cannot. The first matching pattern of the purl applies. */
const ELSEWHERE = [
  {
    pattern: /^pkg:npm\//,
    advice:
      "Copies inside other packages, without a stable version. Follow that package's advisories, such as https://github.com/vercel/next.js/security/advisories",
  },
  {
    pattern: /^pkg:cargo\//,
    advice: "Rust crates in libsql's native build: https://rustsec.org/advisories/",
  },
  {
    pattern: /^pkg:deb\//,
    advice: "System libraries: your distribution's tracker, such as https://security-tracker.debian.org/",
  },
  {
    pattern: /^/,
    advice:
      'Node.js and native libraries: https://nodejs.org/en/blog/vulnerability and https://nvd.nist.gov/',
  },
];

/**
 * @param {Entry} entry
 * @returns {Package | undefined}
 */
function npmPackageOf({ purl = '' }) {
  const [, name, version] = /^pkg:npm\/(.+)@([^/?#]+)(?:[?#]|$)/.exec(purl) ?? [];
  // Advisories name ranges of stable versions, which a pre-release never matches.
  if (!name || !/^\d+\.\d+\.\d+$/.test(version)) return undefined;
  return { name: decodeURIComponent(name), version: decodeURIComponent(version) };
}

/**
 * Writes a project that holds exactly these packages. Aliases let it hold several versions of one.
 * @param {string} directory
 * @param {Package[]} packages
 */
function writeProject(directory, packages) {
  const dependencies = Object.fromEntries(
    packages.map(({ name, version }, index) => [`p${index}`, `npm:${name}@${version}`]),
  );
  const locked = Object.fromEntries(packages.map((each, index) => [`node_modules/p${index}`, each]));
  const lock = { lockfileVersion: 3, packages: { '': { dependencies }, ...locked } };
  writeFileSync(path.join(directory, 'package.json'), JSON.stringify({ dependencies }));
  writeFileSync(path.join(directory, 'package-lock.json'), JSON.stringify(lock));
  symlinkSync(path.join(root, '.npmrc'), path.join(directory, '.npmrc'));
}

/**
 * Returns one line per advisory. Throws if npm got no report.
 * @param {Package[]} packages
 * @param {NodeJS.ProcessEnv} env
 */
async function advisoriesFor(packages, env) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'deck-audit-'));
  try {
    writeProject(cwd, packages);
    const args = ['audit', '--json', '--package-lock-only', '--no-update-notifier', '--prefix', cwd];
    const output = await new Promise((resolve, reject) => {
      // npm exits with 1 both for advisories and for errors, so only its output tells them apart.
      execFile('npm', args, { cwd, env, timeout: TIMEOUT_MS, maxBuffer: 1e8 }, (error, stdout) =>
        stdout.startsWith('{') ? resolve(stdout) : reject(new Error(`npm gave no report: ${error?.message}`)),
      );
    });
    const { vulnerabilities, message, error } = JSON.parse(output);
    if (!vulnerabilities)
      throw new Error(`the registry offers no audits, or cannot be reached (${message || error?.summary})`);
    return Object.values(vulnerabilities).flatMap(({ name, nodes, via }) => {
      const versions = nodes.map((/** @type {string} */ node) => packages[Number(/\d+$/.exec(node))].version);
      return via.map(
        (/** @type {Record<string, string>} */ { severity, title, range, url }) =>
          `${severity}: ${name} ${versions.join(', ')}: ${title} (affects ${range}) ${url}`,
      );
    });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/**
 * @param {Package[]} packages
 * @param {NodeJS.ProcessEnv} env
 */
async function verdictOn(packages, env) {
  try {
    if (packages.length === 0) throw new Error('the SBOM lists no npm package with a version');
    const advisories = await advisoriesFor(packages, env);
    if (advisories.length === 0 && (await advisoriesFor([KNOWN_VULNERABLE], env)).length === 0)
      throw new Error(
        'npm is offline, or the registry reports nothing even for a package with known advisories',
      );
    const summary = `Audited ${packages.length} npm packages. Advisories: ${advisories.length}.`;
    return { lines: [...advisories, summary], exitCode: advisories.length > 0 ? 1 : 0 };
  } catch (error) {
    const lines = [
      `Nothing was audited: ${error instanceof Error ? error.message : error}.`,
      'Run this where npm can reach a registry that offers audits, or give the SBOM to your own scanner.',
    ];
    return { lines, exitCode: 2 };
  }
}

/** @param {Entry[]} entries */
const describeUncovered = (entries) =>
  ELSEWHERE.flatMap((group) => {
    const names = entries
      .filter(({ purl = '' }) => ELSEWHERE.find(({ pattern }) => pattern.test(purl)) === group)
      .map(({ name, version }) => (version ? `${name} ${version}` : name));
    return names.length > 0 ? [`- ${group.advice}`, `  ${names.join(', ')}`] : [];
  });

/**
 * @param {{ components?: Entry[] }} parent
 * @returns {Entry[]}
 */
const entriesIn = ({ components = [] }) => components.flatMap((entry) => [entry, ...entriesIn(entry)]);

/**
 * @param {{ bomFormat?: string, components?: Entry[] }} sbom
 * @param {NodeJS.ProcessEnv} [env]
 */
export async function auditSbom(sbom, env = process.env) {
  if (sbom?.bomFormat !== 'CycloneDX') throw new Error('the file is not a CycloneDX SBOM.');
  const entries = entriesIn(sbom);
  const uncovered = entries.filter((entry) => !npmPackageOf(entry));
  const { lines, exitCode } = await verdictOn(
    entries.flatMap((entry) => npmPackageOf(entry) ?? []),
    env,
  );
  const gaps =
    uncovered.length > 0
      ? [
          `An npm registry cannot audit these ${uncovered.length} components:`,
          ...describeUncovered(uncovered),
          '',
        ]
      : [];
  return { report: [...gaps, ...lines].join('\n'), exitCode };
}
