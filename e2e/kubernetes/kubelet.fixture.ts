// Stands in for the scheduler and the kubelet: runs every pod as a process, probes it, restarts it and reports its status.
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import * as z from 'zod'
import { type Cluster, NAMESPACE } from './cluster.fixture'
import { createSandbox, type Pod, podSchema, type Sandbox } from './container.fixture'

const PODS = `/api/v1/namespaces/${NAMESPACE}/pods`
const SYNC_MS = 500
const RESTART_DELAY_MS = 5_000

export interface RunningPod extends Omit<Sandbox, 'start'> {
  pod: Pod
  /** `web`, `engine` or `migration`. */
  component: string
  /** Whether all of its probes succeed, and it is not being deleted. */
  isReady: boolean
  isDeleted: boolean
  /** The exit codes of its processes so far. */
  exits: (number | null)[]
}

export interface Kubelet {
  /** Every pod that has been started, oldest first. */
  pods: RunningPod[]
  ready(component: 'web' | 'engine'): RunningPod[]
  /** Kills all pods. @throws the first error of the kubelet itself, such as a missing key of the Secret. */
  stop(): Promise<void>
}

async function passesProbes({ pod, url }: RunningPod): Promise<boolean> {
  const [{ startupProbe, livenessProbe, readinessProbe }] = pod.spec.containers
  for (const probe of [startupProbe, livenessProbe, readinessProbe]) {
    // A redirect to the sign-in page would pass for success in Kubernetes, and must not here.
    const reply = probe && (await fetch(url + probe.httpGet.path, { redirect: 'manual' }).catch(() => undefined))
    await reply?.body?.cancel()
    if (reply?.status !== 200) return false
  }
  return true
}

/** @param images the `phat` executable of each image */
export function startKubelet(cluster: Cluster, dir: string, images: Record<string, string>): Kubelet {
  const pods: RunningPod[] = []
  const tasks = new Map<string, Promise<void>>()
  const deleted = new Set<string>()
  const errors: unknown[] = []
  let isStopping = false

  async function runPod(pod: Pod) {
    const { name, labels } = pod.metadata
    const [container] = pod.spec.containers
    const phat = images[container.image]
    if (!phat) throw new Error(`There is no image ${container.image}.`)
    await cluster.api('POST', `${PODS}/${name}/binding`, { metadata: { name }, target: { kind: 'Node', name: 'test' } })
    const { start, ...sandbox } = await createSandbox(cluster, pod, path.join(dir, name), phat)
    const component = labels['app.kubernetes.io/component'] ?? ''
    const state: RunningPod = { ...sandbox, pod, component, isReady: false, isDeleted: false, exits: [] }
    pods.push(state)
    const report = (phase: string, isReady = false) => {
      state.isReady = isReady
      const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime: new Date().toISOString() }]
      return cluster.api('PATCH', `${PODS}/${name}/status`, { status: { phase, conditions } })
    }
    const isWanted = () => !isStopping && !deleted.has(name)

    async function runOnce() {
      const child = start()
      const exited = child.exited.then((code) => state.exits.push(code))
      try {
        for (const before = state.exits.length; isWanted() && state.exits.length === before; await sleep(SYNC_MS))
          if (!state.isReady && (await passesProbes(state))) await report('Running', true)
      } finally {
        state.isReady = false
        child.kill(isStopping ? 'SIGKILL' : 'SIGTERM')
        await exited
      }
    }

    await report('Running')
    for (await runOnce(); isWanted() && pod.spec.restartPolicy === 'Always'; ) {
      await report('Running')
      await sleep(RESTART_DELAY_MS)
      if (isWanted()) await runOnce()
    }
    await report(state.exits.at(-1) === 0 ? 'Succeeded' : 'Failed')
    if (deleted.has(name)) await cluster.api('DELETE', `${PODS}/${name}?gracePeriodSeconds=0`)
    state.isDeleted = true
  }

  async function sync() {
    for (; !isStopping; await sleep(SYNC_MS))
      for (const pod of z.object({ items: z.array(podSchema) }).parse(await cluster.api('GET', PODS)).items) {
        const { name, deletionTimestamp } = pod.metadata
        if (deletionTimestamp) deleted.add(name)
        else if (!tasks.has(name)) tasks.set(name, runPod(pod).catch(recordError))
      }
  }

  function recordError(error: unknown) {
    // A pod can be deleted at any moment before it is bound.
    if (String(error).includes('responded with 404')) return
    console.error(error)
    errors.push(error)
  }

  const syncing = sync().catch(recordError)
  return {
    pods,
    ready: (component) => pods.filter((pod) => pod.component === component && pod.isReady),
    async stop() {
      isStopping = true
      await syncing
      await Promise.all(tasks.values())
      if (errors.length > 0) throw errors[0]
    },
  }
}
