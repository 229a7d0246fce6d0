import type { Flags } from '../usage';
import type { Api } from './api';
import type { Output } from './output';

/** The context shared by all client commands. */
export interface Context {
  api: Api;
  out: Output;
  flags: Flags;
  /** All positionals after the command's name. */
  args?: string[];
  /** Lines with findings that the command has printed. A review does not repeat them as notes. */
  printed?: string[];
  /** The ids of the runs and change requests that the command started or followed. */
  started?: Set<string>;
  /** Called when a run that the command followed has a warning. */
  onWarning?: () => void;
}

/** Returns the exit code. `argument` is empty if none was given. */
export type ClientCommand = (argument: string, context: Context) => Promise<number>;
