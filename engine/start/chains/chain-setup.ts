import * as z from 'zod'

const hex = z.templateLiteral(['0x', z.string().regex(/^[0-9a-fA-F]+$/)])
const wei = z.string().regex(/^\d+$/)

/** How far a chain that is being added has come, as the database keeps it. */
export const chainSetupSchema = z.object({
  /** `fund`: accounts lack funds. `deploy`: contracts are created. `try`: a report is settled and read back. */
  step: z.enum(['fund', 'deploy', 'try', 'done']),
  /** Who pays there, and what each must have. */
  accounts: z.array(z.object({ role: z.enum(['deployer', 'relayer']), address: hex, neededWei: wei, balanceWei: wei })),
  /** What holds it up, while something does. */
  problem: z.string().nullable(),
  remedy: z.string().nullable(),
  /** The transaction that settled the report for trial. */
  trial: hex.nullable(),
  /** Its gas over what it takes on Ethereum: some chains count in a unit of their own. */
  gasRatio: z.number().positive().exactOptional(),
})
export type ChainSetup = z.output<typeof chainSetupSchema>

/** Before an engine has looked at it. */
export const begun: ChainSetup = { step: 'fund', accounts: [], problem: null, remedy: null, trial: null }
