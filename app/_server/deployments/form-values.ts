import type { FormField } from '@/bricks/kit/types/form-field'
import type { CurrentValues } from '@/bricks/kit/types/value-change'
import { type BundleContent, signedActSchema } from '@/engine/core'
import { originOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import type { Database } from '../database'

interface Target {
  node: string
  feed?: { now: { state: string; amount?: string; updatedAtMs?: number } } | null
}

/**
 * Returns what a new entry of each of a form’s numbers would replace. That is the value of the feed which receives it unchanged, or else
 * the entry of the newest run that wrote or sent something. A run that was only held does not count, so a typo is never the reference.
 */
export async function findCurrentValues(
  db: Database,
  deploymentId: string,
  fields: readonly FormField[],
  content: BundleContent,
  targets: readonly Target[],
): Promise<CurrentValues> {
  const run = await findLastWritingRun(db, deploymentId)
  const act = signedActSchema.safeParse(run?.act).data?.act
  return currentValuesOf(fields, content, targets, (act && 'values' in act && act.values) || [])
}

/** Finds the signed act of the newest run that wrote or sent something. */
export const findLastWritingRun = (db: Database, deploymentId: string) =>
  db.run.findFirst({
    where: { deploymentId, status: { in: ['settling', 'settled', 'partly_settled'] } },
    orderBy: { createdMs: 'desc' },
    select: { act: true },
  })

/** Returns for each number the value of the newest feed that receives it unchanged, or else its last entry. */
export function currentValuesOf(
  fields: readonly FormField[],
  { plan: { steps } }: BundleContent,
  targets: readonly Target[],
  entered: readonly { name: string; type: string; value: string }[],
): CurrentValues {
  const trigger = steps.find(({ part }) => part === 'trigger')
  const numbers = fields.filter(({ type }) => type.startsWith('decimal'))
  return Object.fromEntries(
    numbers.flatMap(({ name, type }) => {
      const [newest] = targets
        .filter(({ node }) => originOf(steps.find(({ id }) => id === node)?.inputs.value, steps, catalogue) === `${trigger?.id}.${name}`)
        .flatMap(({ feed }) => feed?.now ?? [])
        .sort((a, b) => (b.updatedAtMs ?? 0) - (a.updatedAtMs ?? 0))
      const value = newest?.amount ?? entered.find((typed) => typed.name === name && typed.type === type)?.value
      return value === undefined ? [] : [[name, value.includes('.') ? value.replace(/\.?0*$/, '') : value]]
    }),
  )
}
