import * as z from 'zod'
import { hexSchema } from '../../../bricks/kit/chains/hex'
import { type Hex, hashOf } from '../observe/witness'
import { type Evidence, evidenceSchema } from '../record/evidence'
import { equivocationIn, type Statement, statementSchema } from './equivocation'
import type { WrongWork } from './strike'

/** The format of files that prove an offence. */
export const OFFENCE_FORMAT = 'phat.offence/1'

const headerFields = { format: z.literal(OFFENCE_FORMAT), worker: hexSchema(20) }
/** Hash of everything else in the file. */
const contentHash = hexSchema(32)

/** One worker’s offence above level 1, with its proof: the run’s evidence, or the two statements that it signed. */
export const offenceSchema = z.discriminatedUnion('kind', [
  z.strictObject({ ...headerFields, kind: z.literal('outside'), evidence: evidenceSchema, contentHash }),
  z.strictObject({ ...headerFields, kind: z.literal('disproved'), evidence: evidenceSchema, contentHash }),
  z.strictObject({ ...headerFields, kind: z.literal('equivocated'), statements: z.tuple([statementSchema, statementSchema]), contentHash }),
])

export type OffenceFile = z.output<typeof offenceSchema>

/** Whether a file declares itself an offence file, in any version of the format. */
export const isOffence = (input: unknown): boolean => z.object({ format: z.string().startsWith('phat.offence/') }).safeParse(input).success

/** Hashes all fields of an offence file except `contentHash`. */
export const offenceHash = ({ contentHash: _, ...rest }: Readonly<Record<string, unknown>>): Hex => hashOf(OFFENCE_FORMAT, rest)

const withContentHash = (file: OffenceFile): OffenceFile => ({ ...file, contentHash: offenceHash(file) })
const unhashedHeader = { format: OFFENCE_FORMAT, contentHash: `0x${'00'.repeat(32)}` } as const

/** The file that proves wrong work. */
export const wrongWorkFile = ({ kind, worker }: Pick<WrongWork, 'kind' | 'worker'>, evidence: Evidence): OffenceFile =>
  withContentHash({ ...unhashedHeader, kind, worker, evidence })

/** The file that proves that a worker signed twice. @throws {Fault} `no_equivocation` when the statements convict nobody. */
export const equivocationFile = (first: Statement, second: Statement): OffenceFile =>
  withContentHash({ ...unhashedHeader, kind: 'equivocated', worker: equivocationIn(first, second).worker, statements: [first, second] })
