import { controlRows, describeAccount, describeMembers, firstGenerationRows, type Row, termsRows } from './describe'
import type { Committees, Inspection, Writer } from './inspection'

export const committeesOf = ({ feed }: Inspection): Committees | undefined =>
  feed?.writer.kind === 'deployment' ? feed.writer.committees : undefined

/** A key’s first transaction changes what is known about it, and not who holds it. */
const identify = (account: Writer) => (account.kind === 'key' || account.kind === 'unused' ? account.address : describeAccount(account))

function trustRows(inspection: Inspection): Row[] {
  const { chain, address, code, feed } = inspection
  return [
    ['Address', `${address} on ${chain}`],
    ['Code', code],
    ...(feed ? controlRows(feed, identify) : []),
    ...firstGenerationRows(committeesOf(inspection)?.firstGeneration ?? null),
  ]
}

function compareRows(before: readonly Row[], after: readonly Row[]): string[] {
  const [was, is] = [new Map(before), new Map(after)]
  return [...new Set([...was.keys(), ...is.keys()])]
    .filter((label) => was.get(label) !== is.get(label))
    .map((label) => `${label}: was ${was.get(label) ?? 'none'}; is now ${is.get(label) ?? 'none'}.`)
}

/** The expiry of an earlier committee is no change, and neither is registering the same members once more. */
function compareCommittees(before: Committees | undefined, after: Committees | undefined): string[] {
  const [was, is] = [before?.current, after?.current]
  if (was?.hash !== is?.hash) return [`Committee: was ${was ? describeMembers(was) : 'none'}; is now ${is ? describeMembers(is) : 'none'}.`]
  const handovers = (is?.version ?? 0) - (was?.version ?? 0)
  return handovers > 1 ? [`Committee: has the same members after ${handovers} handovers, so others may have written in between.`] : []
}

/** Lists the changes of trust since an earlier result. Values, their age and blocks are not compared. */
export const findChanges = (expected: Inspection, found: Inspection): string[] => [
  ...compareRows(trustRows(expected), trustRows(found)),
  ...compareCommittees(committeesOf(expected), committeesOf(found)),
  ...(expected.terms && found.terms ? compareRows(termsRows(expected.terms), termsRows(found.terms)) : []),
]
