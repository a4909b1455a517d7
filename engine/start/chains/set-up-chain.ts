import type { Hex } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { canonicalJson, Fault } from '../../../bricks/kit'
import { accountsToFund, createEvmChain, deployContracts, settingsFor, surveyChain } from '../../adapters/evm'
import { readBalances } from '../../adapters/evm/accounts-to-fund'
import { createPause, type Pause } from '../../runtime/async/pause'
import type { Clock, Signer, Store } from '../../world'
import type { RelayerOn } from '../relayers'
import { begun, type ChainSetup, chainSetupSchema } from './chain-setup'
import type { FollowedChains } from './follow-chains'
import { type StoredChain, settingsOf, settingsToJson } from './stored-chains'
import { tryOut } from './try-out'

/** What setting up a chain takes. */
export interface SetUpWorld {
  store: Pick<Store, 'changeChain' | 'tryLead'>
  clock: Clock
  keys: { deployer: Hex; pauser: Hex }
  relayerOn: RelayerOn
  registrars: readonly Signer[]
  fetch: typeof fetch
  log(message: string): void
}

const recoveryDelayS = 24 * 3_600
const tryAgainMs = 10_000
/** While funds are awaited, their sums are worked out anew at every so many looks. */
const pricedEach = 20

/** Sets up every chain that was added, one engine each. It asks a chain’s nodes only while that is under way. */
export function keepSettingUp(world: SetUpWorld, followed: FollowedChains): { stop(): Promise<void> } {
  const underWay = new Map<string, { done: Promise<void>; pause: Pause }>()
  let isStopped = false

  async function work(find: () => StoredChain | undefined, pause: Pause) {
    for (let chain = find(); chain; chain = find()) {
      const lease = await world.store.tryLead(`setup:${chain.id}`).catch(() => null)
      let isLost = false
      void lease?.lost.then(() => {
        isLost = true
      })
      try {
        if (lease) await setUp(world, () => (isLost ? undefined : find()), pause)
      } catch (error) {
        world.log(`Setting up ${chain.id}: ${Fault.from(error).message}`)
      } finally {
        await lease?.release().catch(() => {})
      }
      // Another engine has it, and may die with it.
      if (find()) await pause.take(tryAgainMs)
    }
  }
  function look() {
    for (const { id, state } of followed.now().stored) {
      if (state !== 'adding' || underWay.has(id) || isStopped) continue
      const find = () => (isStopped ? undefined : followed.now().stored.find((chain) => chain.id === id && chain.state === 'adding'))
      const pause = createPause()
      const done = work(find, pause).finally(() => underWay.delete(id))
      underWay.set(id, { done, pause })
    }
  }
  look()
  followed.tell(look)
  return {
    async stop() {
      isStopped = true
      for (const { pause } of underWay.values()) pause.end()
      await Promise.all([...underWay.values()].map(({ done }) => done))
    },
  }
}

/** Goes through the steps until the chain is ready, or was removed. What is missing is waited for; what an earlier attempt has done stands. */
async function setUp(world: SetUpWorld, find: () => StoredChain | undefined, pause: Pause): Promise<void> {
  let setup: ChainSetup = chainSetupSchema.safeParse(find()?.setup).data ?? begun
  let failures = 0
  let looks = 0
  // Ends what is under way once the chain is removed or the engine stops: nothing more is paid for, or waited for.
  const fetch: SetUpWorld['fetch'] = (input, init) =>
    find() ? world.fetch(input, init) : Promise.reject(new Error('It is added no more.'))
  for (let stored = find(); stored; stored = find()) {
    const { id } = stored
    const say = async (change: Partial<ChainSetup>) => {
      const next = { ...setup, problem: null, remedy: null, ...change }
      if (canonicalJson(next) === canonicalJson(setup)) return
      setup = next
      await world.store.changeChain(id, 'adding', { setup }, world.clock.nowMs())
    }
    try {
      const ready = await advance({ ...world, fetch }, stored, { setup, say, failures, looks: looks++ })
      if (ready) {
        await world.store.changeChain(id, 'adding', { state: 'ready', ...ready }, world.clock.nowMs())
        return
      }
      await pause.take(Math.min(Math.max(stored.settings.blockTimeMs ?? 0, 5_000), 15_000))
    } catch (error) {
      if (!find()) return
      failures++
      const { code, message, remedy } = Fault.from(error)
      // Gas has become dearer than the sums allowed for: new ones are named.
      const isShort = code === 'relayer_unfunded' || /insufficient funds/i.test(message)
      await say({ problem: message, remedy, ...(isShort ? { step: 'fund', accounts: [] } : {}) })
      await pause.take(tryAgainMs)
    }
  }
}

