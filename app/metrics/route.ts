import { channelMetricsText } from '@/lib/alerts/channels/channel-metrics';
import { toResponse } from '@/lib/core/http/http';
import { jobMetricsText } from '@/lib/core/scheduler/metrics';
import { verdictMetricsText } from '@/lib/health/metrics';
import { ownMetricsText } from '@/lib/monitoring/status/own-metrics';
import { metricsText, metricsType } from '@/lib/monitoring/status/prometheus';
import { streamMetricsText } from '@/lib/monitoring/streams/metrics';
import { replicaMetricsText } from '@/lib/operations/replicas/health/metrics';
import { isMetricsToken, presentedToken } from '@/lib/platform/settings/metrics-token';
import { forwardingMetricsText } from '@/lib/platform/syslog/metrics';
import { protectionMetricsText } from '@/lib/table-backups/policies/metrics';
import { offsiteMetricsText } from '@/lib/table-backups/policies/offsite';

/** Prometheus metrics of Deck and all nodes. Responds 401 if the token is wrong or none has been created. */
export async function GET(request: Request): Promise<Response> {
  try {
    if (!(await isMetricsToken(presentedToken(request.headers.get('authorization'), request.url)))) {
      return new Response('A token is needed.\n', {
        status: 401,
        headers: { 'WWW-Authenticate': 'Bearer realm="metrics"', 'Content-Type': 'text/plain' },
      });
    }
    const parts = [
      await ownMetricsText(),
      await jobMetricsText(),
      await channelMetricsText(),
      await forwardingMetricsText(),
      await metricsText(),
      await verdictMetricsText(),
      await streamMetricsText(),
      await replicaMetricsText(),
      await protectionMetricsText(),
      await offsiteMetricsText(),
    ];
    return new Response(parts.join(''), {
      headers: { 'Content-Type': metricsType, 'Cache-Control': 'no-store' },
    });
  } catch (error) {
    return toResponse(error);
  }
}
