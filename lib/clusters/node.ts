import { z } from 'zod';

/** Where the parts of an installation lie that Deck has not unpacked itself; all absolute. */
export const Places = z.object({
  /** The directory of the executable. */
  programs: z.string(),
  /** Where controller and agent are started. */
  work: z.string(),
  config: z.string(),
  data: z.string(),
  log: z.string(),
  /** Files of configuration and logs that have other names than in a package, or lie elsewhere, by their usual names. */
  files: z.record(z.string(), z.string()).optional(),
});
export type Places = z.infer<typeof Places>;

/** Gives where among these places the file lies that is called `name` in a package. */
export const fileAmong = ({ files, config, log }: Places, name: string): string =>
  files?.[name] ?? `${name.endsWith('.log') ? log : config}/${name}`;

/** An installation as steps name it: the directory that Deck's own files are in, and where its parts lie. */
export const InstalledAt = z.object({
  dir: z.string(),
  /** Absent: as in a package that was unpacked into `dir`. */
  places: Places.optional(),
  /** Its programs are in the image that the Docker Compose project in this directory names. */
  project: z.string().startsWith('/').optional(),
});
export type InstalledAt = z.infer<typeof InstalledAt>;

/** Gives what steps have to know of where an installation lies. */
export function installedAt({ dir, places, project }: InstalledAt): InstalledAt {
  return { dir, ...(places && { places }), ...(project && { project }) };
}

/** How a controller or an agent is started where the package's script alone does not say it. */
export const Start = z.object({
  /** By this systemd unit. */
  unit: z.string().optional(),
  /** By the package's script, which somebody has changed. */
  script: z.literal(true).optional(),
  /** What runs then, in the working directory; by itself where neither unit nor script is there. */
  command: z.array(z.string()).min(1).optional(),
  /** As this service of the Docker Compose project in the directory `project`. */
  service: z.string().optional(),
  project: z.string().optional(),
});
export type Start = z.infer<typeof Start>;

/** Gives how a controller or agent starts among places that the package's scripts do not know (seed 001). */
export function startAmong(places: Places, role: 'controller' | 'agent'): Start {
  const files = {
    '-config': `${role}.cfg`,
    '-logFile': `${role}.log`,
    ...(role === 'controller' && { '-nodesFile': 'cluster.nodes', '-clusterConfig': 'cluster.cfg' }),
  };
  const options = Object.entries(files).flatMap(([option, name]) => [option, fileAmong(places, name)]);
  return {
    command: [
      `${places.programs}/dolphindb`,
      '-console',
      '0',
      '-mode',
      role,
      '-home',
      places.data,
      ...options,
    ],
  };
}

/** A node and the installation that runs it. */
export const NodeArgs = InstalledAt.extend({
  alias: z.string(),
  role: z.enum(['controller', 'agent', 'datanode', 'computenode']),
  address: z.string(),
  port: z.number().int(),
  hostId: z.string(),
  /** Absent: by the vendor's script. */
  start: Start.optional(),
});
export type NodeArgs = z.infer<typeof NodeArgs>;
