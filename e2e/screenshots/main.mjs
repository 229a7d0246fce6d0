// Retakes the screenshots in docs/screenshots: English in the light theme, Chinese in the dark one.
// usage: npm run sandbox -- with 4 -- node e2e/screenshots/main.mjs [PART…]
import { backups } from './backup.mjs';
import { containers } from './containers.mjs';
import { deploy } from './deploy.mjs';
import { faults } from './faults.mjs';
import { licence } from './licence.mjs';
import { liveConsole } from './live.mjs';
import { overview } from './overview.mjs';
import { openStudio } from './studio.mjs';
import { takeOver } from './take-over.mjs';
import { topology } from './topology.mjs';
import { upgrade } from './upgrade.mjs';
import { workloads } from './workloads.mjs';

const PARTS = [liveConsole, topology, backups, licence, faults, upgrade, workloads, takeOver, containers];
const asked = process.argv.slice(2);

async function walkThrough() {
  const studio = await openStudio();
  try {
    const clusterId = await deploy(studio);
    for (const part of PARTS)
      if (asked.length === 0 || asked.includes(part.name)) await part(studio, clusterId);
  } catch (error) {
    console.error(error, `\nthe page as it was: ${await studio.captureFailure()}`);
    process.exitCode = 1;
  } finally {
    await studio.close();
  }
}

if (asked.join() !== overview.name) await walkThrough();
if (asked.length === 0 || asked.includes(overview.name)) await overview();
