import { Fault } from '../../../bricks/kit'
import { type ChainSurvey, probeChain, settingsFor, surveyChain } from '../../adapters/evm'
import { warn } from '../../telemetry/log'
import type { ChainSettings, Clock, SecretVault, Store } from '../../world'
import { begun, type ChainSetup, chainSetupSchema } from './chain-setup'
import { type ComparedNode, compareNodes } from './compare-nodes'
import type { ChainAccess } from './follow-chains'
import { readStoredChains, type StoredChain, type StoredSettings, settingsOf, storeChain, withTyped } from './stored-chains'

/** A chain as its settings are shown: of its RPC addresses only the hosts. */
export interface ChainSettingsView {
  id: string
  state: StoredChain['state']
  /** The one that this installation was started with: it can be changed, and not removed. */
  isFirst: boolean
  /** Null where it is only read. */
  settings: Omit<ChainSettings, 'id' | 'rpcUrls' | 'typedUrls' | 'samples'> | null
  /** `isFixed`: given by a variable when this installation was started. */
  nodes: { host: string; isFixed: boolean }[]
  setup: ChainSetup | null
}

/** What can be changed about a chain. `keepNodes` names those of its addresses that stay, by their place among the ones that are not fixed. */
export type ChainChange = Pick<StoredSettings, 'name' | 'finality' | 'fees' | 'gas'> & { keepNodes?: number[]; addRpcUrls?: string[] }

/** Chains that are added, changed and removed while the installation runs. */
export interface ChainCases {
  listChainSettings(): ChainSettingsView[]
  /** Asks a node about its chain. @throws {Fault} `chain_unreachable`, `chain_refused`, `http_refused_address`. */
  surveyNode(rpcUrl: string): Promise<ChainSurvey & Pick<ChainSettings, 'finality'>>
  /** Has an engine set up the chain of these nodes. @throws {Fault} `chain_known`, `chain_id_mismatch`, and what `surveyNode` does. */
  addChain(chain: { name: string; rpcUrls: string[] }): Promise<string>
  /** @throws {Fault} `chain_unknown`, `chain_id_mismatch`, `finality_tag_unsupported`, and what `surveyNode` does. */
  changeChain(id: string, change: ChainChange): Promise<void>
  /** @throws {Fault} `chain_unknown`, `chain_first`. */
  removeChain(id: string): Promise<void>
  /** @throws {Fault} `chain_unknown`. */
  compareNodes(id: string): Promise<ComparedNode[]>
}

interface CaseOptions extends ChainAccess {
  /** The chain that this process was started with. */
  first: ChainSettings | undefined
  store: Store
  vault: SecretVault
  clock: Clock
}

