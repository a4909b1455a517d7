import { Fault } from '../../../bricks/kit'
import type { ChainFamily } from '../../../bricks/kit/chains/chain-id'
import packageJson from '../../../package.json'
import { withChainReads } from '../../adapters/evm'
import { createHttp, createHttpCache } from '../../adapters/http'
import { connectNode, type NodeStatus } from '../../adapters/nodes/client'
import { createJournal } from '../../adapters/prisma/journal'
import { createStore } from '../../adapters/prisma/store'
import { recoverSigner } from '../../adapters/vault/keys'
import type { Clock, NodeAbout, Nodes } from '../../interfaces'
import { createLruCache } from '../../runtime/async/lru-cache'
import { startPruning } from '../../runtime/maintenance/retention'
import { createNodeMember } from '../../runtime/member/create-members'
import type { NodeHost } from '../../runtime/member/deps'
import type { Catalogue } from '../../workflow/compile/resolve'
import { ssrfExemptionFor } from '../start/allowed-addresses'
import { loadWholeCatalogue } from '../start/load-catalogue'
import { logOnce } from '../start/log-once'
import { readFallbackDir } from '../supervisor/postgres/fallback-dir'
import { log } from '../telemetry/log'
import { openActivity } from './activity'
import { checkAdmission } from './admit'
import type { NodeChains } from './chains'
import type { NodeDatabase } from './database'
import { checkDiskSpace } from './disk-space'
import type { NodeFolder } from './folder'
import { handleTask } from './handle-task'
import { findJournalRisk } from './incomplete-journal'
import { GUEST_NOTE, openInstallations } from './installations'
import { rateLimitLog } from './limit-log'
import { followPolicy, type Policy } from './policy'
import { watchBond } from './pool/watch-bond'
import { createRedact, withRedactedChainErrors } from './redact'
import { createRequestLimiter } from './request-limits'
import { type NodeSecret, readSecrets } from './secrets'
import { type NodeSettings, requireInstallation } from './settings'
import { watchChains } from './watch-chains'

/** The protocol’s limit for the lists of owners and secrets. */
const MAX_ENTRIES = 1_000

/** Describes a node to its installation, which tells owners what it lacks. It holds names only: no URL and no secret’s value. */
function describeNode(
  catalogue: Catalogue,
  chains: string[],
  { owners, refusedCalls }: Pick<Policy, 'owners' | 'refusedCalls'>,
  secrets: readonly NodeSecret[],
): NodeAbout {
  const bricks: Record<string, number[]> = {}
  for (const { id, version } of catalogue.values()) bricks[id] = [...(bricks[id] ?? []), version]
  return {
    program: packageJson.version,
    bricks,
    chains,
    secrets: secrets.slice(0, MAX_ENTRIES).map(({ owner, name, hosts }) => ({ owner, name, hosts })),
    owners: owners === 'any' || owners.length > MAX_ENTRIES ? 'any' : owners,
    families: ['evm', 'substrate'] satisfies ChainFamily[],
    ...(refusedCalls ? { refusedCalls } : {}),
  }
}

/** What a node runs on. The caller holds the folder’s lock. */
export interface NodeParts {
  folder: NodeFolder
  settings: NodeSettings
  database: Pick<NodeDatabase, 'url' | 'journalSinceMs'>
  chains: NodeChains
  /** The private `host:port` addresses that workflows may reach despite the SSRF guard. */
  allow: readonly string[]
  clock: Clock
}

