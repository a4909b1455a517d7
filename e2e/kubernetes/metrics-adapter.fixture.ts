// Stands in for Prometheus and prometheus-adapter: serves the external metrics API from the engines’ real /metrics.
import { once } from 'node:events'
import { createServer } from 'node:https'
import { portOf } from '../../engine/host/supervisor/ports'
import { type Cluster, NAMESPACE } from './cluster.fixture'
import type { Kubelet } from './kubelet.fixture'

const GROUP = 'external.metrics.k8s.io'
const API_VERSION = `${GROUP}/v1beta1`
const METRIC = 'phat_engine_backlog'

/** Applies the rule in docs/reference/kubernetes.md: the minimum over a release’s engines. Undefined if none reports the metric. */
export async function readBacklog(kubelet: Kubelet, release: string): Promise<number | undefined> {
  const engines = kubelet.ready('engine').filter(({ pod }) => pod.metadata.labels['app.kubernetes.io/instance'] === release)
  const scrapes = await Promise.allSettled(engines.map(async ({ url }) => (await fetch(`${url}/metrics`)).text()))
  const values = scrapes.flatMap(
    (scrape) => (scrape.status === 'fulfilled' && new RegExp(`^${METRIC} (\\d+)$`, 'm').exec(scrape.value)?.[1]) || [],
  )
  return values.length > 0 ? Math.min(...values.map(Number)) : undefined
}

/** Starts the adapter, and registers it with the API server. */
export async function startMetricsAdapter(cluster: Cluster, kubelet: Kubelet): Promise<{ stop(): void }> {
  async function answer({ pathname, searchParams }: URL): Promise<object | undefined> {
    const resources = [{ name: METRIC, namespaced: true, kind: 'ExternalMetricValueList', verbs: ['get'] }]
    if (pathname === `/apis/${API_VERSION}`) return { kind: 'APIResourceList', apiVersion: 'v1', groupVersion: API_VERSION, resources }
    if (pathname !== `/apis/${API_VERSION}/namespaces/${NAMESPACE}/${METRIC}`) return undefined
    const backlog = await readBacklog(kubelet, searchParams.get('labelSelector')?.replace('app_kubernetes_io_instance=', '') ?? '')
    const item = { metricName: METRIC, metricLabels: {}, timestamp: new Date().toISOString(), value: String(backlog) }
    return { kind: 'ExternalMetricValueList', apiVersion: API_VERSION, metadata: {}, items: backlog === undefined ? [] : [item] }
  }
  const server = createServer(cluster.tls, async (request, response) => {
    const body = await answer(new URL(request.url ?? '', 'https://localhost'))
    response.writeHead(body ? 200 : 404, { 'content-type': 'application/json' }).end(JSON.stringify(body ?? {}))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const name = 'metrics-adapter'
  await cluster.api('POST', `/api/v1/namespaces/${NAMESPACE}/services`, {
    metadata: { name },
    spec: { type: 'ExternalName', externalName: 'localhost' },
  })
  await cluster.api('POST', '/apis/apiregistration.k8s.io/v1/apiservices', {
    metadata: { name: `v1beta1.${GROUP}` },
    spec: {
      group: GROUP,
      version: 'v1beta1',
      groupPriorityMinimum: 100,
      versionPriority: 100,
      // The API server expects a certificate for the service’s name in the cluster.
      insecureSkipTLSVerify: true,
      service: { name, namespace: NAMESPACE, port: portOf(server) },
    },
  })
  return { stop: () => server.close().closeAllConnections() }
}
