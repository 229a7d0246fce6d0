import 'server-only';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { versionOf } from '@/lib/core/changes/versions';
import { download } from '@/lib/core/http/download';
import { ConfirmInput, confirmHeld } from '@/lib/deck-recovery/restore/confirm';
import { shownJobs } from '@/lib/page-data/background-jobs';
import { ConfigurationSettings, saveConfigurationSettings } from '@/lib/platform/settings/configuration';
import { createMetricsToken, removeMetricsToken } from '@/lib/platform/settings/metrics-token';
import { confirmKey, KeyCopyInput } from '@/lib/platform/settings/saved-key';
import {
  DownloadBase,
  generalSettings,
  ImageRepository,
  saveDownloadBase,
  saveImageRepository,
} from '@/lib/platform/settings/settings';
import { loadStatusSettings, StatusSettings, saveStatusSettings } from '@/lib/platform/settings/status';
import { forwardingView, saveReceiver, testReceiver } from '@/lib/platform/syslog/receiver';
import { ReceiverInput } from '@/lib/platform/syslog/schemas';
import { changesOf } from '../changes';
import { request } from '../request';
import { Time, Version } from '../schemas';

const General = z.object({
  downloadBase: DownloadBase.describe('The address from which hosts download packages.'),
  imageRepository: ImageRepository,
  driftMinutes: ConfigurationSettings.shape.driftMinutes.describe(
    'Minutes between two checks for changes made outside Deck.',
  ),
});
const ShownGeneral = General.extend({ downloadBase: z.string(), version: Version });
const Monitoring = StatusSettings.extend({ version: Version });

const versioned = <T extends object>(value: T) => ({ ...value, version: versionOf(value) });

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
const change = { method: 'POST', role: 'administrator', exempt: 'deck-only' } as const;
const write = { ...change, tag: 'Settings' } as const;

export const settings = {
  getGeneralSettings: request({
    ...read,
    path: '/settings/general',
    summary: 'Get the download sources and the drift interval',
    output: ShownGeneral,
    run: async () => versioned(await generalSettings()),
  }),
  updateGeneralSettings: request({
    ...write,
    path: '/settings/general',
    summary: 'Change the download sources or the drift interval',
    audit: 'setting.general',
    input: changesOf(General),
    output: ShownGeneral,
    replaces: generalSettings,
    async run({ downloadBase, imageRepository, driftMinutes }, actor) {
      if (downloadBase) await saveDownloadBase(downloadBase, actor);
      if (imageRepository) await saveImageRepository(imageRepository, actor);
      if (driftMinutes) await saveConfigurationSettings({ driftMinutes }, actor);
      return versioned(await generalSettings());
    },
  }),
  getMonitoringSettings: request({
    ...read,
    path: '/settings/monitoring',
    summary: 'Get the polling intervals and the retention of metrics',
    description: MONITORING,
    output: Monitoring,
    run: async () => versioned(await loadStatusSettings()),
  }),
  updateMonitoringSettings: request({
    ...write,
    path: '/settings/monitoring',
    summary: 'Change the polling intervals or the retention of metrics',
    description: MONITORING,
    audit: 'setting.status',
    input: changesOf(StatusSettings),
    output: Monitoring,
    replaces: loadStatusSettings,
    async run(changes, actor) {
      await saveStatusSettings({ ...(await loadStatusSettings()), ...changes }, actor);
      return versioned(await loadStatusSettings());
    },
  }),
  getAuditForwarding: request({
    ...read,
    path: '/settings/audit-forwarding',
    summary: 'Get the syslog server of the audit log, and its backlog',
    role: 'administrator',
    output: z.object({ receiver: Forwarding.nullable(), version: Version }),
    async run() {
      const receiver = await forwardingView();
      return { receiver, version: versionOf(receiver?.saved) };
    },
  }),
  setAuditForwarding: request({
    ...write,
    path: '/settings/audit-forwarding',
    summary: 'Replace the settings of audit forwarding',
    audit: 'audit-forwarding.update',
    input: Receiver,
    replaces: async () => (await forwardingView())?.saved ?? null,
    run: saveReceiver,
  }),
  testAuditForwarding: request({
    ...read,
    method: 'POST',
    path: '/settings/audit-forwarding/test',
    summary: 'Test a syslog server without saving it',
    role: 'administrator',
    exempt: 'reads',
    input: Receiver,
    run: testReceiver,
  }),
  readForwardingState: request({ method: 'GET', role: 'administrator', run: () => forwardingView() }),
  listBackgroundJobs: request({ method: 'GET', role: 'administrator', run: async () => shownJobs() }),
  createMetricsToken: request({
    ...change,
    audit: 'setting.metrics-token',
    run: (_, actor) => createMetricsToken(actor),
  }),
  removeMetricsToken: request({
    ...change,
    audit: 'setting.metrics-off',
    run: (_, actor) => removeMetricsToken(actor),
  }),
  /** The Prometheus alert rules and the Grafana dashboard. The release has `docs` beside the server. */
  downloadMonitoringFile: request({
    method: 'GET',
    role: 'viewer',
    on: 'any',
    download: 'application/octet-stream',
    input: z.object({ file: z.enum(['deck-rules.yml', 'deck-dashboard.json']) }),
    async run({ file }) {
      const text = await readFile(path.join(process.cwd(), 'docs', 'prometheus', file), 'utf8');
      return download(file, file.endsWith('.json') ? 'application/json' : 'application/yaml', text);
    },
  }),
  // Deck's key is never in the hands of a token. Scripts use `deck confirm-key`.
  confirmKey: request({ ...change, audit: 'deck.confirm-key', input: KeyCopyInput, run: confirmKey }),
  // A restore can bring back revoked tokens, so a person decides what works again.
  confirmHeld: request({
    ...change,
    audit: 'deck.restore-confirm',
    subjects: ['settings', 'users', 'approvals', 'runs', 'backups'],
    input: ConfirmInput,
    run: confirmHeld,
  }),
};
