/** The entry point of a worker thread, which hosts committee members. Only these threads open the workers’ keys and storage. */
import { workerData } from 'node:worker_threads'
import { generatePrivateKey } from 'viem/accounts'
import { createEvmChain, withChainReads } from '../adapters/evm'
import { createHttp, createHttpCache, guardedSocket } from '../adapters/http'
import { createMail } from '../adapters/mail'
import { createJournal } from '../adapters/prisma/journal'
import { openVault, recoverSigner } from '../adapters/vault'
import { serveCalls } from '../adapters/worker-threads'
import { createMembers } from '../runtime/member/create-members'
import type { Chain, Http, Workers } from '../world'
import { letThrough } from './allowed-addresses'
import { keepOpen } from './chains/follow-chains'
import { createNodeFetch } from './chains/node-fetch'
import { loadBricksOf } from './load-catalogue'
import type { MemberSettings } from './member-settings'

const settings: MemberSettings = workerData.settings
const clock = { nowMs: () => Date.now() }

const baseHttp = createHttp({
  clock,
  demoMarket: settings.demoMarket,
  allow: letThrough(settings.allow),
  turns: settings.turns,
  ...(settings.hostRate ? { hostRate: settings.hostRate } : {}),
})
const { fetch, know, figures } = createNodeFetch(settings.allow)
const chains = new Map<string, Chain>()
let http: Http = baseHttp

function setChains({ chains: wanted, readable }: Pick<MemberSettings, 'chains' | 'readable'>) {
  know(readable)
  // Workers only read chains. The adapter requires a relayer key, so pass a throwaway key that never pays for anything.
  keepOpen(chains, wanted, (chain) => createEvmChain({ settings: chain, relayerKey: generatePrivateKey(), fetch }))
  http = withChainReads(baseHttp, { nodes: readable, clock, fetch })
}
setChains(settings)

serveCalls<Workers>({
  ...createMembers({
    vault: openVault(settings.phatDir, { create: false }),
    http: { request: (request) => http.request(request) },
    cache: createHttpCache(clock.nowMs),
    mail: createMail({ open: guardedSocket(letThrough(settings.allow)) }),
    chains,
    homeChain: settings.homeChain,
    clock,
    journal: createJournal(settings.workersUrl),
    recover: recoverSigner,
    bricksOf: loadBricksOf,
    faults: settings.faults,
    ...(settings.lagMs === undefined ? {} : { lagMs: settings.lagMs }),
    ...(settings.workerFaults ? { workerFaults: settings.workerFaults } : {}),
  }),
  ...{ setChains, nodeFigures: figures },
})
