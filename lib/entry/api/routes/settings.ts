import 'server-only';
import { z } from 'zod';
import {
  ConfigurationSettings,
  configurationSettings,
  saveConfigurationSettings,
} from '@/lib/platform/settings/configuration';
import {
  DownloadBase,
  downloadBase,
  ImageRepository,
  imageRepository,
  saveDownloadBase,
  saveImageRepository,
} from '@/lib/platform/settings/settings';
import { loadStatusSettings, StatusSettings, saveStatusSettings } from '@/lib/platform/settings/status';
import { forwardingView, saveReceiver, testReceiver } from '@/lib/platform/syslog/receiver';
import { ReceiverInput } from '@/lib/platform/syslog/schemas';
import { changesOf } from '../changes';
import { forward } from '../forward';
import { type ApiRoute, route } from '../route';
import { Time } from '../schemas';

const General = z.object({
  downloadBase: DownloadBase.describe('The address from which hosts download packages.'),
  imageRepository: ImageRepository,
  driftMinutes: ConfigurationSettings.shape.driftMinutes.describe(
    'Minutes between two checks for changes made outside Deck.',
  ),
});
const ShownGeneral = General.extend({ downloadBase: z.string() });

const general = async () => ({
  downloadBase: await downloadBase(),
  imageRepository: await imageRepository(),
  ...(await configurationSettings()),
});

const MONITORING =
  '`watchedS` and `idleS` are the seconds between polls of a cluster with and without an open page. Metrics are kept for `historyD` days, and their one-minute averages for `minutesH` hours.';

const { shape } = ReceiverInput;
const Receiver = ReceiverInput.extend({
  ca: shape.ca.describe('PEM. Empty means the system’s certificate authorities.'),
  clientCert: shape.clientCert.describe('PEM, or empty for none.'),
  clientKey: shape.clientKey.describe('PEM. Leave it out to keep the saved key.'),
  sendHistory: shape.sendHistory.default(false).describe('Starts over from the first audit entry.'),
});
const Forwarding = ReceiverInput.omit({ clientKey: true, sendHistory: true }).extend({
  backlog: z.number(),
  lastSentAt: Time.nullable(),
  lastError: z.string().nullable(),
});

const read = { method: 'GET', tag: 'Settings', role: 'viewer' } as const;
const write = { method: 'POST', tag: 'Settings', role: 'administrator', exempt: 'deck-only' } as const;

export const settingRoutes: ApiRoute[] = [
  route({
    ...read,
    id: 'getGeneralSettings',
    path: '/settings/general',
    summary: 'Get the download sources and the drift interval',
    response: ShownGeneral,
    handle: general,
  }),
  route({
    ...write,
    id: 'updateGeneralSettings',
    path: '/settings/general',
    summary: 'Change the download sources or the drift interval',
    actions: ['saveDownloadBaseAction', 'saveConfigurationSettingsAction'],
    body: changesOf(General),
    response: ShownGeneral,
    async handle({ body, actor }) {
      if (body.downloadBase) await saveDownloadBase(body.downloadBase, actor);
      if (body.imageRepository) await saveImageRepository(body.imageRepository, actor);
      if (body.driftMinutes) await saveConfigurationSettings({ driftMinutes: body.driftMinutes }, actor);
      return general();
    },
  }),
  route({
    ...read,
    id: 'getMonitoringSettings',
    path: '/settings/monitoring',
    summary: 'Get the polling intervals and the retention of metrics',
    description: MONITORING,
    response: StatusSettings,
    handle: loadStatusSettings,
  }),
  route({
    ...write,
    id: 'updateMonitoringSettings',
    path: '/settings/monitoring',
    summary: 'Change the polling intervals or the retention of metrics',
    description: MONITORING,
    actions: ['saveStatusSettingsAction'],
    body: changesOf(StatusSettings),
    response: StatusSettings,
    async handle({ body, actor }) {
      await saveStatusSettings({ ...(await loadStatusSettings()), ...body }, actor);
      return loadStatusSettings();
    },
  }),
  route({
    ...read,
    id: 'getAuditForwarding',
    path: '/settings/audit-forwarding',
    summary: 'Get the syslog server of the audit log, and its backlog',
    role: 'administrator',
    response: z.object({ receiver: Forwarding.nullable() }),
    handle: async () => ({ receiver: await forwardingView() }),
  }),
  forward({
    ...write,
    id: 'setAuditForwarding',
    path: '/settings/audit-forwarding',
    summary: 'Replace the settings of audit forwarding',
    actions: ['saveSyslogAction'],
    input: Receiver,
    run: saveReceiver,
  }),
  forward({
    ...write,
    id: 'testAuditForwarding',
    path: '/settings/audit-forwarding/test',
    summary: 'Test a syslog server without saving it',
    exempt: 'reads',
    actions: ['testSyslogAction'],
    input: Receiver,
    run: testReceiver,
  }),
];
