import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { type Hex, hashOf } from '../observe/witness'

const actRefSchema = z.object({ nonce: z.int().min(0), hash: hexSchema(32) })

/** A node’s signed statement of the newest version and the newest act in its journal. They are null if it has none. */
export const versionStatementSchema = z.object({
  version: actRefSchema.nullable(),
  newestAct: actRefSchema.nullable(),
  signature: hexSchema(65),
})
export type VersionStatement = z.output<typeof versionStatementSchema>

/** The nodes’ answers to a challenge, as an installation relays them. `problem` is the error code of a node that gave no statement. */
export const nodeStatementsSchema = z.object({
  nodes: z.array(
    z.object({ operator: hexSchema(20), statement: versionStatementSchema.nullable(), problem: z.string().max(100).nullable() }),
  ),
})
export type NodeStatements = z.output<typeof nodeStatementsSchema>

/** The digest that a statement signs. The asker’s random `challenge` keeps the installation from replaying an earlier one. */
export const versionStatementDigest = (deployment: Hex, challenge: Hex, { version, newestAct }: Omit<VersionStatement, 'signature'>): Hex =>
  hashOf('phat.version-statement/1', { deployment, challenge, version, newestAct })