/** Chains’ settings, as use-cases. */
export function chainCases({ first, store, vault, clock, followed, nodes }: CaseOptions): ChainCases {
  /** As the database has it now: what this process has heard may be older, and would be written back. */
  const read = async (id: string) => (await readStoredChains(store, vault, warn)).find((chain) => chain.id === id)
  const find = async (id: string) => {
    const chain = await read(id)
    return chain?.state === 'removed' ? undefined : chain
  }
  const put = (chain: StoredChain) => storeChain(store, vault, chain, clock.nowMs())
  const survey = (url: string) => surveyChain(url, { fetch: nodes.fetchAnyway })

  async function surveyAll(rpcUrls: readonly string[], wanted?: number): Promise<ChainSurvey[]> {
    const surveys = await Promise.all(rpcUrls.map(survey))
    for (const [index, { chainId }] of surveys.entries()) {
      const number = wanted ?? surveys[0]?.chainId
      if (chainId !== number)
        throw new Fault(
          'chain_id_mismatch',
          `The node at ${new URL(rpcUrls[index] ?? '').host} serves chain ${chainId} instead of ${number}.`,
          {
            remedy: `Leave it out, or give the RPC address of a node of chain ${number}.`,
          },
        )
    }
    return surveys
  }

  /** An engine does not use a chain whose tag is unknown there, and with such a first chain it does not start. */
  async function checkTag(id: string, tag: ChainSettings['finality']['tag'] | undefined) {
    const used = followed.now().chains.find((chain) => chain.id === id)
    if (!used || tag === undefined || tag === 'latest' || tag === used.finality.tag) return
    await probeChain({ ...used, finality: { ...used.finality, tag } }, { fetch: nodes.fetchAnyway })
  }

  return {
    listChainSettings: () => {
      const { chains, stored } = followed.now()
      const own = first && chains.find(({ id }) => id === first.id)
      const firstView: ChainSettingsView[] = own ? [viewFirst(own, first)] : []
      return [...firstView, ...stored.filter(({ id, state }) => id !== first?.id && state !== 'removed').map(view)]
    },
    async surveyNode(rpcUrl) {
      const found = await survey(rpcUrl)
      return { ...found, finality: settingsFor(found).finality }
    },
    async addChain({ name, rpcUrls }) {
      const [found] = await surveyAll(rpcUrls)
      if (!found) throw new Error('There is no address to ask.')
      const id = `eip155:${found.chainId}`
      const known = followed.now().chains.find((chain) => chain.id === id)
      const standing = await read(id)
      if (known || standing?.state === 'adding' || standing?.state === 'ready')
        throw new Fault('chain_known', `This installation has the chain ${id} already: ${known?.name ?? standing?.settings.name ?? id}.`, {
          remedy: 'Look at it on the page Chain. Another RPC address is added there too.',
        })
      await put({
        ...{ id, state: 'adding', takenFrom: standing?.takenFrom ?? null, setup: begun },
        settings: { name, local: false, ...settingsFor(found) },
        // Workflows go on reading where they did.
        nodes: withTyped(standing?.state === 'reading' ? standing.nodes : [], rpcUrls),
      })
      return id
    },
    async changeChain(id, { keepNodes, addRpcUrls = [], ...settings }) {
      await surveyAll(addRpcUrls, Number(id.replace('eip155:', '')))
      await checkTag(id, settings.finality?.tag)
      const standing = (await find(id)) ?? (id === first?.id ? { ...blank, id } : undefined)
      if (!standing) throw unknown(id)
      const kept = standing.nodes.filter((_, index) => keepNodes?.includes(index) ?? true)
      if (id !== first?.id && kept.length + addRpcUrls.length === 0)
        throw new Fault('chain_without_node', `${standing.settings.name ?? id} would have no RPC address left.`, {
          remedy: 'Add another one first, or remove the chain.',
        })
      await put({ ...standing, settings: { ...standing.settings, ...settings }, nodes: withTyped(kept, addRpcUrls) })
    },
    async removeChain(id) {
      const standing = await find(id)
      if (id === first?.id)
        throw new Fault('chain_first', 'The first chain cannot be removed: committees are drawn from its blocks.', {
          remedy: 'Start an installation of its own for another first chain.',
        })
      if (!standing) throw unknown(id)
      const wasRead = standing.state === 'adding' && standing.nodes.some(({ isTyped }) => !isTyped)
      await store.changeChain(id, standing.state, { state: wasRead ? 'reading' : 'removed', setup: null }, clock.nowMs())
    },
    async compareNodes(id) {
      const settings = followed.now().chains.find((chain) => chain.id === id)
      if (!settings) throw unknown(id)
      return compareNodes(settings, nodes.fetchAnyway)
    },
  }
}

const blank: Omit<StoredChain, 'id'> = { state: 'ready', settings: {}, nodes: [], takenFrom: null, setup: null }

function viewFirst({ id, rpcUrls, typedUrls: _, samples: __, ...settings }: ChainSettings, first: ChainSettings): ChainSettingsView {
  const nodes = rpcUrls.map((url) => ({ host: new URL(url).host, isFixed: first.rpcUrls.includes(url) }))
  return { id, state: 'ready', isFirst: true, settings, nodes, setup: null }
}

function view(chain: StoredChain): ChainSettingsView {
  const whole = settingsOf(chain)
  const nodes = chain.nodes.map(({ url }) => ({ host: new URL(url).host, isFixed: false }))
  const setup = chainSetupSchema.safeParse(chain.setup).data ?? null
  if (!whole) return { id: chain.id, state: chain.state, isFirst: false, settings: null, nodes, setup }
  const { id, rpcUrls: _, typedUrls: __, samples: ___, ...settings } = whole
  return { id, state: chain.state, isFirst: false, settings, nodes, setup }
}

const unknown = (id: string): Fault =>
  new Fault('chain_unknown', `This installation has no chain ${id}.`, { remedy: 'Choose one of the list of chains.' })
