import { Fault } from '../../../bricks/kit'
import { probeChain } from '../../adapters/evm'
import { signerOf } from '../../adapters/vault'
import type { Chain, Vault } from '../../interfaces'
import { accountOfKey, publicKeyOf } from '../../protocol/polkadot/accounts'
import { checkGenesis } from '../../runtime/relayer/open-account'
import type { CaseDeps } from '../../runtime/use-cases/deps'
import type { EngineSettings } from './settings'

interface StartupContext extends Pick<CaseDeps, 'store' | 'clock'> {
  chains: Map<string, Chain>
  settings: EngineSettings
  vault: Pick<Vault, 'instance' | 'rosterSeed' | 'rosterSize' | 'registrars' | 'relayerKey'>
  fetch: typeof fetch
  log(message: string): void
}

/** Checks at startup that the keys, the database and the chains belong to the same installation, before any chain data is stored. */
export async function checkInstallation(context: StartupContext): Promise<void> {
  const { settings, vault, store, clock, chains } = context
  const localInstance = { id: vault.instance, rosterSeed: vault.rosterSeed, rosterSize: vault.rosterSize }
  const stored = await store.saveInstance(localInstance, clock.nowMs())
  if (stored.id !== localInstance.id) {
    throw new Fault(
      'instance_replaced',
      `The database belongs to the installation ${stored.id}, and the keys in ${settings.phatDir} belong to ${localInstance.id}.`,
      {
        remedy: 'Restore the folder with its keys, or start with another database.',
      },
    )
  }
  await store.saveRegistrars(vault.registrars().map(({ address }) => address))
  await store.saveSubstrateRelayerAccount(accountOfKey(publicKeyOf(signerOf(vault.relayerKey()))))
  // An engine without the variable must not unbind sign-ins while another engine, which may have it, is running.
  const decidesPublicUrl = settings.publicUrl !== undefined || (await store.engines()) === 0
  if (decidesPublicUrl) await store.savePublicUrl(settings.publicUrl ?? null)
  const home = chains.get(settings.homeChain)
  if (home) await checkChain(context, home)
  await dropMismatchedChains(context)
}

/** Checks the genesis block before the contracts. A chain that was reset fails both checks, and the genesis error is clearer. */
async function checkChain(context: StartupContext, chain: Chain): Promise<void> {
  await checkGenesis(context, chain)
  await probeChain(chain.settings, { fetch: context.fetch })
}

/** The chain clients already checked. A client is recreated when its settings change, so a chain is checked again only then. */
const checked = new WeakSet<Chain>()

const isUnreachable = ({ code, retry }: Fault): boolean =>
  code !== 'chain_id_mismatch' && (retry || ['block_missing', 'http_refused_address'].includes(code))

/**
 * Checks every chain except the home chain, and removes from `chains` those that do not match their settings. No transaction is sent to a
 * removed chain, and the other chains keep working. A chain that is merely unreachable stays, and its watcher retries.
 */
export async function dropMismatchedChains(context: StartupContext): Promise<void> {
  const { chains, settings, log } = context
  const unchecked = [...chains.values()].filter((chain) => chain.settings.id !== settings.homeChain && !checked.has(chain))
  await Promise.all(
    unchecked.map(async (chain) => {
      checked.add(chain)
      try {
        await checkChain(context, chain)
      } catch (error) {
        const fault = Fault.from(error)
        log(`${fault.message} ${fault.remedy}`)
        if (!isUnreachable(fault)) chains.delete(chain.settings.id)
      }
    }),
  )
}
