import { expect, test } from 'vitest';
import { mayEndOthers, mayRestart } from './script-behaviour';

test.each([
  'while true; do ./dolphindb; sleep 5; done',
  'while [ ! -f /tmp/stop ]\ndo\n  "$EXE" -mode agent\ndone',
  'until ../dolphindb -mode agent; do echo again; done',
  'for i in 1 2 3; do $EXE; done',
  'for ((;;)); do run & wait; done',
  'for r in a b; do\n  $EXE $r &\n  wait $!\ndone',
  'while :; do pgrep x || nohup ./ddb & sleep 1; done',
  'while sleep 1; do case $x in\n a) ./ddb ;;\n esac; done',
  './dolphindb\nsleep 2\nexec "$0" "$@"',
  './dolphindb; exec bash $0',
  'run() {\n  ./dolphindb\n  run\n}\nrun',
  'top:\n./dolphindb\ngoto top',
  'while (1)\n  ./dolphindb\nend',
])('may restart: %s', (script) => {
  expect(mayRestart(script)).toBe(true);
});

test.each([
  'export TZ=Asia/Shanghai\ncd /opt\n../dolphindb -console 0 >>log 2>&1',
  '# while true; do restart; done\necho "while it runs; do nothing"\n./dolphindb',
  'for f in /etc/profile.d/*.sh; do . "$f"; done\n./dolphindb',
  'while ! nc -z ctl 8900; do sleep 1; n=$((n + 1)); done\n./dolphindb',
  'for role in controller agent; do\n  nohup $EXE -mode $role >$role.out 2>&1 &\ndone\nwait',
  'while getopts m: o; do\n  case $o in\n    m) mode=$OPTARG ;;\n    *) exit 1 ;;\n  esac\ndone\n./dolphindb',
  'while read -r l; do export "$l"; done < env\ncd "$(dirname "$0")"\n./dolphindb',
  'start() { ./dolphindb; }\ncase $1 in\nstart) start ;;\nrestart) $0 stop; $0 start ;;\nesac',
  `log() {\n  echo \${1}\n}\nlog start\n./dolphindb`,
])('runs once: %s', (script) => {
  expect(mayRestart(script)).toBe(false);
});

test.each([
  ['a & b &\nwait', true, false],
  ["trap 'kill $(jobs -p)' EXIT; feed & ./dolphindb", true, true],
  ["trap 'kill $pid' TERM; ./dolphindb & pid=$!; wait; kill -0 $pid", false, false],
  ["trap 'kill 0' EXIT; ./dolphindb", false, true],
  ['./dolphindb; kill -- -$$', false, true],
  ['./dolphindb\nsh stopAllNode.sh', false, true],
  ['./dolphindb || systemctl restart feed', false, true],
  ['prepare\n../dolphindb -mode agent\n/opt/ops/cleanup', false, true],
  ['. ./env; $AGENT; $DIR/cleanup', false, true],
  ['./dolphindb & wait $!; cleanup', false, true],
  ['trap cleanup EXIT; ./dolphindb', false, true],
  [
    "trap 'rm -f pid' EXIT\nprepare\n./dolphindb >log 2>&1 | tee x\ncode=$?; echo ended | mail ops; exit $code",
    false,
    false,
  ],
  ['case $1 in\nstart) ./dolphindb ;;\nstatus) show ;;\nesac', false, false],
  ['for r in a b; do $EXE -mode $r & done\nwait', true, false],
  ['# pkill dolphindb\n./dolphindb', false, false],
])('%s, with other children: %s, may end others: %s', (script, hasOthers, ends) => {
  expect(mayEndOthers(script, hasOthers)).toBe(ends);
});