interface Progress {
  setup: ChainSetup
  say(change: Partial<ChainSetup>): Promise<void>
  /** Each failure has the next node asked. */
  failures: number
  /** How often it was looked before. */
  looks: number
}

/** What the chain is ready with; undefined while accounts lack funds. */
async function advance({ keys, relayerOn, registrars, fetch }: SetUpWorld, stored: StoredChain, { setup, say, failures, looks }: Progress) {
  const settings = settingsOf(stored)
  if (!settings) throw new Error('Its settings are not whole.')
  const payer = relayerOn(settings.id)
  const options = {
    ...{ chain: settings, fetch, deployerKey: keys.deployer, recoveryDelayS },
    rpcUrl: settings.rpcUrls[failures % settings.rpcUrls.length] ?? '',
    registrars: registrars.map(({ address }) => address),
    pauser: privateKeyToAddress(keys.pauser),
  }
  if (setup.step === 'fund') {
    const isPriced = setup.accounts.length > 0 && looks % pricedEach !== 0 && setup.problem === null
    const accounts = await (isPriced ? withBalances : withSums)({ ...options, relayer: payer.address }, setup.accounts)
    await say({ accounts })
    if (accounts.some(({ neededWei, balanceWei }) => BigInt(balanceWei) < BigInt(neededWei))) return undefined
  }
  await say({ step: 'deploy' })
  const contracts = await deployContracts(options)
  // A young chain shows only by and by how it makes its blocks.
  const survey = await surveyChain(options.rpcUrl, { fetch, isPatient: true })
  const { blockTimeMs, finality: found } = settingsFor(survey)
  // A tag that was found before stands: a node may fail to answer for it once.
  const finality = survey.isOnDemand || settings.finality.tag === 'latest' ? found : settings.finality
  await say({ step: 'try' })
  const chain = createEvmChain({ settings: { ...settings, ...contracts }, payer, fetch })
  const { hash: trial, deliveryMultiplier, gasRatio } = await tryOut(chain, registrars)
  const gas = { ...settings.gas, ...(deliveryMultiplier === 1 ? {} : { deliveryMultiplier }) }
  const done: ChainSetup = { ...setup, step: 'done', problem: null, remedy: null, trial, gasRatio }
  return { settings: settingsToJson({ ...stored.settings, ...contracts, gas, blockTimeMs, finality }), setup: done }
}

type Accounts = ChainSetup['accounts']
type Funding = Parameters<typeof accountsToFund>[0]

async function withBalances(funding: Funding, named: Accounts): Promise<Accounts> {
  const balances = await readBalances(funding, named)
  return named.map((account, index) => ({ ...account, balanceWei: String(balances[index] ?? 0n) }))
}

async function withSums(funding: Funding, named: Accounts): Promise<Accounts> {
  return (await accountsToFund(funding)).map(({ role, address, neededWei, balanceWei }) => {
    const said = BigInt(named.find((account) => account.role === role)?.neededWei ?? 0)
    // A sum that was named stands while its margin lasts: somebody may be on the way to pay it.
    const isRight = 4n * neededWei <= 5n * said && said <= 3n * neededWei
    const sum = balanceWei >= neededWei ? neededWei : isRight ? said : roundUp(neededWei)
    return { role, address, neededWei: String(sum), balanceWei: String(balanceWei) }
  })
}

/** To two digits and a little more, so that a sum can be read and typed. */
function roundUp(wei: bigint): bigint {
  const step = 10n ** BigInt(Math.max(String(wei).length - 2, 0))
  return (wei / step + 1n) * step
}
