import { highAvailability } from '@/e2e/support/by-hand';
import { commandOf, DEMO, file, unit } from './launchers';
import { addresses } from './sandbox';

/** Shell lines that start the controller and agent of one host, each in a different way. */

export const tutorial = highAvailability(addresses.slice(0, 3), { units: true })
  .rounds.slice(1)
  .map((round) => round[1]?.lines ?? '')
  .join('\n')
  .replaceAll('Type=forking', 'Type=forking\nUser=ddb\nEnvironment=TZ=Asia/Shanghai')
  .replace('Description=ddbagent', 'Requires=ddbcontroller.service');

export const oneForAll = unit(
  'ddb-all',
  `Type=forking\nRestart=always\nWorkingDirectory=${DEMO}\nExecStart=/bin/sh -c 'sh startController.sh; sleep 1; sh startAgent.sh'\nExecStop=-/bin/sh stopAllNode.sh`,
);
const program = (role: string) =>
  `[program:ddb-${role}]\ncommand=${commandOf(role).replace('.', DEMO)}\ndirectory=${DEMO}\nuser=ddb\nautorestart=true\nstartsecs=0\nenvironment=TZ="Asia/Shanghai"`;

export const supervised = `${file('/etc/supervisor/conf.d/ddb.conf', `${program('controller')}\n${program('agent')}`)}\nsystemctl start supervisor`;

export const simple = (role: string) =>
  unit(
    `ddb${role}`,
    `Restart=always\nWorkingDirectory=${DEMO}\nExecStart=${commandOf(role).replace('.', DEMO)}`,
  );

export const scripts = `cd ${DEMO}; for s in startController.sh startAgent.sh; do setsid setpriv --reuid=ddb --regid=ddb --init-groups sh $s </dev/null >/dev/null 2>&1; done`;

export const oneshot = unit(
  'ddb-all',
  `Type=oneshot\nRemainAfterExit=yes\nWorkingDirectory=${DEMO}\nExecStart=/bin/sh startController.sh\nExecStart=/bin/sh startAgent.sh\nExecStop=-/bin/sh stopAllNode.sh`,
);

export const foreground = `${file(`${DEMO}/all.sh`, `cd ${DEMO}; exec >>all.out 2>&1\n${commandOf('controller')} &\nsleep 2\n${commandOf('agent')}\nexit 1`)}
${unit('ddb-all', `Restart=always\nExecStart=/bin/bash ${DEMO}/all.sh`)}`;

export const asUser = 'runuser -u ddb -- env XDG_RUNTIME_DIR=/run/user/$(id -u ddb) systemctl --user';
const userUnit = (role: string) =>
  file(
    `/home/ddb/.config/systemd/user/ddb${role}.service`,
    `[Service]\nRestart=always\nWorkingDirectory=${DEMO}\nExecStart=${commandOf(role).replace('.', DEMO)}`,
  );

export const userUnits = `mkdir -p /home/ddb/.config/systemd/user\n${userUnit('controller')}\n${userUnit('agent')}
systemctl unmask user@.service; loginctl enable-linger ddb; systemctl start user@$(id -u ddb); ${asUser} start ddbcontroller ddbagent`;
