import { quote } from '@/lib/core/commands/quote';
import { limits } from './types';

/** Arguments can hold users' data, and scripts beside the binary must not run as root. */
const GDB = `gdb -nx -batch -iex 'set auto-load off' -iex 'set print frame-arguments none' -iex 'set width 0' -ex "thread apply all $go_on bt 200" -p`;
/** Without -c, which old versions lack, one unreadable thread ends the trace. */
const GO_ON = `go_on=$(timeout -s KILL 3 gdb -nx -batch -ex 'help thread apply all' </dev/null 2>/dev/null | grep -owm1 -e -c)`;

/**
 * Returns the command that prints the stacks of all threads, for `parseTrace`. The deadline is kept on the host, in a
 * process group of its own, so the node also resumes if the connection or Deck is lost.
 */
export function traceCommand(
  { pid, startedAt, hangs }: { pid: number; startedAt: string; hangs?: boolean },
  seconds = limits.traceSeconds,
): string {
  // gdb shows all threads at one moment, but its pause can outlast a heartbeat. eu-stack pauses one thread at a time.
  const preferred = hangs ? 'gdb eu-stack' : 'eu-stack gdb';
  const script = `trap '' HUP
p=${pid}; export DEBUGINFOD_URLS=
same() { [ "$(sed 's/.*) //' /proc/$p/stat 2>/dev/null | cut -d' ' -f20)" = ${quote(startedAt)} ]; }
traced() { grep -qs '^TracerPid:.[1-9]' /proc/$p/task/*/status; }
stopped() { grep -qs '^State:.[Tt]' /proc/$p/status; }
same || { echo gone; exit; }
! traced || { echo traced; exit; }
was=running; ! stopped || was=stopped
end=$(($(date +%s) + ${seconds})); result=no-tool; used=-; out=; errors=
for tool in ${preferred} gstack pstack; do
  command -v $tool >/dev/null 2>&1 && same || continue
  case $tool in gdb) ${GO_ON}; set -- ${GDB};; eu-stack) set -- eu-stack -p;; *) set -- $tool;; esac
  left=$((end - $(date +%s))); [ $left -gt 0 ] || left=1
  used=$tool; result=done
  out=$(timeout -s KILL $left "$@" $p </dev/null 2>&1 | { head -c ${limits.traceBytes}; cat >/dev/null; })
  [ "$(date +%s)" -lt $end ] || { result=late; break; }
  if printf '%s\\n' "$out" | grep -Eq '^(#0 |0x[0-9a-f]+: )'; then errors=; break; fi
  errors="$errors$tool: $out
"; out=
done
held() { traced || { [ $was = running ] && stopped; }; }
if [ $used != - ]; then
  [ $was = stopped ] || ! same || kill -s CONT $p 2>/dev/null
  n=0; while same && held && [ $n -lt 30 ]; do n=$((n + 1)); sleep 0.1; done
  if ! same; then result=gone; elif held; then result=held; fi
fi
printf '%s %s %s\\n%s%s\\n' $result $used $was "$errors" "$out"`;
  return `command -v timeout >/dev/null 2>&1 || { echo no-tool; exit 0; }
timeout -s KILL ${seconds + 8} sh -c ${quote(script)} || echo held`;
}

export interface Trace {
  /** done, late, gone, traced, held or no-tool. */
  result: string;
  tool: string;
  /** A signal had stopped the process before, and it was left so. */
  wasStopped: boolean;
  hasFrames: boolean;
  text: string;
}

export function parseTrace(output: string): Trace {
  const [head = '', ...lines] = output.split('\n');
  const [result = '', tool = '', was] = head.split(' ');
  const text = lines.join('\n');
  return {
    result,
    tool,
    wasStopped: was === 'stopped',
    hasFrames: /^(?:#0 |0x[0-9a-f]+: )/m.test(text),
    text,
  };
}
