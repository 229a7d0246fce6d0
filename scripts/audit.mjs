// npm run audit [SBOM]: asks the configured npm registry for advisories on the npm packages in an SBOM.
// Exits with 0 if there are none, 1 if there are some, and 2 if nothing was audited.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './prepare.mjs';
import { auditSbom } from './release/audit.mjs';
import { manifestOf } from './release/packages.mjs';
import { SBOM_FILE } from './release/sbom.mjs';

/** @param {string[]} args */
function findSbom(args) {
  if (args.length > 1 || args[0]?.startsWith('-')) throw new Error('usage: npm run audit [SBOM-FILE]');
  if (args[0]) return path.resolve(process.env.INIT_CWD ?? '.', args[0]);
  const { name, version } = manifestOf(root);
  const built = [`release/${name}-${version}-linux-${process.arch}.cdx.json`, `dist/${SBOM_FILE}`]
    .map((file) => path.join(root, file))
    .find(existsSync);
  if (!built) throw new Error('there is no SBOM yet. Run `npm run release`, or name a file.');
  return built;
}

try {
  const file = findSbom(process.argv.slice(2));
  console.log(`SBOM: ${file}\n`);
  const { report, exitCode } = await auditSbom(JSON.parse(readFileSync(file, 'utf8')));
  console.log(report);
  process.exitCode = exitCode;
} catch (error) {
  console.error(`Nothing was audited: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 2;
}
