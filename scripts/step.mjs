// One step of the preparation, in a process of its own: node scripts/step.mjs STEP [NAME…]
// `programs` takes the names that test files declare, and `debian` the names of packages. Without names, both install
// everything that the tests need.
import { installPrograms, PROGRAMS } from './check/programs.mjs';
import { installWithoutServices } from './debian.mjs';
import { buildWhenStale, fail, generateClient, installPackages } from './prepare.mjs';
import { installSeaweedFs } from './seaweedfs.mjs';
import { installShippedNode } from './shipped-node.mjs';

const [name, ...words] = process.argv.slice(2);

/** @param {string | undefined} problem */
function report(problem) {
  if (problem) fail(problem);
}

const programs = () => report(installPrograms(words.length > 0 ? words : PROGRAMS).join('\n'));

const STEPS = {
  packages: () => installPackages({ logLevel: 'info' }),
  client: generateClient,
  debian: () => (words.length > 0 ? report(installWithoutServices(words)) : programs()),
  programs,
  seaweedfs: () => report(installSeaweedFs()),
  node: () => report(installShippedNode()),
  build: buildWhenStale,
  'standalone-build': () => buildWhenStale({ standalone: true }),
};

const step = STEPS[name];
if (!step) fail(`usage: node scripts/step.mjs ${Object.keys(STEPS).join('|')}`);
step();
