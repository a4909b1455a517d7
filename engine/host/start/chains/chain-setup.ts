import * as z from 'zod'
import type { Json } from '../../../../bricks/kit'

const hex = z.templateLiteral(['0x', z.string().regex(/^[0-9a-fA-F]+$/)])
const wei = z.string().regex(/^\d+$/)

const paymentSchema = z.object({
  purpose: z.enum(['anchor', 'factory', 'second_anchor', 'feed', 'signer_set', 'report']),
  nonce: z.int(),
  feeWei: wei,
})
export type SetupPayment = z.output<typeof paymentSchema>

/** What a setup may spend on fees, and the transactions that it has sent. */
const budgetSchema = z.object({ limitWei: wei, payments: z.array(paymentSchema), lastError: z.string().nullable() })
export type SetupBudget = z.output<typeof budgetSchema>

/** The stored progress of setting up a newly added chain. */
export const chainSetupSchema = z.object({
  /** `fund`: waiting for accounts to be funded. `deploy`: deploying the contracts. `try`: settling a test report and reading it back. */
  step: z.enum(['fund', 'deploy', 'try', 'done']),
  /** The accounts that pay for gas on the chain, with the balance that each needs. */
  accounts: z.array(z.object({ role: z.enum(['deployer', 'relayer']), address: hex, neededWei: wei, balanceWei: wei })),
  /** The error that currently blocks the setup, if any. */
  problem: z.string().nullable(),
  remedy: z.string().nullable(),
  /** The hash of the transaction that settled the test report. */
  trial: hex.nullable(),
  /** Absent until the accounts are funded. */
  budget: budgetSchema.exactOptional(),
  /** True once the setup has given up. No engine works on it until an admin retries it. */
  isStopped: z.boolean().exactOptional(),
})
export type ChainSetup = z.output<typeof chainSetupSchema>

/** The initial progress, before any engine has started on the chain. */
export const initialChainSetup: ChainSetup = { step: 'fund', accounts: [], problem: null, remedy: null, trial: null }

const storedSchema = z.record(z.string(), z.json()).catch({})

/**
 * Reads the progress of deploying the second generation to a chain that is ready. It is stored beside the chain’s own setup, and only until
 * the anchor exists or an admin cancels.
 */
export const secondGenerationSetupOf = (stored: Json): ChainSetup | undefined =>
  chainSetupSchema.safeParse(storedSchema.parse(stored).secondGeneration).data

/** Returns a chain’s stored setup with this progress of the second generation, or without any. */
export function withSecondGenerationSetup(stored: Json, secondGeneration: ChainSetup | undefined): Json {
  const { secondGeneration: _, ...own } = storedSchema.parse(stored)
  return secondGeneration ? { ...own, secondGeneration } : own
}
