import { writeFile } from 'node:fs/promises'
import { Fault } from '../../../../bricks/kit'
import type { Graph } from '../../../workflow/graph/graph'
import { EXIT } from '../../command'
import { compileGraph } from '../../compile-graph'
import { addressJson, printAddress } from '../../confirm/address/print-address'
import { listJson, printList } from '../../confirm/confirm-list'
import type { Outcome } from '../../confirm/confirm-sources'
import { printReview, printSection, reviewJson } from '../../confirm/print-review'
import { printRedirect, redirectJson } from '../../confirm/redirect-question'
import { quoteWord } from '../../terminal/quote-word'
import { formatDiagnostic } from '../compile'

/** Writes the workflow if nothing is open, prints the result, and returns the exit code. */
export async function finish(
  { reviews, addresses = [], list, graph, notes = [], warnings = [], objection, redirect }: Outcome,
  { target, before, json, hasRpc }: { target: string | undefined; before?: Graph; json: boolean | undefined; hasRpc?: boolean },
): Promise<number> {
  const compiled = graph && (await compileGraph(graph))
  // A reader can be confirmed in a workflow that is not finished yet.
  const fits = compiled?.ok !== false || (before !== undefined && !(await compileGraph(before)).ok)
  const written = graph && fits ? target : undefined
  if (written !== undefined)
    await writeFile(written, `${JSON.stringify(graph, null, 2)}\n`).catch((cause: Error) => {
      throw new Fault('no_file', `${written} cannot be written: ${cause.message}`, { remedy: 'Check the path and its permissions.', cause })
    })
  const all = list ? [list] : reviews
  const isAsked =
    redirect !== undefined || [...addresses, ...all.map(({ proposal }) => proposal)].some(({ questions }) => questions.length > 0)
  const isRefused = !isAsked && all.some(({ proposal }) => proposal.fault)
  const ok =
    fits && !objection && !isAsked && !isRefused && (written !== undefined || ![...all, ...addresses].some(({ departure }) => departure))
  const diagnostics = compiled?.diagnostics ?? []
  const sources = list
    ? [listJson(list)]
    : [...addresses.map(addressJson), ...reviews.map(reviewJson), ...(redirect ? [redirectJson(redirect)] : [])]
  if (json) console.log(JSON.stringify({ ok, sources, notes, warnings, objection, diagnostics, written }))
  else {
    if (list) printList(list)
    for (const [at, address] of addresses.entries()) {
      if (at > 0) console.log('')
      printAddress(address)
    }
    for (const [at, review] of reviews.entries()) {
      if (at + addresses.length > 0) console.log('')
      printReview(review)
    }
    if (redirect && reviews.length > 0) console.log('')
    if (redirect) printRedirect(redirect)
    printSection('Workflow', [...notes, ...diagnostics.map(formatDiagnostic)])
    printSection('Warnings', warnings)
    printSection('Cannot be confirmed', objection ? [objection] : [])
    const save = before ? 'Add --write to confirm this in the workflow.' : 'Add --out FILE to write a feed that reads this.'
    const next = isAsked ? 'Run the command again with your answers.' : isRefused || objection || !fits ? '' : save
    console.log(
      written === undefined
        ? `\nNothing was written. ${next}`.trimEnd()
        : `\nWrote ${written}. Test it with: phat dry-run ${quoteWord(written)}${hasRpc ? ' --rpc URL' : ''}`,
    )
  }
  return ok ? EXIT.ok : isRefused ? EXIT.refused : EXIT.different
}
