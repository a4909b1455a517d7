import { Fault, multiply, plainValue, readDecimal, serializeValue } from '../../../bricks/kit'
import { groupBy } from '../../protocol/agree/group-by'
import { jsonLayout } from './reply/json-layout'
import { applyEdits, contains, emptying, type Field, type Layout, type List, type TextEdit } from './reply/layout'
import { numberIn } from './reply/numbers'
import { scaleLayout } from './reply/scale-layout'
import { textLayout } from './reply/text-layout'
import { type FieldTime, timestampsIn, varyingDatesIn } from './reply/timestamps'
import type { Run } from './runner'
import { isAnswered, type RecordedRequest, type Scenario, type StressSource } from './sources'

/** The parts of one reply that the workflow reads. */
export interface ProbedReply {
  key: string
  body: string
  layout: Layout
  /** For each field that matters: the same field in all items of its list, and the one or two of them to corrupt on their own. */
  fields: { all: Field[]; picked: Field[] }[]
  lists: List[]
  times: FieldTime[]
  /** The dates that differ between records, including those that are too old or unreadable to be among `times`. */
  varyingDates: ReadonlySet<Field>
}

/** Runs a scenario. Returns undefined once the budget for probes is spent. */
export type TryScenario = (scenario: Scenario) => Promise<Run | undefined>

const THOUSAND = readDecimal('1000')

/** The replies of a source that carry data. Block headers only select the block at which a chain is read. */
export const dataReplies = ({ requests, isChain }: StressSource): RecordedRequest[] =>
  requests.filter(
    (recorded) =>
      isAnswered(recorded) && !(isChain && /"(?:eth_getBlockBy|phat_getBlock|phat_getFinality)/.test(recorded.request.body ?? '')),
  )

/**
 * Finds by experiment which fields and lists of a reply matter: those whose corruption changes anything in the run. Fields are tested in
 * groups that are halved (group testing), so a reply with hundreds of unread fields costs few runs.
 */
export async function probeReply(
  recorded: RecordedRequest,
  sources: readonly StressSource[],
  down: Scenario['down'],
  attempt: TryScenario,
  { nowMs, hasConfirmedTime }: { nowMs: number; hasConfirmedTime: boolean },
): Promise<ProbedReply> {
  const { key, result } = recorded
  const body = result instanceof Fault ? '' : result.body
  const layout: Layout = scaleLayout(recorded, sources) ?? jsonLayout(body) ?? textLayout(body)
  const baseline = fingerprint(await attempt({ down }))
  const changes = async (edits: TextEdit[]) => {
    const run = edits.length === 0 ? undefined : await attempt({ down, bodies: new Map([[key, applyEdits(body, edits)]]) })
    return run !== undefined && fingerprint(run) !== baseline
  }
  const affectsResult = async (fields: readonly Field[]) =>
    (await changes(fields.flatMap(({ nullify }) => nullify ?? []))) || changes(fields.flatMap(inflate))

  const fields: ProbedReply['fields'] = []
  for (const all of await findAll(byPattern(layout.fields), (groups) => affectsResult(groups.flat()))) {
    // A column’s name matters too, but must not take the place of its first value.
    const values = all.some(({ headers }) => headers) ? all.filter(({ headers }) => headers) : all
    // Scaling does not change a zero, so items with another value make better cases.
    const nonZero = values.filter((field) => numberIn(field)?.value.coefficient !== 0n)
    const items = nonZero.length > 0 ? nonZero : values
    const ends = items.length === 1 ? items : [await findFirst(items, affectsResult), await findFirst(items.toReversed(), affectsResult)]
    fields.push({ all, picked: [...new Set(ends.flatMap((field) => field ?? []))] })
  }
  const picked = fields.flatMap((group) => group.picked)
  const lists: List[] = []
  for (const group of await findAll(byPattern(layout.lists), (groups) => changes(groups.flat().flatMap(emptying)))) {
    const list = group.find((each) => picked.some((field) => contains(each, field))) ?? group[0]
    if (list) lists.push(list)
  }
  const varyingDates = new Set(varyingDatesIn(layout.fields))
  // A confirmed time is among the fields that are read, and dates the value whatever its name says.
  const trusted = new Set(hasConfirmedTime ? picked.map(({ pattern }) => pattern) : [])
  return { key, body, layout, fields, lists, times: timestampsIn(layout.fields, nowMs, trusted), varyingDates }
}

function inflate(field: Field): TextEdit[] {
  const number = numberIn(field)
  return number ? [number.write(multiply(number.value, THOUSAND))] : []
}

const byPattern = <T extends { pattern: string }>(parts: readonly T[]): T[][] => [...groupBy(parts, ({ pattern }) => pattern).values()]

/**
 * Serialises the parts of a run that show whether a brick has read a field. Step outputs are left out, because they may merely pass the
 * reply on.
 */
function fingerprint(run: Run | undefined): string {
  const steps = Object.values(run?.traces ?? {}).map(({ state, reason = '', notes = {} }) => [state, reason, notes])
  return serializeValue(plainValue([steps, run?.agreed ?? {}, [...(run?.outputs.values() ?? [])].map(({ key }) => key)]))
}

type Test<T> = (items: readonly T[]) => Promise<boolean>

async function findAll<T>(items: readonly T[], test: Test<T>): Promise<T[]> {
  if (items.length === 0 || !(await test(items))) return []
  if (items.length === 1) return [...items]
  const half = Math.ceil(items.length / 2)
  return [...(await findAll(items.slice(0, half), test)), ...(await findAll(items.slice(half), test))]
}

/** Finds the first item that passes the test by bisection, given that all items together pass it. */
async function findFirst<T>(items: readonly T[], test: Test<T>): Promise<T | undefined> {
  if (items.length <= 1) return items[0]
  const front = items.slice(0, Math.ceil(items.length / 2))
  return findFirst((await test(front)) ? front : items.slice(front.length), test)
}
