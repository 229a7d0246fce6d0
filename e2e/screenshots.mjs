// Retakes the pictures in docs/screenshots: English in the light theme, Chinese in the dark one.
// usage: npm run sandbox -- with 4 -- node e2e/screenshots.mjs
import { backups } from './screenshots-backup.mjs';
import { containers } from './screenshots-containers.mjs';
import { deploy } from './screenshots-deploy.mjs';
import { faults } from './screenshots-faults.mjs';
import { licence } from './screenshots-licence.mjs';
import { liveConsole } from './screenshots-live.mjs';
import { openStudio } from './screenshots-studio.mjs';
import { takeOver } from './screenshots-take-over.mjs';
import { topology } from './screenshots-topology.mjs';
import { upgrade } from './screenshots-upgrade.mjs';

const studio = await openStudio();
try {
  const clusterId = await deploy(studio);
  await liveConsole(studio, clusterId);
  await topology(studio, clusterId);
  await backups(studio, clusterId);
  await licence(studio, clusterId);
  await faults(studio, clusterId);
  await upgrade(studio, clusterId);
  await takeOver(studio, clusterId);
  await containers(studio);
} catch (error) {
  console.error(error, `\nthe page as it was: ${await studio.captureFailure()}`);
  process.exitCode = 1;
} finally {
  await studio.close();
}
