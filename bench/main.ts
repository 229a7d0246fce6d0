import { cpus } from 'node:os';

const benches: Record<string, () => Promise<void>> = {
  config: async () => (await import('./config')).benchConfig(),
  upload: async () => (await import('./upload')).benchUpload(),
  offsite: async () => (await import('./offsite')).benchOffsite(),
  status: async () => (await import('./status')).benchStatus(),
  upgrade: async () => (await import('./upgrade')).benchUpgrade(),
  probes: async () => (await import('./probes')).benchProbes(),
  idle: async () => (await import('./idle')).benchIdle(),
  cluster: async () => (await import('./cluster')).benchCluster(),
  restart: async () => (await import('./restart')).benchRestart(),
  distant: async () => (await import('./distant')).benchDistant(),
  outage: async () => (await import('./outage')).benchOutage(),
  move: async () => (await import('./move')).benchMove(),
  large: async () => (await import('./large')).benchLarge(),
  database: async () => (await import('./database')).benchDatabase(),
  explain: async () => (await import('./explain')).benchExplain(),
  spec: async () => (await import('./spec')).benchSpec(),
  workload: async () => (await import('./workload')).benchWorkload(),
  counts: async () => (await import('./counts')).benchCounts(),
  sweep: async () => (await import('./sweep')).benchSweep(),
  fleet: async () => (await import('./fleet')).benchFleet(),
  history: async () => (await import('./history')).benchHistory(),
  replicas: async () => (await import('./replicas')).benchReplicas(),
  'table-backup': async () => (await import('./table-backup')).benchTableBackup(),
  scale: async () =>
    process.env.BENCH_SUBSCRIPTIONS
      ? (await import('./subscriptions')).benchSubscriptions()
      : (await import('./status-scale')).benchScale(),
};

const cores = cpus();
console.log(
  `${cores.length} cores (${cores[0]?.model.trim()}), Node ${process.versions.node}; the hosts share these cores`,
);
for (const name of process.argv.slice(2)) await benches[name]?.();
process.exit(0);
