// The programs that tests need beyond Node.js, by the names that test files declare.
import { findChromium } from '../chromium.mjs';
import { howToInstall, installIfPossible, isInstalled } from '../debian.mjs';
import { findWeed, HOW_TO_GET_WEED, installSeaweedFs } from '../seaweedfs.mjs';
import { findShippedNode, HOW_TO_GET_NODE, installShippedNode, SHIPPED_MAJOR } from '../shipped-node.mjs';

/** @type {Record<string, Record<string, string>>} Debian packages, each with a command or file that it provides. */
const DEBIAN = {
  age: { age: 'age' },
  chromium: { 'chromium-headless-shell': findChromium() },
  fonts: { 'fonts-noto-cjk': '/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc' },
  openssl: { openssl: 'openssl' },
  perl: { perl: 'perl' },
  postgresql: { postgresql: 'pg_ctlcluster', openssl: 'openssl' },
  prometheus: { prometheus: 'promtool' },
  python: { python3: 'python3' },
  rsync: { rsync: 'rsync' },
  rsyslog: { rsyslog: 'rsyslogd', 'rsyslog-gnutls': '/usr/share/doc/rsyslog-gnutls', openssl: 'openssl' },
  sandbox: {
    mmdebstrap: 'mmdebstrap',
    iproute2: 'ip',
    'openssh-client': 'ssh',
    gcc: 'cc',
    ...(process.getuid?.() !== 0 && { uidmap: 'newuidmap' }),
  },
  shellcheck: { shellcheck: 'shellcheck' },
  slapd: { slapd: 'slapd', openssl: 'openssl' },
  unzip: { unzip: 'unzip' },
  zip: { zip: 'zip' },
};

/** @type {Record<string, { find: () => string | undefined, install: () => string | undefined, missing: string }>} */
const CONDA = {
  seaweedfs: {
    find: findWeed,
    install: installSeaweedFs,
    missing: `SeaweedFS is missing. ${HOW_TO_GET_WEED}`,
  },
  'shipped-node': {
    find: findShippedNode,
    install: installShippedNode,
    missing: `Node.js ${SHIPPED_MAJOR} is missing. ${HOW_TO_GET_NODE}`,
  },
};

export const PROGRAMS = [...Object.keys(DEBIAN), ...Object.keys(CONDA)];

/** @param {string[]} programs */
function missingPackages(programs) {
  const wanted = programs.flatMap((name) => Object.entries(DEBIAN[name] ?? {}));
  return [...new Set(wanted.filter(([, provided]) => !isInstalled(provided)).map(([name]) => name))];
}

/**
 * Installs what this user can install on this machine. Returns the problems.
 * @param {string[]} programs
 * @returns {string[]}
 */
export function installPrograms(programs) {
  const problems = [
    installIfPossible(missingPackages(programs)),
    ...programs.map((name) => CONDA[name]?.install()),
  ];
  return problems.filter((problem) => problem !== undefined);
}

/**
 * Says which of the programs are missing and how to get them. Returns undefined if none is.
 * @param {string[]} programs
 * @returns {string | undefined}
 */
export function missingPrograms(programs) {
  if (programs.includes('sandbox') && `${process.platform} ${process.arch}` !== 'linux x64')
    return 'The sandbox and the simulator need Linux on x86_64.';
  const packages = missingPackages(programs);
  const notes = programs
    .flatMap((name) => CONDA[name] ?? [])
    .flatMap(({ find, missing }) => (find() ? [] : missing));
  if (packages.length > 0) notes.push(howToInstall(packages));
  return notes.join(' ') || undefined;
}
