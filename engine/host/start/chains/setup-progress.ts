import { canonicalJson, type Json } from '../../../../bricks/kit'
import type { FeeMeter } from '../../../adapters/evm'
import type { ChainState, Store } from '../../../adapters/prisma/store'
import type { WallClock } from '../../../interfaces'
import {
  type ChainSetup,
  chainSetupSchema,
  initialChainSetup,
  type SetupPayment,
  secondGenerationSetupOf,
  withSecondGenerationSetup,
} from './chain-setup'
import { fundedBudget, reservePayment, withPayment } from './setup-budget'

const PAID_BY_DEPLOYER: readonly SetupPayment['purpose'][] = ['anchor', 'factory', 'second_anchor']

/** The stored progress of one chain’s setup. Only the engine that holds the chain’s setup lock may use it. */
export interface SetupProgress {
  now(): ChainSetup
  /** Stores a change, and clears the problem unless the change has one. Rejects if the setup was cancelled. */
  save(change: Partial<ChainSetup>): Promise<void>
  /** Returns the meter that charges a transaction to the setup’s budget. The charge is stored before the transaction is sent. */
  meterFor(purpose: SetupPayment['purpose']): FeeMeter
  /** Remembers why an attempt failed, for the message of a setup that stops. */
  noteError(message: string): Promise<void>
}

/** Reads the progress of the setup that a chain in this state may have: that of adding it, or that of its second generation. */
export function readSetup({ state, setup }: { state: ChainState; setup: Json }): ChainSetup | undefined {
  if (state === 'adding') return chainSetupSchema.safeParse(setup).data ?? initialChainSetup
  return state === 'ready' ? secondGenerationSetupOf(setup) : undefined
}

/**
 * Loads a setup’s progress from the database, or returns undefined if the setup is over. A process’s cached copy of the chain may lack the
 * payments of another engine.
 */
export async function loadSetupProgress(
  { store, clock }: { store: Pick<Store, 'chainRecords' | 'changeChain' | 'chargeInstallation'>; clock: WallClock },
  { id, state }: { id: string; state: ChainState },
): Promise<SetupProgress | undefined> {
  const readRecord = async () => (await store.chainRecords()).find((chain) => chain.id === id && chain.state === state && readSetup(chain))
  const record = await readRecord()
  const loaded = record && readSetup(record)
  if (!loaded) return undefined
  let setup = loaded
  // A setup that an earlier release began has no budget yet.
  const budget = () => setup.budget ?? fundedBudget(setup)

  async function save(change: Partial<ChainSetup>) {
    const next = { ...setup, problem: null, remedy: null, ...change }
    if (canonicalJson(next) === canonicalJson(setup)) return
    const current = await readRecord()
    const stored = state === 'adding' ? next : withSecondGenerationSetup(current?.setup ?? null, next)
    if (!current || !(await store.changeChain(id, state, { setup: stored }, clock.nowMs()))) throw new Error('The setup was cancelled.')
    setup = next
  }

  return {
    now: () => setup,
    save,
    meterFor: (purpose) => ({
      reserve: async (nonce, feeWei) => save({ budget: reservePayment(budget(), { purpose, nonce, feeWei: String(feeWei) }) }),
      async record(nonce, feeWei) {
        await save({ budget: withPayment(budget(), { purpose, nonce, feeWei: String(feeWei) }) })
        if (!PAID_BY_DEPLOYER.includes(purpose)) await store.chargeInstallation(id, feeWei, clock.nowMs())
      },
    }),
    async noteError(lastError) {
      if (setup.budget) await save({ budget: { ...setup.budget, lastError } })
    },
  }
}
