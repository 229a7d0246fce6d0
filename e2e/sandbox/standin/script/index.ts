/** The script engine of the simulator: one session of one node. */
import { Engine, type Env } from './engine.ts';
import { ScriptError } from './errors.ts';
import './functions/index.ts';
import type { NodeHost } from './host.ts';
import { parseScript } from './parser.ts';
import { findBuiltin } from './registry.ts';
import { runScript } from './statements.ts';
import type { Value } from './values.ts';

export type { Env } from './engine.ts';
export { ScriptError } from './errors.ts';

/** Helper definitions of the official client, which the server answers natively. */
const CLIENT_HELPERS = /^\s*def (?:invoke|jsrpc|pnode_run) \(.*\) \{\n(?:[ \t].*\n)*\}/;

function sizeOf(value: Value): number {
  if (value.form === 'table') return value.columns.reduce((sum, column) => sum + sizeOf(column.vector), 0);
  return value.form === 'vector' ? 8 * value.data.length : 16;
}

/** Anything thrown, as the error a client is shown; foreign errors keep their text. */
function asScriptError(error: unknown): ScriptError {
  if (error instanceof ScriptError) return error;
  return new ScriptError(error instanceof Error ? error.message : String(error));
}

export class ScriptSession {
  private readonly engine: Engine;

  constructor(host: NodeHost, env: Env) {
    this.engine = new Engine(host, env);
  }

  /** The engine of one job, on the session's variables. */
  private until(signal: AbortSignal | undefined): Engine {
    const { host, env, globals } = this.engine;
    return new Engine(host, env, globals, signal);
  }

  /** Runs a script and gives the value of its last statement; throws `ScriptError`. */
  async run(source: string, signal?: AbortSignal): Promise<Value> {
    try {
      return await runScript(
        this.until(signal),
        parseScript(source.replace(CLIENT_HELPERS, '')),
        this.engine.globals,
      );
    } catch (error) {
      throw asScriptError(error);
    }
  }

  /**
   * Calls a function that this session defined, or a built-in; undefined when there is neither, so that the server can look
   * among its own (`env.call` is not asked here).
   */
  async call(name: string, args: Value[], signal?: AbortSignal): Promise<Value | undefined> {
    const own = this.engine.globals.get(name);
    const fn =
      own?.form === 'functiondef'
        ? own
        : findBuiltin(name)
          ? ({ form: 'functiondef', name } as const)
          : undefined;
    if (!fn) return undefined;
    try {
      return await this.until(signal).apply(fn, args);
    } catch (error) {
      throw asScriptError(error);
    }
  }

  /** Bytes that the session's variables take, more or less. */
  memory(): number {
    return [...this.engine.globals.vars.values()].reduce((sum, value) => sum + sizeOf(value), 16);
  }

  /** Sets a variable, as an upload does. */
  setVar(name: string, value: Value): void {
    this.engine.globals.set(name, value);
  }
}
