import { Fault } from '../../bricks/kit'
import { probeChain } from '../adapters/evm'
import { sharesSessions } from '../adapters/prisma/shared-sessions'
import { checkGenesis } from '../runtime/relayer/open-account'
import type { CaseWorld } from '../runtime/use-cases/world'
import type { Chain, Vault } from '../world'
import type { EngineSettings } from './settings'

interface Place extends Pick<CaseWorld, 'store' | 'clock'> {
  chains: Map<string, Chain>
  settings: EngineSettings
  vault: Pick<Vault, 'instance' | 'rosterSeed' | 'rosterSize'>
  fetch: typeof fetch
  log(message: string): void
}

/** Checks that keys, database and chains belong together, before anything is stored of a chain. */
export async function checkPlace(place: Place): Promise<void> {
  const { settings, vault, store, clock, chains } = place
  if (await sharesSessions(settings.databaseUrl))
    place.log(
      'DATABASE_URL leads through a pooler in transaction mode, so runs may hang: engines hold them by locks of their sessions. Name the database’s direct address, or a pooler in session mode.',
    )
  const ours = { id: vault.instance, rosterSeed: vault.rosterSeed, rosterSize: vault.rosterSize }
  const standing = await store.saveInstance(ours, clock.nowMs())
  if (standing.id !== ours.id) {
    throw new Fault(
      'instance_replaced',
      `The database belongs to the installation ${standing.id}, and the keys in ${settings.phatDir} are of ${ours.id}.`,
      {
        remedy: 'Give back the folder with its keys, or start with another database.',
      },
    )
  }
  const home = chains.get(settings.homeChain)
  if (home) await checkChain(place, home)
  await leaveOutWrong(place)
}

/** The first block comes first: a chain that was replaced has other contracts too, and says so more plainly. */
async function checkChain(place: Place, chain: Chain): Promise<void> {
  await checkGenesis(place, chain)
  await probeChain(chain.settings, { fetch: place.fetch })
}

/** A chain is opened anew when its settings change, and asked again only then. */
const checked = new WeakSet<Chain>()

const isAway = ({ code, retry }: Fault): boolean =>
  code !== 'chain_id_mismatch' && (retry || ['block_missing', 'http_refused_address'].includes(code))

/** Chains that are not what their settings say get nothing sent, and hold up no other. Those that do not answer their watcher tries again. */
export async function leaveOutWrong(place: Place): Promise<void> {
  const { chains, settings, log } = place
  const unchecked = [...chains.values()].filter((chain) => chain.settings.id !== settings.homeChain && !checked.has(chain))
  await Promise.all(
    unchecked.map(async (chain) => {
      checked.add(chain)
      try {
        await checkChain(place, chain)
      } catch (error) {
        const fault = Fault.from(error)
        log(`${fault.message} ${fault.remedy}`)
        if (!isAway(fault)) chains.delete(chain.settings.id)
      }
    }),
  )
}
