import 'server-only';
import { Gauge, Registry } from 'prom-client';
import { forwardingView } from './receiver';

/** Returns the backlog of audit forwarding as Prometheus text, or nothing while forwarding is off. */
export async function forwardingMetricsText(): Promise<string> {
  const view = await forwardingView();
  if (!view?.enabled) return '';
  const register = new Registry();
  const help = 'Audit entries that the syslog server has not read yet.';
  new Gauge({ name: 'deck_audit_forwarding_backlog', help, registers: [register] }).set(view.backlog);
  return `${await register.metrics()}\n`;
}
