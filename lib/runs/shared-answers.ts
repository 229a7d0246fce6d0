import type { ExecOptions, ExecResult, HostConnection } from '@/lib/protocols/ssh/types';

/** Returns a connection that runs each command once and reuses its result. Only for checks that change nothing and want one snapshot of the host. */
export function withSharedAnswers(conn: HostConnection): HostConnection {
  const answers = new Map<string, Promise<ExecResult>>();
  const exec = (command: string, options: ExecOptions): Promise<ExecResult> => {
    const { signal: _signal, timeoutMs: _timeout, label: _label, ...how } = options;
    if (how.onLine || how.stdin || how.into || how.terminal) return conn.exec(command, options);
    const key = JSON.stringify([command, how]);
    const answer = answers.get(key) ?? conn.exec(command, options);
    answers.set(key, answer);
    return answer;
  };
  return new Proxy(conn, {
    get(target, name) {
      const value: unknown = name === 'exec' ? exec : Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
