/** A decision that must go one way: a brick, and the branch that it takes. */
export interface Decision {
  node: string
  /** The brick’s id. Another brick under the same node id is another decision. */
  brick: string
  branch: string
  /** Set if the brick fails when it does not take the branch. */
  failsInstead: boolean
}

/** Decisions that all hold, by {@link keyOf}. */
export type Clause = ReadonlyMap<string, Decision>

/** What must hold for a brick to run, in disjunctive normal form: any one of the clauses is enough. */
export type Requirement = readonly Clause[]

export const ALWAYS: Requirement = [new Map()]

/** Each join of branches can multiply the clauses. Beyond this number, only the decisions that they all share are kept. */
const MAX_CLAUSES = 128

const keyOf = ({ node, brick, branch }: Decision): string => `${node}/${brick}/${branch}`

export const clauseOf = (decisions: readonly Decision[]): Clause => new Map(decisions.map((decision) => [keyOf(decision), decision]))

/** Whether a requirement is met when exactly the decisions of `clause` hold. */
export const isMetBy = (requirement: Requirement, clause: Clause): boolean => requirement.some((own) => isWithin(own, clause))

const isWithin = (part: Clause, whole: Clause): boolean => part.size <= whole.size && [...part.keys()].every((key) => whole.has(key))

/** A brick takes one branch in a run, so a clause with two branches of one brick never holds. */
export const canHold = (clause: Clause): boolean => new Set([...clause.values()].map(({ node }) => node)).size === clause.size

/** Whether `other` is met in every run in which `one` is. */
export const implies = (one: Requirement, other: Requirement): boolean => one.every((clause) => isMetBy(other, clause))

export const anyOf = (requirements: readonly Requirement[]): Requirement => simplify(requirements.flat())

export const allOf = (requirements: readonly Requirement[]): Requirement => requirements.reduce(both, ALWAYS)

function both(one: Requirement, other: Requirement): Requirement {
  if (one === ALWAYS) return other
  if (other === ALWAYS || other === one) return one
  return simplify(one.flatMap((first) => other.map((second) => new Map([...first, ...second]))))
}

/** Drops each clause that asks for more than another one does (absorption). */
function simplify(clauses: Requirement): Requirement {
  const kept: Clause[] = []
  for (const clause of clauses.toSorted((a, b) => a.size - b.size)) {
    if (!isMetBy(kept, clause)) kept.push(clause)
    if (kept.length > MAX_CLAUSES) return [new Map([...clause].filter(([key]) => clauses.every((other) => other.has(key))))]
  }
  return kept
}
