import * as z from 'zod'
import { MAX_NAME_LENGTH } from '../../../../bricks/kit/sources/limits'
import { type PriceEntry, priceEntrySchemas } from '../../../../bricks/kit/sources/price-entries'
import { addressGuardsSchema, addressQuerySchema } from '../../../workflow/source/address'
import { UsageError } from '../../command'

/** The guards that replace the proposed ones. Each applies to the entries that have such a setting, whose schema checks it. */
const limitsSchema = z
  .object({
    minDepth: z.string(),
    windowMs: z.number(),
    margin: z.string(),
    yearlyGrowth: z.string(),
    maxAgeMs: z.number(),
    sequencer: z.string(),
  })
  .partial()

/** What a user has decided about an address. `select` has contracts’ addresses and exchanges’ ids. */
export const addressChoicesSchema = z.strictObject({
  ...addressQuerySchema.omit({ chain: true, address: true }).shape,
  ...limitsSchema.shape,
  select: z.array(z.string()).min(1).optional(),
  name: z.string().trim().min(1).max(MAX_NAME_LENGTH).optional(),
  lowerOfBoth: z.boolean().optional(),
})
export type AddressChoices = z.output<typeof addressChoicesSchema>

/** Returns the guards of an entry or of choices. */
export const limitsOf = (given: AddressChoices | PriceEntry): z.output<typeof limitsSchema> =>
  Object.fromEntries(Object.entries(limitsSchema.parse(given)).filter(([, value]) => value !== undefined))

const invalidSetting = ({ issues: [issue] }: z.ZodError) =>
  new UsageError(`The setting “${issue?.path.join('.')}” is not valid: ${issue?.message}`)

/** Returns the chosen guards by which a probe judges sources. @throws {UsageError} if one is invalid. */
export function readGuards(choices: AddressChoices): z.output<typeof addressGuardsSchema> {
  const { data, error } = addressGuardsSchema.safeParse(choices)
  if (error) throw invalidSetting(error)
  return data
}

/** Returns what `select` calls an entry. Unlike its position among the candidates, that is the same in every run. */
export const selectorOf = (entry: PriceEntry): string => (entry.kind === 'market' ? entry.exchange : entry.contract)

const entrySchema = z.discriminatedUnion('kind', priceEntrySchemas)

const hasSetting = (entry: PriceEntry, setting: string): boolean => (setting === 'sequencer' ? entry.kind === 'feed' : setting in entry)

/** Gives entries the chosen name and guards. @throws {UsageError} if one is invalid, or fits no entry. */
export function applyChoices(entries: readonly PriceEntry[], choices: AddressChoices): PriceEntry[] {
  const limits = Object.entries(limitsOf(choices))
  const [unused] = limits.find(([setting]) => !entries.some((entry) => hasSetting(entry, setting))) ?? []
  if (unused && entries.length > 0) throw new UsageError(`No selected source has the setting “${unused}”.`)
  if (choices.name && entries.length > 1) throw new UsageError(`A name needs a single source, but ${entries.length} are selected.`)
  return entries.map((entry) => {
    const own = Object.fromEntries(limits.filter(([setting]) => hasSetting(entry, setting)))
    const { data, error } = entrySchema.safeParse({ ...entry, ...own, name: choices.name ?? entry.name })
    if (data) return data
    throw invalidSetting(error)
  })
}
