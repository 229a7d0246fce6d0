// Simulates some clusters of the fleet. All in one process would exceed a usual limit of open files.
// usage: fork with the first cluster's number and the count; a message [cluster, alias] kills a node.
import { type Simulation, simulatedSpec, startSimulation } from './status-simulation';

const [first = 0, count = 0] = process.argv.slice(2).map(Number);
const simulations = new Map<number, Simulation>();
for (let at = first; at < first + count; at++)
  simulations.set(at, await startSimulation(simulatedSpec(10, at), { isHealthy: true }));
process.on('message', ([cluster, alias]: [number, string]) => simulations.get(cluster)?.kill(alias));
process.on('disconnect', () => process.exit(0));
process.send?.('ready');
