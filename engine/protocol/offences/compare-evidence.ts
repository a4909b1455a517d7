import { canonicalJson } from '../../../bricks/kit'
import type { Evidence } from '../record/evidence'
import { equivocationIn, type Statement } from './equivocation'
import type { Strike } from './strike'

/** A worker that signed two conflicting statements, with those statements. */
export interface Equivocation {
  strike: Extract<Strike, { level: 4 }>
  statements: [Statement, Statement]
}

/**
 * Finds the workers that signed conflicting answers in two evidence files of one run, which different parties may have received. Each file
 * is valid on its own.
 */
export function compareEvidence(one: Evidence, other: Evidence): Equivocation[] {
  if (one.run.id !== other.run.id) return []
  const statementsBySubject = statementsOf(other)
  return [...statementsOf(one)].flatMap(([subject, first]) => {
    const second = statementsBySubject.get(subject)
    if (!second || canonicalJson(first) === canonicalJson(second)) return []
    return [{ strike: equivocationIn(first, second), statements: [first, second] }]
  })
}

/** Collects the signed statements that the evidence contains in full, keyed by signer and subject. */
function statementsOf({ observations, reports, attestations }: Evidence): Map<string, Statement> {
  const statementsBySubject = new Map<string, Statement>()
  for (const { observation } of observations)
    statementsBySubject.set(`${observation.body.worker}/observation`, { of: 'observation', ...observation })
  const bySlot = new Map(reports.map((report) => [report.slot, report]))
  for (const { worker, slot, signature } of attestations) {
    const written = bySlot.get(slot)
    if (!written) continue
    const { chain, anchor, report } = written
    statementsBySubject.set(`${worker}/${slot}`, { of: 'report', chain, anchor, report, signature })
  }
  return statementsBySubject
}