/** Connects a node to its installation, and serves tasks until it is stopped. */
export async function runNode({ folder, settings, database, chains, allow, clock }: NodeParts): Promise<{ stop(): Promise<void> }> {
  const { paths, signer } = folder
  const { journalSinceMs } = database
  const at = requireInstallation(settings)
  const redact = createRedact(settings.rpc)
  const warn = logOnce(
    rateLimitLog(
      (message) => log('warn', redact(message).replace(/[\r\n]+/g, ' ')),
      () => clock.monotonicMs(),
    ),
  )
  const policy = followPolicy(paths.policy, ({ message, remedy }) => warn(`${message} ${remedy} The previous policy stays in force.`))
  const catalogue = await loadWholeCatalogue()
  const activity = openActivity(paths.activity)
  activity.update(() => ({ journalSinceMs }))
  const baseHttp = createHttp({ clock, demoMarket: true, allow: ssrfExemptionFor(allow) })
  const http = withRedactedChainErrors(withChainReads(baseHttp, { nodes: chains.readable, clock, fetch: chains.fetch }), redact)
  const journal = createJournal(database.url)
  const store = createStore(database.url, { connections: 1 })
  const installations = openInstallations(folder, settings)
  let wasConnected = false

  const node: Omit<NodeHost, 'instance' | 'isGuest' | 'adoptInstallation'> = {
    signer,
    journalSinceMs,
    async admit(admission) {
      try {
        checkAdmission(policy(), admission)
        activity.recordVersion(admission, clock.nowMs())
      } catch (error) {
        activity.recordVersion(admission, clock.nowMs(), Fault.from(error).code)
        throw error
      }
    },
    secretsOf: (owner) => readSecrets(paths.secrets).filter((secret) => secret.owner === owner),
    limitRequests: createRequestLimiter(paths.requests, policy, clock),
  }
  const deps = { http, cache: createHttpCache(clock.nowMs), chains: chains.chains, clock, journal, recover: recoverSigner }

  /** Each installation gets its own member, so that a running task keeps its sender when another installation answers at the URL. */
  function createMember(instance: string): Nodes {
    const isGuest = () => !installations.isKnown(instance)
    const adoptInstallation = () => void (installations.adopt(instance) && connection.refresh())
    const base = createNodeMember({
      ...{ ...deps, substrateChains: chains.substrateChains, bricksOf: async () => catalogue },
      node: { ...node, instance, isGuest, adoptInstallation },
    })
    // The chain is surveyed first to get its whole genesis hash, which an extrinsic’s signature covers. A chain’s id holds only half of it.
    return { ...base, signExtrinsic: (task) => chains.surveySubstrate(task.request.chain).then(() => base.signExtrinsic(task)) }
  }
  const members = createLruCache<Nodes>(1)
  const journalDir = readFallbackDir(paths.postgres) ?? paths.postgres
  const journalRisk = () => findJournalRisk(folder, journalSinceMs, policy())
  const checkDisk = () => checkDiskSpace(journalDir)
  const context = { address: signer.address, journal, clock, activity, redact, warn, journalRisk, checkDisk }

  /** Runs a step of the connection that needs the folder. A failure there must not end the connection. */
  function tryOrWarn<T>(step: () => T): T | undefined {
    try {
      return step()
    } catch (error) {
      const { message, remedy } = Fault.from(error)
      warn(`${message} ${remedy}`)
      return undefined
    }
  }

  function onStatus({ isConnected, instance: found, clockOffsetMs, fault }: NodeStatus): void {
    const isGuest = isConnected && !installations.isKnown(found)
    if (isGuest) warn(`${found} is another installation. ${GUEST_NOTE}`)
    if (isConnected && !wasConnected) log('notice', `Connected to ${at} (${found}).`)
    if (fault) warn(`Not connected (${fault.code}): ${fault.message} ${fault.remedy}`)
    wasConnected = isConnected
    activity.update(({ connection }) => ({
      connection: {
        ...{ isConnected, isGuest, fault, clockOffsetMs },
        instance: found ?? connection.instance,
        contactMs: isConnected ? clock.nowMs() : connection.contactMs,
      },
    }))
  }

  /**
   * Describes the node to its installation. A node that refuses every run reports that it admits no owner, so that nobody chooses it for a
   * committee. A guest reports no owners and no secrets either.
   */
  function about(instance: string | undefined) {
    if (instance !== undefined) tryOrWarn(() => installations.pin(instance))
    if (!installations.isKnown(instance)) return describeNode(catalogue, Object.keys(settings.rpc), { owners: [] }, [])
    const risk = tryOrWarn(journalRisk)
    if (risk) warn(`${risk.message} ${risk.remedy}`)
    const secrets = tryOrWarn(() => readSecrets(paths.secrets)) ?? []
    return describeNode(catalogue, Object.keys(settings.rpc), risk ? { owners: [] } : policy(), secrets)
  }

  const loops = [...watchChains(chains, context), startPruning({ store, clock, log: warn, retention: { days: null, runs: null } })]
  if (journalSinceMs > 0) loops.push(watchBond(folder, settings, clock))
  const connection = connectNode({
    ...{ at, signer, clock, onStatus, about },
    handle: (task, { instance }) =>
      handleTask(task, {
        ...context,
        member: members.once(instance, () => createMember(instance)),
        isGuest: !installations.isKnown(instance),
      }),
  })
  return {
    async stop() {
      await Promise.all([connection.stop(), ...loops.map((loop) => loop.stop())])
      await Promise.allSettled([baseHttp.close(), journal.close(), store.close()])
      activity.flush()
    },
  }
}
